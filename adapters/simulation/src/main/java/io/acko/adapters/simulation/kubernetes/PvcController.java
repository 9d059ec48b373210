package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Binds and resizes PVCs after a delay, and protects PVCs in use from deletion. */
final class PvcController implements StoreChange.Listener {
  static final String PROTECTION = "kubernetes.io/pvc-protection";

  private static final Duration SHORTEST_BINDING = Duration.ofMillis(200);
  private static final Duration LONGEST_BINDING = Duration.ofSeconds(3);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final RandomStream random;
  private Duration delay = Duration.ZERO;
  private Optional<String> smallestVolume = Optional.empty();

  PvcController(SimulationEngine engine, ObjectStore store) {
    this.engine = engine;
    this.store = store;
    this.random = engine.seed().stream("claims");
  }

  static boolean isBound(StoredObject claim) {
    return claim.status() instanceof ObjectStatus.Fields(var fields)
        && fields.has("phase", "Bound");
  }

  /** Returns the status of a PVC whose volume has at least the requested size. */
  private JsonObject bound(StoredObject claim) {
    JsonObject requests = claim.spec().map("resources").map("requests");
    JsonObject capacity =
        smallestVolume
            .filter(size -> Quantity.isLarger(size, requests.text("storage").orElse("0")))
            .map(size -> JsonObject.of("storage", size))
            .orElse(requests);
    return JsonObject.of("phase", "Bound").with("capacity", capacity);
  }

  void setSmallestVolume(String size) {
    smallestVolume = Optional.of(size);
  }

  void delayBy(Duration time) {
    delay = time;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.PVC) && change.kind() == StoreChange.Kind.ADDED) {
      if (delay.isPositive()) {
        engine.after(SHORTEST_BINDING, () -> recordTimeout(change.after()));
      }
      provide(change.after());
    } else if (change.isOf(Kinds.PVC) && requestsMoreStorage(change)) {
      JsonArray resizing =
          JsonArray.of(JsonObject.ofTexts(Map.of("type", "Resizing", "status", "True")));
      engine.after(
          Duration.ZERO,
          () -> report(change.after(), bound(change.before()).with("conditions", resizing)));
      provide(change.after());
    } else if (change.isOf(Kinds.PVC) || isPodGone(change)) {
      engine.after(Duration.ofMillis(10), this::releaseUnused);
    }
  }

  private static boolean requestsMoreStorage(StoreChange change) {
    return isBound(change.after())
        && !change.after().spec().map("resources").equals(change.before().spec().map("resources"));
  }

  private void provide(StoredObject claim) {
    if (claim.spec().has("storageClassName", SimulatedKubernetes.ABSENT_STORAGE_CLASS)) {
      return;
    }
    engine.after(
        random.between(SHORTEST_BINDING, LONGEST_BINDING).plus(delay),
        () -> report(claim, bound(claim)));
  }

  private void recordTimeout(StoredObject claim) {
    JsonObject event =
        JsonObject.build()
            .put("type", "Warning")
            .put("reason", "ProvisioningFailed")
            .put("message", "failed to provision volume: context deadline exceeded")
            .put("involvedObject", JsonObject.of("uid", claim.uid().text()))
            .build();
    ObjectKey key = claim.key().sibling(Kinds.EVENT, claim.key().name() + "." + claim.uid().text());
    store.create(StoreWriter.CLAIM_CONTROLLER, key, event);
  }

  private void report(StoredObject claim, JsonObject status) {
    WriteCondition same = new WriteCondition(Optional.of(claim.uid()), Optional.empty());
    store.updateStatus(
        StoreWriter.CLAIM_CONTROLLER, claim.key(), same, new ObjectStatus.Fields(status));
  }

  private static boolean isPodGone(StoreChange change) {
    return change.isOf(Kinds.POD) && change.kind() == StoreChange.Kind.DELETED;
  }

  private void releaseUnused() {
    for (StoredObject claim : List.copyOf(store.list(Kinds.PVC))) {
      if (claim.terminating()
          && store.list(Kinds.POD).stream().noneMatch(pod -> uses(pod, claim))) {
        store.edit(
            StoreWriter.CLAIM_CONTROLLER, claim.key(), WriteCondition.ANY, PvcController::released);
      }
    }
  }

  /** An unscheduled pod does not block deletion ({@code podUsesPVC} in Kubernetes 1.35). */
  private static boolean uses(StoredObject pod, StoredObject claim) {
    return !pod.pod().node().isEmpty()
        && pod.key().namespace().equals(claim.key().namespace())
        && pod.pvcNames().stream().anyMatch(claim.key().name()::equals);
  }

  private static JsonObject released(JsonObject claim) {
    List<String> rest =
        claim.map("metadata").list("finalizers").texts().stream()
            .filter(finalizer -> !finalizer.equals(PROTECTION))
            .toList();
    JsonObject metadata = claim.map("metadata").with("finalizers", JsonArray.ofTexts(rest));
    return claim.with("metadata", metadata);
  }
}
