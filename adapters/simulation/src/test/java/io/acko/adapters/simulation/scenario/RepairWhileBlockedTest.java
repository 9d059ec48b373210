package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.scenario.driver.InvalidEdit;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A spec that cannot be applied does not stop the repair of what runs. */
@SimulationTest
class RepairWhileBlockedTest {
  private static final String STATEFUL_SET = "demo-0";
  private static final String BROKEN_IMAGE = "aerospike:ce-8.1.2.13-broken";
  private static final Duration WHILE = Duration.ofMinutes(4);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(11);
  private final SimulationEnvironment env = cluster.env();

  /** An edit that the operator cannot apply. Each also changes what a restored pod would show. */
  enum Block {
    INVALID_SPEC(spec -> spec.enterprise(true).image("aerospike:ce-8.1.2.9").size(4)),
    WAIT_FOR_CONSENT(spec -> spec.namespaces(List.of("other")).image("aerospike:ce-8.1.2.9")),
    FAILED_PREFLIGHT(spec -> spec.image(BROKEN_IMAGE)),
    FAILED_POD(spec -> spec.image(BROKEN_IMAGE).preflight(false));

    // The lambdas have no state.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<SpecBuilder> edit;

    Block(Consumer<SpecBuilder> edit) {
      this.edit = edit;
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void restoresADeletedStatefulSet(Block block) {
    requireRestored(block, () -> env.user().delete(Kinds.STATEFUL_SET, STATEFUL_SET));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void restoresAStatefulSetThatWasScaledToZero(Block block) {
    requireRestored(block, () -> scale(0));
  }

  @Test
  @Tag("full")
  void restoresTheAppliedSpecIfAPolicyRejectsTheAcceptedOne() {
    String image = start();
    String denial = "admission webhook \"images.example.com\" denied the request: not approved";
    env.kubernetes()
        .store()
        .admit(
            (_, key, next) ->
                key.kind().equals(Kinds.STATEFUL_SET) && next.toString().contains("ce-8.1.2.9")
                    ? Optional.of(WriteResponse.Rejected.because(400, "", denial))
                    : Optional.empty());
    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.9")).advance(Duration.ofMinutes(15));
    assertThat(cluster.isTrue(ConditionType.CIRCUIT_BREAKER_OPEN)).isTrue();

    env.user().delete(Kinds.STATEFUL_SET, STATEFUL_SET);
    cluster.advance(WHILE);

    assertThat(readyImages()).containsExactly(image, image, image);
  }

  @Test
  @Tag("full")
  void restoresAnAcceptedSpecThatHasServedOnSomePods() {
    start();
    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.9"));
    cluster.await(() -> readyImages().contains("aerospike:ce-8.1.2.9"));
    cluster.edit(spec -> spec.enterprise(true)).advance(WHILE);

    env.user().delete(Kinds.STATEFUL_SET, STATEFUL_SET);
    cluster.advance(WHILE);

    assertThat(readyImages()).hasSize(3).containsOnly("aerospike:ce-8.1.2.9");
  }

  @Test
  void restoresTheHeadlessServiceAndThenWritesNothing() {
    start();
    cluster.edit(Block.INVALID_SPEC.edit).advance(WHILE);

    env.user().delete(Kinds.SERVICE, "demo");
    cluster.advance(WHILE);
    long writes = cluster.apiWrites();

    assertThat(env.kubernetes().store().list(Kinds.SERVICE)).hasSize(1);
    assertThat(cluster.advance(WHILE).apiWrites()).isEqualTo(writes);
  }

  @Test
  void replacesALostPodIfTheAcceptedSpecAsksForIt() {
    cluster.spec().replaceLostPods("30s", true);
    start();
    cluster.edit(Block.INVALID_SPEC.edit).advance(WHILE);
    StoredObject lost = env.user().pods().get(1);

    env.aerospike().kill(lost.key());
    env.kubernetes().failNodeOf(lost.key(), Duration.ofHours(1));
    cluster.advance(Duration.ofMinutes(10));

    assertThat(readyImages()).hasSize(3);
    assertThat(cluster.podUids()).doesNotContain(lost.uid().text());
    assertThat(cluster.isTrue(ConditionType.CIRCUIT_BREAKER_OPEN)).isTrue();
  }

  @Test
  void keepsALostPodOnceTheUserHasRemovedTheOption() {
    cluster.spec().replaceLostPods("10m", true);
    start();
    cluster.edit(Block.INVALID_SPEC.edit).advance(WHILE);
    StoredObject lost = env.user().pods().get(1);
    env.aerospike().kill(lost.key());
    env.kubernetes().failNodeOf(lost.key(), Duration.ofHours(1));
    cluster.advance(WHILE);

    env.user().edit(resource -> resource.with("spec", resource.map("spec").without("lifecycle")));
    cluster.advance(Duration.ofMinutes(15));

    assertThat(cluster.podUids()).contains(lost.uid().text());
  }

  @Test
  @Tag("full")
  void restoresTheAppliedSpecWhileAPodOfAnotherRackFails() {
    cluster.spec().racks(2);
    String image = start(4);
    cluster.edit(Block.FAILED_POD.edit).advance(WHILE);

    env.user().delete(Kinds.STATEFUL_SET, "demo-2");
    cluster.advance(WHILE);

    assertThat(readyImages()).containsExactly(image, image, image);
  }

  @Test
  @Tag("full")
  void restoresARackWithTheReplicationFactorOfTheRunningNodes() {
    cluster.spec().racks(2);
    String image = start(4);
    cluster.edit(Block.FAILED_POD.edit.andThen(spec -> spec.replicationFactor(3))).advance(WHILE);
    cluster.edit(spec -> spec.enterprise(true)).advance(WHILE);

    env.user().delete(Kinds.STATEFUL_SET, "demo-1");
    cluster.advance(WHILE);

    assertThat(readyImages()).hasSize(4).containsOnly(image);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void restoresARackThatIsBeingRemoved(boolean breakerIsOpen) {
    cluster.spec().racks(2).size(4).pvcs(true);
    cluster.withoutWebhook().start().writeRecords(50).advance(Duration.ofMinutes(1));
    cluster.edit(spec -> spec.racks(1)).await(() -> cluster.status().acceptedSpec().isPresent());
    cluster.edit(spec -> spec.enterprise(breakerIsOpen)).advance(Duration.ofSeconds(2));

    env.user().delete(Kinds.STATEFUL_SET, "demo-2");
    cluster.advance(WHILE);
    cluster.edit(spec -> spec.enterprise(false)).awaitReady();

    assertThat(cluster.pods()).hasSize(4);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  @Tag("full")
  void anEditDuringTheRepairDoesNotStartAllPodsWithTheFailedSpec() {
    String image = start();
    cluster.edit(Block.FAILED_POD.edit).advance(WHILE);

    env.user().delete(Kinds.STATEFUL_SET, STATEFUL_SET);
    cluster.advance(Duration.ofSeconds(2));
    cluster.edit(spec -> spec.protoFdMax(20_000)).advance(WHILE);

    assertThat(readyImages()).hasSizeGreaterThanOrEqualTo(2).containsOnly(image);
  }

  @Test
  void leavesAPausedClusterAloneAndSaysWhatToDo() {
    start();
    cluster.edit(spec -> spec.paused(true)).advance(WHILE);

    scale(0);
    cluster.advance(WHILE);

    assertThat(cluster.pods()).isEmpty();
    Problem mostUrgent = cluster.status().problems().getFirst();
    assertThat(mostUrgent.advice().action()).startsWith("set spec.paused to false");
    assertThat(cluster.edit(spec -> spec.paused(false)).awaitReady().records().lost()).isZero();
  }

  private void requireRestored(Block block, Runnable removal) {
    String image = start();
    JsonObject accepted = cluster.spec().build();
    cluster.edit(block.edit).advance(WHILE);
    List<String> before = cluster.podUids();

    removal.run();
    cluster
        .withTimeout(WHILE)
        .await(() -> readyImages().size() == 3 && Collections.disjoint(cluster.podUids(), before));

    assertThat(readyImages()).containsExactly(image, image, image);
    env.user().edit(resource -> resource.with("spec", accepted));
    cluster.withTimeout(Duration.ofMinutes(20)).awaitReady();
    assertThat(cluster.records().lost()).isZero();
  }

  /** Starts three pods with records on PVCs, and returns their image. */
  private String start() {
    return start(3);
  }

  private String start(int pods) {
    env.kubernetes().setPodBehavior(InvalidEdit.POD_BEHAVIOR);
    cluster.spec().size(pods).pvcs(true);
    cluster.withoutWebhook().start().writeRecords(50).advance(Duration.ofMinutes(1));
    return readyImages().getFirst();
  }

  private List<String> readyImages() {
    return cluster.pods().stream().filter(pod -> pod.ready()).map(pod -> pod.image()).toList();
  }

  private void scale(int replicas) {
    var _ =
        env.kubernetes()
            .store()
            .edit(
                StoreWriter.USER,
                env.kubernetes().store().list(Kinds.STATEFUL_SET).iterator().next().key(),
                WriteCondition.ANY,
                set -> set.with("spec", set.map("spec").with("replicas", JsonValue.of(replicas))));
  }
}
