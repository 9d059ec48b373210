package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.mapping.JsonPatches;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A user who accepts data loss by running the {@code kubectl annotate} command that the status
 * shows. The annotation contains the ID of the change. That ID differs between a real and a
 * simulated cluster, so it is always read from the simulated status, and never from a file.
 */
public final class DataLossApprovals implements StoreChange.Listener {
  private static final Pattern COMMAND =
      Pattern.compile(Pattern.quote(DataLossOverride.ANNOTATION) + "=([\\w,:.$-]+@[0-9a-f]{16})");
  private static final Duration REACTION_TIME = Duration.ofSeconds(5);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final ObjectKey key;
  private List<String> accepted = List.of();
  private Predicate<StoredObject> applies = _ -> false;
  private boolean acceptsReturnOfDeletes;

  public DataLossApprovals(SimulationEngine engine, ObjectStore store, ClusterKey cluster) {
    this.engine = engine;
    this.store = store;
    this.key = ObjectKey.of(cluster);
  }

  /** Accepts these entries of the annotation for the current generation of the spec. */
  public void allowCurrentChange(List<String> allowed) {
    Optional<Long> generation = store.get(key).map(StoredObject::generation);
    allow(allowed, cluster -> generation.equals(Optional.of(cluster.generation())));
  }

  /** Accepts the loss of these namespaces each time that the operator asks. */
  void allowEveryChange(List<String> allowed) {
    allow(allowed, _ -> true);
  }

  /** From now on, also accepts that deleted records return, each time that the operator asks. */
  void allowReturnOfDeletes() {
    acceptsReturnOfDeletes = true;
    scheduleAnswer();
  }

  private void allow(List<String> allowed, Predicate<StoredObject> when) {
    accepted = List.copyOf(allowed);
    applies = when;
    scheduleAnswer();
  }

  @Override
  public void changed(StoreChange change) {
    if (change.key().equals(key)) {
      scheduleAnswer();
    }
  }

  private void scheduleAnswer() {
    if (requested().isPresent()) {
      engine.after(REACTION_TIME, () -> requested().ifPresent(this::annotate));
    }
  }

  /** Returns the value that the status asks for, if the user agrees and has not set it yet. */
  private Optional<String> requested() {
    Optional<StoredObject> stored = store.get(key);
    boolean isCovered = stored.filter(applies).isPresent();
    return stored.filter(_ -> isCovered || acceptsReturnOfDeletes).stream()
        .filter(cluster -> cluster.clusterStatus().observedGeneration() == cluster.generation())
        .flatMap(
            cluster ->
                cluster.clusterStatus().problems().stream()
                    // The user consents to changes of the spec, not to drains.
                    .filter(problem -> problem.reason() != Reason.EVICTION_WOULD_LOSE_DATA)
                    .flatMap(
                        problem -> COMMAND.matcher(ProblemText.withoutAction(problem)).results())
                    .map(match -> match.group(1))
                    .limit(1)
                    .filter(
                        value ->
                            !cluster
                                .annotation(DataLossOverride.ANNOTATION)
                                .equals(Optional.of(value))))
        .filter(value -> agreesTo(value, isCovered ? accepted : List.of()))
        .findFirst();
  }

  private boolean agreesTo(String value, List<String> intended) {
    return DataLossOverride.intends(
        intended,
        DataLossOverride.entriesIn(value).stream()
            .filter(entry -> !(acceptsReturnOfDeletes && entry.endsWith(":deletes")))
            .toList());
  }

  private void annotate(String value) {
    engine.addTrace("user", "allows data loss", value);
    JsonObject annotations = JsonObject.build().put(DataLossOverride.ANNOTATION, value).build();
    JsonObject patch =
        JsonObject.build()
            .put("metadata", JsonObject.build().put("annotations", annotations).build())
            .build();
    var _ =
        store.edit(
            StoreWriter.USER, key, WriteCondition.ANY, whole -> JsonPatches.merge(whole, patch));
  }
}
