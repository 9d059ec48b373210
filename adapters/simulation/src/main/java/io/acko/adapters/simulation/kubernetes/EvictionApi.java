package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import java.util.Optional;

/** The eviction API: a pod deletion that a PDB may reject. */
public final class EvictionApi {
  /** The reason of a rejection by a PDB. */
  public static final String PROTECTED = "DisruptionBudget";

  private final ObjectStore store;

  public EvictionApi(ObjectStore store) {
    this.store = store;
  }

  /** Deletes the pod if its PDB allows it. Fails if several PDBs select the pod. */
  public WriteResponse evict(StoreWriter by, ObjectKey key, WriteCondition expected) {
    List<StoredObject> budgets =
        store.get(key).filter(expected::isMetBy).map(this::budgetsOf).orElse(List.of());
    if (budgets.size() > 1) {
      return Rejected.because(500, "InternalError", key + " has more than one PDB");
    }
    boolean isProtected =
        budgets.stream().anyMatch(budget -> protects(budget, store.get(key).orElseThrow()));
    if (isProtected) {
      return Rejected.withCause(429, "TooManyRequests", PROTECTED, key + " is protected by a PDB");
    }
    Optional<StoredObject> pod = store.get(key).filter(expected::isMetBy);
    if (pod.isEmpty() || pod.get().terminating()) {
      return store.delete(by, key, expected);
    }
    store.updateStatus(StoreWriter.KUBELET, key, expected, pod.get().pod().withEviction());
    return store.delete(by, key, WriteCondition.ANY);
  }

  /**
   * Returns whether the PDB blocks the eviction of the pod.
   *
   * <ul>
   *   <li>A pending or terminating pod can always be evicted.
   *   <li>A ready pod can be evicted if more pods are healthy than the PDB requires.
   *   <li>An unready pod can be evicted in that case too, or if the policy is {@code AlwaysAllow}.
   *       It can also be evicted if the PDB requires at least one healthy pod and is satisfied.
   * </ul>
   */
  private boolean protects(StoredObject budget, StoredObject pod) {
    boolean waits =
        !pod.pod().running() && (pod.pod().node().isEmpty() || pod.pod().waitingReason().isEmpty());
    if (pod.terminating() || waits || (!isHealthy(pod) && allowsUnreadyPods(budget))) {
      return false;
    }
    long desired = desired(budget);
    long healthy = healthy(budget);
    boolean enoughOthers = !isHealthy(pod) && desired > 0 && healthy >= desired;
    return !enoughOthers && healthy <= desired;
  }

  /** Returns whether a PDB lets any pod be evicted that is not ready. */
  public static boolean allowsUnreadyPods(StoredObject budget) {
    return budget.spec().text("unhealthyPodEvictionPolicy").equals(Optional.of("AlwaysAllow"));
  }

  /** Returns the PDB status that the disruption controller would write. */
  public JsonObject status(StoredObject budget) {
    return JsonObject.build()
        .put("observedGeneration", budget.generation())
        .put("expectedPods", expected(budget))
        .put("currentHealthy", healthy(budget))
        .put("desiredHealthy", desired(budget))
        .put("disruptionsAllowed", Math.max(0, healthy(budget) - desired(budget)))
        .build();
  }

  private long desired(StoredObject budget) {
    if (blocksAll(budget)) {
      return expected(budget);
    }
    int most = budget.spec().get("maxUnavailable").flatMap(JsonValue::asInteger).orElse(1);
    return budget
        .spec()
        .integer("minAvailable")
        .map(Integer::longValue)
        .orElseGet(() -> Math.max(0, expected(budget) - most));
  }

  /** Returns whether a PDB allows no eviction of a ready pod, however many pods are ready. */
  public static boolean blocksAll(StoredObject budget) {
    return blocksAll(budget.spec());
  }

  static boolean blocksAll(JsonObject spec) {
    return spec.integer("maxUnavailable").equals(Optional.of(0))
        || spec.text("maxUnavailable").equals(Optional.of("0%"))
        || spec.text("minAvailable").equals(Optional.of("100%"));
  }

  /** Counts the replicas of the selected pods' StatefulSets, so a missing pod counts as well. */
  private long expected(StoredObject budget) {
    List<StoredObject> pods =
        store.list(Kinds.POD).stream().filter(one -> selects(budget, one)).toList();
    long replicas =
        pods.stream()
            .map(
                pod ->
                    pod.key()
                        .sibling(Kinds.STATEFUL_SET, pod.key().name().replaceFirst("-[0-9]+$", "")))
            .distinct()
            .flatMap(set -> store.get(set).stream())
            .mapToLong(StoredObject::replicas)
            .sum();
    return Math.max(replicas, pods.size());
  }

  private long healthy(StoredObject budget) {
    return store.list(Kinds.POD).stream()
        .filter(one -> selects(budget, one) && isHealthy(one))
        .count();
  }

  private static boolean isHealthy(StoredObject pod) {
    return pod.pod().ready() && !pod.terminating();
  }

  private List<StoredObject> budgetsOf(StoredObject pod) {
    return store.list(ObjectKind.POD_DISRUPTION_BUDGET.kind()).stream()
        .filter(budget -> selects(budget, pod))
        .toList();
  }

  private static boolean selects(StoredObject budget, StoredObject pod) {
    JsonObject requested = budget.spec().map("selector").map("matchLabels");
    return budget.key().namespace().equals(pod.key().namespace())
        && requested.texts().entrySet().stream()
            .allMatch(label -> pod.label(label.getKey()).equals(Optional.of(label.getValue())));
  }
}
