package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.job.JobStep;
import io.airlift.compress.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchFileHeadsTest {
  private static final String TEXT =
      new Random(1).ints(60_000).mapToObj(Integer::toString).collect(Collectors.joining("ÿ"));

  private static String read(Path directory, byte[] head) throws IOException {
    Files.write(directory.resolve("0"), head);
    return new ScratchFileHeads(directory).read(0);
  }

  private static byte[] compressed(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream zstd = new ZstdOutputStream(bytes)) {
      zstd.write(text.getBytes(ISO_8859_1));
    }
    return bytes.toByteArray();
  }

  @Test
  void readsEveryByteWithAndWithoutCompression(@TempDir Path directory) throws IOException {
    for (int length : new int[] {0, 20, 2000, TEXT.length()}) {
      String text = TEXT.substring(0, length);
      assertThat(read(directory, text.getBytes(ISO_8859_1))).isEqualTo(text);
      assertThat(read(directory, compressed(text))).isEqualTo(text);
    }
  }

  @Test
  void readsTheStartOfAFrameThatIsCutOff(@TempDir Path directory) throws IOException {
    byte[] whole = compressed(TEXT);

    String start = read(directory, Arrays.copyOf(whole, whole.length / 2));

    assertThat(start).isNotEmpty();
    assertThat(TEXT).startsWith(start);
  }

  @Test
  void stopsAtTheLimitHoweverFarTheFileExpands(@TempDir Path directory) throws IOException {
    String blockOf128KiB = "02001061";
    byte[] bomb = HexFormat.of().parseHex("28b52ffd00f8" + blockOf128KiB.repeat(100_000));

    assertThat(read(directory, bomb).length()).isEqualTo(JobStep.MAX_HEAD_BYTES);
  }

  @Test
  void damagedFrameHasNoText(@TempDir Path directory) throws IOException {
    assertThat(read(directory, HexFormat.of().parseHex("28b52ffd0068250000ffffffff"))).isEmpty();
  }
}
