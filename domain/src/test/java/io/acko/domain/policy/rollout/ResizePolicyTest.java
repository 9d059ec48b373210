package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.resize.InPlaceChange;
import io.acko.domain.policy.resize.ResizeFixture;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResizePolicyTest extends ResizeFixture {
  @Test
  void notesRequestsAwaitsAndOnlyThenRecordsOnePod() {
    cluster.withSpec(spec(LARGE, "{}"));
    assertThat(stepsOnPods())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.Annotate.class, step -> assertThat(step.target().name()).isEqualTo(FIRST));

    cluster.pod(FIRST).sized(size(SMALL, SMALL, "", Optional.of(note(1, 1))));
    assertThat(stepsOnPods())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.ResizePod.class,
            step ->
                assertThat(step.spec())
                    .isEqualTo(
                        Doc.of(
                            "{containers: [{name: aerospike-server, resources: {requests: {memory: 3Gi}, limits: {memory: 3Gi}}}]}")));

    cluster
        .pod(FIRST)
        .sized(
            size(
                LARGE,
                LARGE,
                "{type: PodResizeInProgress, status: True}",
                Optional.of(note(1, 1))));
    assertThat(stepsOnPods()).isEmpty();
    assertThat(cluster.status().phaseReason())
        .contains("Waiting for the kubelet to give " + FIRST, "limits.memory 3Gi");

    cluster.pod(FIRST).sized(size(LARGE, LARGE, "", Optional.of(note(1, 1))));
    assertThat(stepsOnPods())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.MergeMetadata.class,
            step ->
                assertThat(step.metadata().text("annotations", ObjectNames.POD_SPEC_HASH))
                    .contains(note(0, 1).podSpecHash()));
  }

  @Test
  void killedServerIsResizedWhileItLoadsAndReplacedWhileItIsDown() {
    cluster.withSpec(spec(LARGE, "{}"));

    cluster
        .pod("demo-0-0")
        .restartContainer()
        .restartContainer()
        .server(ServerContainerState.RUNNING)
        .unreachable();
    assertThat(stepsOnPods())
        .singleElement()
        .matches(
            step -> step instanceof WriteStep.Annotate && step.target().name().equals("demo-0-0"));

    cluster.pod("demo-0-0").down("OOMKilled");
    assertThat(InPlaceChange.podsWithoutRestart(cluster.safety()))
        .containsExactly(FIRST, "demo-0-1");
  }
}
