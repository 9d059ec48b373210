package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.PodProblem;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreflightCleanupPolicyTest {
  private final PreflightFixture test = PreflightFixture.upgrading();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{image: \"aerospike:ce-8.1.2.1\"}",
        "{image: \"aerospike:ce-8.1.2.0\", paused: true}",
        "{image: \"aerospike:ce-8.1.2.0\", size: 9}",
        "{image: \"aerospike:ce-8.1.2.0\", lifecycle: {preflight: false}}"
      })
  void deletesThePodAfterAnotherChange(String change) {
    assertThat(test.withPod(false).change(change).steps()).contains("Delete Pod");
  }

  @Test
  void deletesThePodOnceTheChangeIsAppliedWithoutReportingARestart() {
    test.withPod(true).cluster.withSpec(test.cluster.spec());

    assertThat(test.steps()).contains("Delete Pod");
    assertThat(test.reconcile().events()).noneMatch(one -> one.message().contains("preflight"));
  }

  @Test
  void deletesThePodOfADeletedCluster() {
    test.withPod(false).cluster.deleting();

    assertThat(test.steps()).contains("Delete Pod");
  }

  @Test
  void deletesAnEndedPodOnceItsFailureIsRecorded() {
    test.withPod(PreflightFixture.REJECTED).reconcile();
    assertThat(test.steps()).containsExactly("Delete Pod");

    PreflightFixture killed = PreflightFixture.upgrading();
    killed.withPod(PodProblem.terminated("aerospike-server", "OOMKilled", 137, "")).reconcile();
    assertThat(killed.steps()).containsExactly("Delete Pod");
  }

  @Test
  void keepsAPodThatWaitsForASecretAndAdvisesToCreateIt() {
    PodProblem noSecret =
        PodProblem.waiting(
                "aerospike-server", "i", "CreateContainerConfigError", "secret \"s\" not found")
            .orElseThrow();

    test.withPod(noSecret).reconcile();

    assertThat(test.steps()).isEmpty();
    assertThat(
            test.cluster.status().problem(Reason.RECONCILE_ERROR).orElseThrow().advice().action())
        .startsWith("create the Secret");
  }

  @Test
  void namesTheSettingThatExceedsTheLimitOfOpenFiles() {
    String log = "CRITICAL (config): (cfg.c:4783) 1024 system file descriptors not enough";

    test.withPod(PodProblem.terminated("aerospike-server", "Error", 134, log)).reconcile();

    Problem problem = test.cluster.status().problem(Reason.RECONCILE_ERROR).orElseThrow();
    assertThat(problem.message()).startsWith("spec.aerospikeConfig.service.proto-fd-max is ");
    assertThat(problem.advice().action()).startsWith("lower service.proto-fd-max");
  }

  @Test
  void keepsAPodThatWaitsForItsImage() {
    test.withPod(PreflightFixture.NO_IMAGE).reconcile();

    assertThat(test.steps()).isEmpty();
  }
}
