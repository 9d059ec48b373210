package io.acko.domain.observation;

import static io.acko.domain.spec.ObjectNames.SERVER_CONTAINER;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestPod;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.status.Reason;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log lines are those of server 8.1.2. */
class PodProblemTest {
  private static final String UNKNOWN =
      "CRITICAL (config): (cfg.c:1658) line 5 :: unknown config parameter name 'x'";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      | CRITICAL (config): (cfg.c:1658) line 5 :: unknown config parameter name 'x' | REJECTED_BY_AEROSPIKE
      WARNING (socket): (socket.c:778) Error while binding to 192.0.2.1:3000: 99 (Cannot assign requested address) | CRITICAL (service): no socket | REJECTED_BY_AEROSPIKE
      WARNING (socket): (socket.c:778) 98 (Address already in use) | CRITICAL (service): no socket | CONTAINER_CRASHED
      WARNING (socket): Temporary failure in name resolution | CRITICAL (config): Invalid access address | CONTAINER_CRASHED
      | CRITICAL (config): {test} unable to open device /dev/x: No such file or directory | CONTAINER_CRASHED
      | CRITICAL (config): 1024 system file descriptors not enough, config specified 15000 | CONTAINER_CRASHED
      | CRITICAL (config): failed best-practices checks | CONTAINER_CRASHED
      | CRITICAL (misc): can't connect to /dev/log: 111 (Connection refused) | CONTAINER_CRASHED
      | CRITICAL (drv_ssd): /dev/x: random signature is 0 | CONTAINER_CRASHED
      """)
  void classifiesStartupErrors(String warning, String critical, FailureReason expected) {
    String before = warning == null ? "" : warning;
    PodProblem problem = server(String.join("\n", PodProblem.NEVER_STARTED, before, critical));

    assertThat(problem.reason()).isEqualTo(expected);
    assertThat(problem.text()).contains(before, critical);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      (drv_ssd): (drv_ssd.c:2469) /d/a: not an Aerospike device but not erased - check config or erase device | STORAGE_DAMAGED
      (drv_mem): /d/a: bad n-devices 900 | STORAGE_DAMAGED
      (drv_ssd): /d/a: previous namespace bar now test - check config or erase device | STORAGE_MISMATCH
      (drv_ssd): {test} drive set with unmatched headers - devices /d/a & /d/b have different signatures | STORAGE_MISMATCH
      (drv_ssd): /d/a: unknown version 5 | STORAGE_FORMAT_UNSUPPORTED
      (drv_ssd): /d/a: bad pristine offset 268435456 | STORAGE_TRUNCATED
      (drv_ssd): hit stop-writes limit before drive scan completed | INDEX_EXCEEDS_MEMORY
      (smd): (smd.c:2374) invalid file '/opt/aerospike/smd/sindex.smd' | METADATA_DAMAGED
      (drv_ssd): /d/a: DEVICE FAILED write: errno 28 (No space left on device) | VOLUME_OUT_OF_SPACE
      (drv_ssd): /d/a: DEVICE FAILED write: errno 5 (Input/output error) | DISK_FAILED
      (drv_ssd): unable to open file /d/a: Permission denied | VOLUME_NOT_WRITABLE
      (udf): could not open udf directory /opt/aerospike/usr/udf/lua: Permission denied | VOLUME_NOT_WRITABLE
      """)
  void failureOnTheVolumeHasItsCauseAndIsNoRejection(String line, Reason expected) {
    PodProblem problem = server(PodProblem.NEVER_STARTED + "\nCRITICAL " + line);

    assertThat(problem.cause()).isEqualTo(expected);
    assertThat(problem.reason()).isEqualTo(FailureReason.CONTAINER_CRASHED);
  }

  @Test
  void fileInUseIsTransientAndPermitsNoRefill() {
    PodProblem problem =
        server(PodProblem.NEVER_STARTED + "\n" + StartFailures.FILE_IN_USE + " /d/a");

    assertThat(problem.cause()).isEqualTo(Reason.DATA_FILE_IN_USE);
    assertThat(problem.reason()).isEqualTo(FailureReason.CONTAINER_CRASHED);
    assertThat(problem.text()).endsWith("another server uses the data file /d/a");
    assertThat(PodProblem.mayDependOnData(problem.cause())).isFalse();
  }

  @Test
  void openFileLimitHasItsCauseAndPermitsNoRefill() {
    PodProblem problem =
        server(
            "CRITICAL (config): (cfg.c:4783) 10000 system file descriptors not enough, config specified 15000");

    assertThat(problem.cause()).isEqualTo(Reason.OPEN_FILE_LIMIT_TOO_LOW);
    assertThat(PodProblem.mayDependOnData(problem.cause())).isFalse();
  }

  @Test
  void nameThatDoesNotResolveHasItsCauseAndPermitsNoRefill() {
    PodProblem problem =
        server(
            PodProblem.NEVER_STARTED
                + "\nWARNING (socket): (socket.c:216) Error while converting address 'a.example': Name or service not known"
                + "\nCRITICAL (config): (cfg.c:5540) Invalid access address: a.example");

    assertThat(problem.cause()).isEqualTo(Reason.NAME_NOT_RESOLVED);
    assertThat(PodProblem.mayDependOnData(problem.cause())).isFalse();
  }

  @Test
  void failureOfServerThatHasStartedBeforeIsNoRejection() {
    assertThat(server(UNKNOWN).reason()).isEqualTo(FailureReason.CONTAINER_CRASHED);
  }

  @Test
  void isTheSameForEachAttempt() {
    assertThat(server("Dec 26 2026 05:22:12 GMT: " + UNKNOWN))
        .isEqualTo(server("Dec 26 2026 05:22:42 GMT: " + UNKNOWN));
  }

  @Test
  void omitsMemoryDump() {
    assertThat(
            server("00 00\nWARNING (as): (signal.c:439) stacktrace: memory r15 0x55d2 00 00")
                .text())
        .endsWith("the server aborted; see kubectl logs --previous");
  }

  @Test
  void omitsOutputOfUserContainers() {
    assertThat(PodProblem.terminated("agent", "Error", 1, "password=x").text())
        .isEqualTo("CrashLoopBackOff: agent, exit code 1");
  }

  @Test
  void quotesOutputOfTheRefillContainer() {
    assertThat(PodProblem.terminated("aerospike-refill", "Error", 1, "rm: I/O error").text())
        .endsWith("rm: I/O error");
  }

  @Test
  void podWithoutSandboxBecomesFailedMount() {
    Optional<String> none = Optional.empty();
    ObservedPod pod =
        TestPod.named("p")
            .ready(false)
            .network(
                new ObservedPod.Network(
                    Optional.of("node"), none, none, 3000, Optional.empty(), false, none))
            .containers(
                new ObservedPod.Containers(
                    ServerContainerState.ABSENT,
                    Optional.empty(),
                    none,
                    Optional.empty(),
                    /* reportedMissingData= */ false,
                    /* hasSurplusScript= */ true,
                    /* awaitsResponse= */ true,
                    /* hasRoomForAgent= */ true,
                    /* restarts= */ 0))
            .build();

    assertThat(pod.problemAt(Clusters.NOON.plusSeconds(60))).isEmpty();
    assertThat(pod.problemAt(Clusters.NOON.plusSeconds(200)).map(PodProblem::reason))
        .hasValue(FailureReason.MOUNT_FAILED);
  }

  private static PodProblem server(String message) {
    return PodProblem.terminated(SERVER_CONTAINER, "Error", 1, message);
  }
}
