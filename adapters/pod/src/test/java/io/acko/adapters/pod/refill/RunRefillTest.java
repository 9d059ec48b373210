package io.acko.adapters.pod.refill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.refill.RunRefill;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.refill.RefillStorage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link RunRefill} on the real ports. */
class RunRefillTest extends RefillCases {
  @Test
  void keepsTheStorageWithoutAWorkingLock() throws Exception {
    breakLock();

    assertThat(run()).startsWith("cannot lock shadow.dat");
    assertKept();
  }

  @Test
  void keepsTheStorageIfAFileIsOfAnotherNamespace() throws Exception {
    useHeaderOfAnotherNamespace();

    assertThat(run()).isEqualTo("shadow.dat belongs to another namespace");
    assertKept();
  }

  @ParameterizedTest
  @ValueSource(strings = {"truncate /shadow.dat", "write /test.raw", "replace /etc", "write /dev"})
  void rerunCompletesAnErasureThatWasKilled(String change) throws Exception {
    killBefore(change);

    assertThat(run()).isEqualTo("emptied");
    assertThat(directory.resolve("shadow.dat")).isEmptyFile();
    assertThat(isDeviceZeroed()).isTrue();
  }

  @Override
  void killBeforeZeroing() {
    killBefore("zero ");
  }

  private void killBefore(String change) {
    try (RealPod pod = pod()) {
      pod.beforeChange(
          next -> {
            if (next.startsWith(change)) {
              throw new CancellationException();
            }
          });
      assertThatThrownBy(() -> pod.run(job(pod))).isInstanceOf(CancellationException.class);
    }
  }

  @Override
  String run(Duration waited) {
    try (RealPod pod = pod()) {
      RunRefill job = job(pod);
      pod.advance(waited);
      // Runs up to the first wait that takes time.
      Optional<InitResult> result = pod.start(job).runFor(Duration.ofNanos(1));
      assertThat(result).as(pod.log()).isNotEqualTo(Optional.of(InitResult.FAILED));
      return result
          .map(_ -> pod.read(PodPaths.TERMINATION_LOG).replace(" /", " ").replaceFirst("^/", ""))
          .orElse("waits");
    }
  }

  private RealPod pod() {
    return new RealPod(directory, "demo-0-1", 1)
        .mount("/refill-command", directory)
        .mount("/configmap", directory);
  }

  private static RunRefill job(RealPod pod) {
    List<String> absolute = PLACES.stream().map(place -> place.replace("=", "=/")).toList();
    return new RunRefill(pod.ports(), new RefillStorage(absolute));
  }
}
