package io.acko.adapters.contracts;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.KubernetesNodeHealth.State;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectRef;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The contract of every {@link UnwatchedResourceReader} implementation. */
public abstract class UnwatchedResourceReaderContract {

  protected abstract ContractEnvironment environment();

  protected abstract UnwatchedResourceReader reader();

  private ObjectLookup lookup(ClusterResource cluster, ObjectRef ref) {
    return reader()
        .read(
            cluster.key(),
            new UnwatchedResourceQuery(
                new TreeSet<>(List.of(ref)),
                /* listNodes= */ false,
                new TreeSet<>(),
                List.of(),
                /* nodeAddresses= */ false,
                /* healthOf= */ new TreeSet<>()))
        .of(ref);
  }

  /** Reads the health of Kubernetes nodes. */
  protected static Map<String, Reading<KubernetesNodeHealth>> health(
      UnwatchedResourceReader reader, String... nodes) {
    UnwatchedResourceQuery query =
        new UnwatchedResourceQuery(
            new TreeSet<>(),
            /* listNodes= */ false,
            new TreeSet<>(),
            List.of(),
            /* nodeAddresses= */ false,
            /* healthOf= */ new TreeSet<>(List.of(nodes)));
    return reader.read(new ClusterKey("any", "any"), query).nodeHealth();
  }

  /** Reads the facts from which the operator predicts whether a pod could be scheduled. */
  protected SchedulingFacts scheduling(SchedulingQuery asked) {
    UnwatchedResourceQuery query =
        new UnwatchedResourceQuery(
            new TreeSet<>(),
            /* listNodes= */ true,
            new TreeSet<>(),
            List.of(),
            /* nodeAddresses= */ false,
            /* healthOf= */ new TreeSet<>(),
            Optional.of(asked));
    ClusterKey cluster = new ClusterKey(environment().namespace(), "any");
    Reading<SchedulingFacts> facts = reader().read(cluster, query).scheduling().orElseThrow();
    return facts.known().orElseThrow(() -> new AssertionError(facts));
  }

  @Test
  void readsNodesThatASelectorMatches() {
    String current = environment().createReadyNode();
    String other = environment().createReadyNode();
    JsonObject notCurrent =
        JsonObject.of("key", "metadata.name")
            .with("operator", JsonValue.of("NotIn"))
            .with("values", JsonArray.ofTexts(List.of(current)));
    JsonObject selector =
        JsonObject.of(
            "nodeSelectorTerms",
            JsonArray.of(JsonObject.of("matchFields", JsonArray.of(notCurrent))));

    SchedulingFacts facts =
        scheduling(new SchedulingQuery(List.of(selector), List.of(current), List.of()));

    assertThat(facts.nodes())
        .extracting(node -> node.text("metadata", "name").orElseThrow())
        .contains(current, other);
    assertThat(facts.matching().get(selector)).contains(other).doesNotContain(current);
    assertThat(facts.pods()).containsEntry(current, List.of());
    assertThat(facts.quotas()).isEmpty();
  }

  @Test
  void readsHealthOfRequestedNodesOnly() {
    String ready = environment().createReadyNode();
    String lost = environment().createReadyNode();
    Instant since = environment().markUnreachable(lost);

    Map<String, Reading<KubernetesNodeHealth>> health = health(reader(), ready, lost);

    assertThat(requireNonNull(health.get(ready)).known().map(KubernetesNodeHealth::state))
        .contains(State.READY);
    assertThat(requireNonNull(health.get(lost)).known())
        .contains(
            new KubernetesNodeHealth(
                lost, State.UNREACHABLE, Optional.of(since), /* outOfService= */ false));
    assertThat(health(reader(), ready)).containsOnlyKeys(ready);
  }

  @Test
  void readsCurrentObject() {
    ClusterResource cluster = environment().createCluster();
    ObservedObject written =
        environment().create(cluster.key(), Fixtures.configMap(cluster, Map.of("a", "b")));

    assertThat(lookup(cluster, written.ref()))
        .isInstanceOfSatisfying(
            ObjectLookup.Found.class,
            found -> {
              assertThat(found.object().uid()).isEqualTo(written.uid());
              assertThat(found.object().version()).isEqualTo(written.version());
              assertThat(found.object().owner()).contains(cluster.uid());
              assertThat(Fixtures.configMap(cluster, Map.of("a", "b")).matches(found.object()))
                  .isTrue();
            });
  }

  @Test
  void reportsMissingObjectAsAbsent() {
    ClusterResource cluster = environment().createCluster();

    assertThat(lookup(cluster, Fixtures.configMap(cluster, Map.of()).ref()))
        .isEqualTo(new ObjectLookup.Absent());
  }

  @Test
  void listsNodesOnlyOnRequest() {
    ClusterResource cluster = environment().createCluster();
    UnwatchedResources unasked =
        reader()
            .read(
                cluster.key(),
                new UnwatchedResourceQuery(
                    new TreeSet<>(),
                    /* listNodes= */ false,
                    new TreeSet<>(),
                    List.of(),
                    /* nodeAddresses= */ false,
                    /* healthOf= */ new TreeSet<>()));
    UnwatchedResources asked =
        reader()
            .read(
                cluster.key(),
                new UnwatchedResourceQuery(
                    new TreeSet<>(),
                    /* listNodes= */ true,
                    new TreeSet<>(),
                    List.of(),
                    /* nodeAddresses= */ false,
                    /* healthOf= */ new TreeSet<>()));

    assertThat(unasked.schedulableNodes().known()).isEmpty();
    assertThat(asked.schedulableNodes().known()).isPresent();
  }

  @Test
  void readsNodeAddressesOnlyOnRequest() {
    ClusterResource cluster = environment().createCluster();
    for (boolean requested : List.of(false, true)) {
      UnwatchedResourceQuery query =
          new UnwatchedResourceQuery(
              new TreeSet<>(),
              /* listNodes= */ false,
              new TreeSet<>(),
              List.of(),
              /* nodeAddresses= */ requested,
              /* healthOf= */ new TreeSet<>());

      assertThat(reader().read(cluster.key(), query).nodeAddresses().known().isPresent())
          .isEqualTo(requested);
    }
  }
}
