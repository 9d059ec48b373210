package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What cannot be changed once an object exists: 422, as Kubernetes' own validation answers. */
final class ImmutableFields {
  /** {@code ValidateStatefulSetUpdate} of 1.35: all else of the spec stays as it is. */
  private static final Set<String> OF_STATEFUL_SETS =
      Set.of(
          "replicas",
          "ordinals",
          "template",
          "updateStrategy",
          "revisionHistoryLimit",
          "persistentVolumeClaimRetentionPolicy",
          "minReadySeconds");

  /** {@code ValidatePodUpdate}: containers may get another image, tolerations may be added. */
  private static final Set<String> OF_PODS =
      Set.of("containers", "tolerations", "activeDeadlineSeconds", "terminationGracePeriodSeconds");

  /** {@code ValidatePersistentVolumeClaimUpdate}: one that is not bound yet cannot even grow. */
  private static final Set<String> OF_BOUND_CLAIMS = Set.of("resources");

  private ImmutableFields() {}

  static Optional<Rejected> refusal(StoredObject live, JsonObject next) {
    String kind = live.key().kind();
    boolean set = kind.equals(Kinds.STATEFUL_SET) && differs(live, next, OF_STATEFUL_SETS);
    boolean pod =
        kind.equals(Kinds.POD)
            && (differs(live, next, OF_PODS)
                || !exceptImages(live.spec()).equals(exceptImages(next.map("spec"))));
    boolean claim =
        kind.equals(Kinds.CLAIM)
            && differs(live, next, PvcController.isBound(live) ? OF_BOUND_CLAIMS : Set.of());
    if (set || pod || claim) {
      return Optional.of(
          Rejected.because(
              422, "Invalid", "spec: Forbidden: updates to fields that cannot change"));
    }
    Set<String> added = new TreeSet<>(next.map("metadata").list("finalizers").texts());
    added.removeAll(live.finalizers());
    return live.terminating() && !added.isEmpty()
        ? Optional.of(
            Rejected.because(
                422, "Invalid", "metadata.finalizers: Forbidden: no new finalizers can be added"))
        : Optional.empty();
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
}
