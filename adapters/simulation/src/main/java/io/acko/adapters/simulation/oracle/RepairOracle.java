package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks the repair of a StatefulSet that the user deletes or scales down while an edit of the spec
 * cannot be applied. The pods that were serving must return, even though the edit is still in the
 * spec. Each pod must start with a spec that has worked before, and not with the rejected spec.
 */
public final class RepairOracle implements Oracle {

  /** Covers the termination and the start of the pods, even one at a time. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final OracleViolations violations;
  private final Set<String> provenSpecs = new TreeSet<>();

  /** The pods that the user has removed; empty unless a repair is due. */
  private List<StoredObject> removed = List.of();

  public RepairOracle(SimulationEngine engine, ObjectStore store, OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOfDatabasePod()) {
      return;
    }
    StoredObject pod = change.after();
    if (pod.pod().ready()) {
      provenSpecs.add(specOf(pod));
    }
    if (change.kind() == StoreChange.Kind.ADDED
        && removed.stream().anyMatch(one -> one.key().equals(pod.key()))
        && !provenSpecs.contains(specOf(pod))) {
      violations.reportBlocking(this, pod.key() + " returned with a spec that has never served");
    }
  }

  /** Call this when the user has removed these pods. Advances time until they serve again. */
  public void requireReturn(List<StoredObject> pods) {
    removed = List.copyOf(pods);
    if (!engine.runUntil(() -> missing().isEmpty(), LIMIT)) {
      violations.reportBlocking(this, missing() + " did not return within " + LIMIT);
    }
    removed = List.of();
  }

  private List<ObjectKey> missing() {
    return removed.stream().filter(pod -> !isReplaced(pod)).map(StoredObject::key).toList();
  }

  private boolean isReplaced(StoredObject former) {
    return store
        .get(former.key())
        .filter(pod -> !pod.uid().equals(former.uid()) && pod.pod().ready())
        .isPresent();
  }

  private static String specOf(StoredObject pod) {
    Stream<Optional<String>> hashes =
        Stream.of(ObjectNames.CONFIG_HASH, ObjectNames.POD_SPEC_HASH).map(pod::annotation);
    Stream<Optional<String>> images =
        pod.spec().objects("containers").map(container -> container.text("image"));
    return Stream.concat(hashes, images).toList().toString();
  }
}
