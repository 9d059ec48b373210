package io.acko.domain.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.breaker.BreakerCloseCause;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.spec.PodSettings;
import org.junit.jupiter.api.Test;

/** Stored resources contain these texts, so renaming a constant must not change them. */
class ApiTextsTest {
  @Test
  void derivedTextsAreThoseOfTheApi() {
    assertThat(BreakerCloseCause.values())
        .extracting(ApiEnum::text)
        .containsExactly("InputChanged", "Forced", "TrialSucceeded");
    assertThat(BreakerOpenCause.values())
        .extracting(ApiEnum::text)
        .containsExactly("PermanentError", "ConsecutiveFailures");
    assertThat(OperationKind.values())
        .extracting(ApiEnum::text)
        .containsExactly("PodRestart", "WarmRestart");
    assertThat(PodSettings.ManagementPolicy.values())
        .extracting(ApiEnum::text)
        .containsExactly("Parallel", "OrderedReady");
    assertThat(ClusterPhase.values())
        .extracting(ApiEnum::text)
        .containsExactly(
            "InProgress",
            "Completed",
            "Error",
            "ScalingUp",
            "ScalingDown",
            "WaitingForMigration",
            "RollingRestart",
            "Paused",
            "Deleting",
            "BackoffActive",
            "ConfigDegraded",
            "Hibernated");
    assertThat(Condition.Status.values())
        .extracting(ApiEnum::text)
        .containsExactly("True", "False", "Unknown");
    assertThat(Disruption.Stage.values())
        .extracting(ApiEnum::text)
        .containsExactly("Recorded", "Started", "Cancelled");
    assertThat(DynamicConfigStatus.values())
        .extracting(ApiEnum::text)
        .containsExactly("Applied", "Pending", "Failed");
    assertThat(OperationState.Stage.values())
        .extracting(ApiEnum::text)
        .containsExactly("InProgress", "Completed", "Error");
    assertThat(Refill.Stage.values())
        .extracting(ApiEnum::text)
        .containsExactly("Pending", "Authorized", "Refilling", "Completed", "Abandoned");
    assertThat(RestartReason.values())
        .extracting(ApiEnum::text)
        .containsExactly(
            "ImageChanged",
            "ConfigChanged",
            "PodSpecChanged",
            "ManualRestart",
            "WarmRestart",
            "NodeBlocked",
            "NodeGone",
            "NodeLost",
            "ServerOutdated");
    assertThat(DynamicConfigRollout.Stage.values())
        .extracting(ApiEnum::text)
        .containsExactly("Applying", "Restoring", "Restored");
    assertThat(Headline.State.values())
        .extracting(ApiEnum::text)
        .containsExactly("Failed", "Degraded", "Updating", "Paused", "Hibernated", "Healthy");
  }
}
