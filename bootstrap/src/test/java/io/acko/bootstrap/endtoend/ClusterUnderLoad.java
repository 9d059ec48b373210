package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.OperatorFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A cluster that receives client writes throughout a test. */
final class ClusterUnderLoad implements AutoCloseable {
  static final String NAME = "memory-3";

  private final OperatorFixture rig;
  final PodWatch pods;
  final WriteStream writes;

  private ClusterUnderLoad(OperatorFixture rig) {
    this.rig = rig;
    pods = new PodWatch(rig);
    writes = new WriteStream(rig);
  }

  /** Creates the cluster, waits until it is complete and starts writing. */
  static ClusterUnderLoad start(OperatorFixture rig, String yaml) {
    rig.applyText(yaml);
    awaitConverged(rig);
    return new ClusterUnderLoad(rig);
  }

  /** Returns the {@code memory-3} sample with text replacements, each of which must match. */
  static String yaml(String... replacements) {
    String text;
    try {
      text = Files.readString(Path.of("samples/memory-3.yaml"));
    } catch (IOException unreadable) {
      throw new AssertionError(unreadable);
    }
    for (int i = 0; i < replacements.length; i += 2) {
      assertThat(text).contains(replacements[i]);
      text = text.replace(replacements[i], replacements[i + 1]);
    }
    return text;
  }

  void change(String yaml) {
    pods.reset();
    rig.applyText(yaml);
  }

  /** Returns whether the status reports the current generation as complete. */
  boolean isConverged() {
    return isConverged(rig);
  }

  private static boolean isConverged(OperatorFixture rig) {
    return rig.isConverged(NAME);
  }

  /** Waits until the status reports the current generation as complete. */
  void awaitConverged() {
    awaitConverged(rig);
  }

  /** Waits for a cluster that has no client load. */
  static void awaitConverged(OperatorFixture rig) {
    rig.awaitCluster(
        NAME, await("the desired state of " + NAME).atMost(TIMEOUT), () -> isConverged(rig));
  }

  /** Asserts that no acknowledged write was lost and that writes made progress. */
  void assertServedThroughout(long writesBefore) {
    assertThat(writes.acknowledged()).isGreaterThan(writesBefore);
    writes.assertNothingLost();
  }

  @Override
  public void close() throws InterruptedException {
    writes.close();
    pods.close();
  }
}
