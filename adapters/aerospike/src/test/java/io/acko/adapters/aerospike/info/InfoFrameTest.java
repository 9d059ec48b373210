package io.acko.adapters.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InfoFrameTest {

  /** Returns bytes in small chunks, as a socket does. */
  private static final class InPieces extends InputStream {
    private final ByteBuffer bytes;
    private final Random random;

    InPieces(byte[] bytes, long seed) {
      this.bytes = ByteBuffer.wrap(bytes);
      this.random = new Random(seed);
    }

    @Override
    public int read() {
      return bytes.hasRemaining() ? bytes.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      if (length == 0 || !bytes.hasRemaining()) {
        return length == 0 ? 0 : -1;
      }
      int piece = 1 + random.nextInt(Math.min(length, bytes.remaining()));
      bytes.get(into, offset, piece);
      return piece;
    }
  }

  private static InputStream of(byte[] bytes) {
    return new ByteArrayInputStream(bytes);
  }

  private static byte[] header(int version, int type, long length) {
    return ByteBuffer.allocate(8)
        .putLong((long) version << 56 | (long) type << 48 | length)
        .array();
  }

  @Test
  void encodesVersionTypeAndLength() {
    assertThat(InfoFrame.of("build\n"))
        .isEqualTo(new byte[] {2, 1, 0, 0, 0, 0, 0, 6, 'b', 'u', 'i', 'l', 'd', '\n'});
  }

  @Test
  void decodesArbitrarilySplitFrames() throws IOException {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      String first = body(random);
      String second = body(random);
      byte[] both = frames(first, second);
      InputStream pieces = new InPieces(both, seed);
      assertThat(InfoFrame.read(pieces)).as("seed %d", seed).isEqualTo(first);
      assertThat(InfoFrame.read(pieces)).as("seed %d", seed).isEqualTo(second);
      assertThat(pieces.read()).isEqualTo(-1);
    }
  }

  private static byte[] frames(String first, String second) {
    byte[] one = InfoFrame.of(first);
    byte[] two = InfoFrame.of(second);
    return ByteBuffer.allocate(one.length + two.length).put(one).put(two).array();
  }

  private static String body(Random random) {
    return random
        .ints(random.nextInt(400), 1, 0x2000)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  @Test
  void rejectsTruncatedFrame() {
    byte[] whole = InfoFrame.of("build\t8.1.2.0\n");
    for (int end = 0; end < whole.length; end++) {
      byte[] cut = Arrays.copyOf(whole, end);
      assertThatThrownBy(() -> InfoFrame.read(of(cut)))
          .as("cut after %d bytes", end)
          .isInstanceOf(EOFException.class)
          .hasMessageContaining("ends after");
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 1", "0, 1", "255, 1", "2, 0", "2, 2", "2, 3", "2, 255"})
  void rejectsWrongVersionOrType(int version, int type) {
    assertThatThrownBy(() -> InfoFrame.read(of(header(version, type, 0))))
        .isInstanceOf(InvalidResponseException.class)
        .hasMessage("the response is not an info protocol frame");
  }

  /** The frame has no body, so reading before the length check would fail differently. */
  @ParameterizedTest
  @ValueSource(longs = {InfoFrame.LONGEST + 1L, 1L << 31, 1L << 32, (1L << 48) - 1})
  void rejectsOversizedFrameBeforeAllocating(long length) {
    assertThatThrownBy(() -> InfoFrame.read(of(header(2, 1, length))))
        .isInstanceOf(InvalidResponseException.class)
        .hasMessageContaining(Long.toString(length));
  }

  @Test
  void readsFrameOfMaximumSize() throws IOException {
    byte[] body = new byte[InfoFrame.LONGEST];
    Arrays.fill(body, (byte) 'x');
    byte[] frame =
        ByteBuffer.allocate(8 + body.length).put(header(2, 1, body.length)).put(body).array();
    assertThat(InfoFrame.read(of(frame))).hasSize(InfoFrame.LONGEST);
  }

  @Test
  void rejectsRandomBytes() {
    for (int seed = 0; seed < 2_000; seed++) {
      byte[] garbage = new byte[64];
      new Random(seed).nextBytes(garbage);
      garbage[0] |= 4;
      assertThatThrownBy(() -> InfoFrame.read(of(garbage)))
          .as("seed %d", seed)
          .isInstanceOf(InvalidResponseException.class);
    }
    assertThatThrownBy(() -> InfoFrame.read(of("HTTP/1.1 400 Bad Request".getBytes(UTF_8))))
        .isInstanceOf(InvalidResponseException.class);
  }
}
