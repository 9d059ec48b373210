package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.pod.PodLog;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The contract of every {@link PodLog} implementation. */
public abstract class PodLogContract {
  /** Returns the adapter under test. */
  protected abstract PodLog log();

  /** Returns the lines that a reader of the container's log sees now. */
  protected abstract List<String> lines();

  @Test
  void showsEachLineAtOnceAndInOrder() {
    log().say("first");
    assertThat(lines()).containsExactly("first");

    log().say("second");
    log().say("second");
    assertThat(lines()).containsExactly("first", "second", "second");
  }

  @Test
  void changesNoCharacter() {
    log().say(" 100 %s of /data/ä€\\n ");

    assertThat(lines()).containsExactly(" 100 %s of /data/ä€\\n ");
  }
}
