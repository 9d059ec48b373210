package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Rejects changes to immutable fields with HTTP 422, as Kubernetes does. */
final class ImmutableFields {
  /** The mutable fields, from {@code ValidateStatefulSetUpdate} in Kubernetes 1.35. */
  private static final Set<String> OF_STATEFUL_SETS =
      Set.of(
          "replicas",
          "ordinals",
          "template",
          "updateStrategy",
          "revisionHistoryLimit",
          "persistentVolumeClaimRetentionPolicy",
          "minReadySeconds");

  /** From {@code ValidatePodUpdate}. Of the containers, only the image is mutable. */
  private static final Set<String> OF_PODS =
      Set.of("containers", "tolerations", "activeDeadlineSeconds", "terminationGracePeriodSeconds");

  private ImmutableFields() {}

  static Optional<Rejected> rejection(StoredObject live, JsonObject next) {
    String kind = live.key().kind();
    boolean set = kind.equals(Kinds.STATEFUL_SET) && differs(live, next, OF_STATEFUL_SETS);
    boolean pod =
        kind.equals(Kinds.POD)
            && (differs(live, next, OF_PODS)
                || !exceptImages(live.spec()).equals(exceptImages(next.map("spec"))));
    boolean claim =
        kind.equals(Kinds.PVC)
            && differs(live, next, PvcController.isBound(live) ? mutableOfBound(live) : Set.of());
    if (set || pod || claim) {
      return Optional.of(Rejected.invalid("spec", "Forbidden: " + refusal(kind)));
    }
    Set<String> added = new TreeSet<>(next.map("metadata").list("finalizers").texts());
    added.removeAll(live.finalizers());
    return live.terminating() && !added.isEmpty()
        ? Optional.of(
            Rejected.invalid("metadata.finalizers", "Forbidden: no new finalizers can be added"))
        : Optional.empty();
  }

  /** Returns the beginning of the API server's message. */
  private static String refusal(String kind) {
    if (kind.equals(Kinds.POD)) {
      return "pod updates may not change fields other than `spec.containers[*].image`";
    }
    return kind.equals(Kinds.PVC)
        ? "spec is immutable after creation except resources.requests"
        : "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template'";
  }

  private static boolean differs(StoredObject live, JsonObject next, Set<String> free) {
    return !fixed(live.spec(), free).equals(fixed(next.map("spec"), free));
  }

  private static List<JsonObject> exceptImages(JsonObject spec) {
    return spec.list("containers").maps().stream().map(one -> one.without("image")).toList();
  }

  private static JsonObject fixed(JsonObject spec, Set<String> free) {
    JsonObject left = spec;
    for (String name : free) {
      left = left.without(name);
    }
    return left;
  }

  /**
   * From {@code ValidatePersistentVolumeClaimUpdate}: a bound PVC can be resized, and the name of
   * its volume can be set once.
   */
  private static Set<String> mutableOfBound(StoredObject pvc) {
    return pvc.spec().text("volumeName").isPresent()
        ? Set.of("resources")
        : Set.of("resources", "volumeName");
  }
}
