package io.acko.adapters.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BodyReaderTest {
  private final BodyReader reader = new BodyReader();

  private RequestBody read(int length) throws IOException {
    return reader.read(new ByteArrayInputStream(new byte[length]));
  }

  /** Reads bodies until the memory budget is used up, and returns them. */
  private List<RequestBody.Complete> filled() throws IOException {
    List<RequestBody.Complete> held = new ArrayList<>();
    while (read(BodyReader.MAX_BODY_BYTES) instanceof RequestBody.Complete whole) {
      held.add(whole);
    }
    return held;
  }

  @Test
  void readsBodiesUpToLimit() throws IOException {
    for (int length : new int[] {0, 1, 65_535, 65_536, 65_537, BodyReader.MAX_BODY_BYTES}) {
      assertThat(read(length))
          .isInstanceOfSatisfying(
              RequestBody.Complete.class,
              whole -> {
                assertThat(whole.bytes()).hasSize(length);
                reader.release(whole);
              });
    }
    assertThat(read(BodyReader.MAX_BODY_BYTES + 1)).isInstanceOf(RequestBody.TooLong.class);
  }

  @Test
  void rejectsBodyUntilBudgetIsReleased() throws IOException {
    List<RequestBody.Complete> held = filled();
    assertThat(held).hasSizeGreaterThan(3);
    assertThat(read(1 << 20)).isInstanceOf(RequestBody.OverBudget.class);
    for (int i = 0; i < 20; i++) {
      assertThat(read(30_000)).isInstanceOf(RequestBody.Complete.class);
    }
    reader.release(held.getFirst());
    assertThat(read(BodyReader.MAX_BODY_BYTES)).isInstanceOf(RequestBody.Complete.class);
  }

  @Test
  @Tag("full")
  void failedReadsReleaseBudget() throws IOException {
    List<RequestBody.Complete> held = filled();
    held.forEach(reader::release);
    for (int i = 0; i < 50; i++) {
      assertThat(read(BodyReader.MAX_BODY_BYTES + 1)).isInstanceOf(RequestBody.TooLong.class);
      assertThatThrownBy(() -> reader.read(new Broken())).isInstanceOf(IOException.class);
    }
    assertThat(filled()).hasSameSizeAs(held);
  }

  /** Fails with a connection reset after three million bytes. */
  private static final class Broken extends InputStream {
    private int read;

    @Override
    public int read() throws IOException {
      read++;
      if (read > 3_000_000) {
        throw new IOException("reset");
      }
      return ' ';
    }
  }
}
