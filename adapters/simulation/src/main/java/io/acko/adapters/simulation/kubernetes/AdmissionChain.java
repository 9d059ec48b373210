package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * What the API server does with a create or an update before it stores the object, for every
 * client. The order is mutating admission, validation, and validating admission, which ends with
 * the quotas.
 */
final class AdmissionChain {

  private final List<BiFunction<ObjectKey, JsonObject, JsonObject>> mutations = new ArrayList<>();
  private final List<AdmissionHook> hooks = new ArrayList<>();
  private final List<Restriction> restrictions = new ArrayList<>();

  void addMutation(BiFunction<ObjectKey, JsonObject, JsonObject> mutation) {
    mutations.add(mutation);
  }

  void addHook(AdmissionHook hook) {
    hooks.add(hook);
  }

  void impose(Restriction restriction) {
    restrictions.add(restriction);
    restrictions.sort(Comparator.comparing(Restriction::type));
  }

  boolean hasRestrictions() {
    return !restrictions.isEmpty();
  }

  void lift(Restriction restriction) {
    restrictions.remove(restriction);
  }

  /** Runs mutating admission. */
  WriteRequest mutated(WriteRequest sent) {
    JsonObject next = sent.object();
    for (Restriction restriction : restrictionsOn(sent).toList()) {
      next = restriction.mutated(sent.withObject(next));
    }
    for (var mutation : mutations) {
      next = mutation.apply(sent.key(), next);
    }
    return next.equals(sent.object())
        ? sent
        : sent.withObject(ApiDefaults.withDefaults(sent.key().kind(), next));
  }

  /**
   * Returns the first objection to a request that has been mutated.
   *
   * @param used how many objects of the kind a quota counts already
   */
  Optional<Rejected> rejection(WriteRequest request, int used) {
    return absentReference(request)
        .or(() -> request.old().flatMap(old -> ImmutableFields.rejection(old, request.object())))
        .or(() -> PodValidation.rejection(request))
        .or(
            () ->
                hooks.stream()
                    .flatMap(
                        hook -> hook.review(request.by(), request.key(), request.object()).stream())
                    .findFirst())
        .or(
            () ->
                restrictionsOn(request)
                    .flatMap(one -> one.rejection(request, used).stream())
                    .findFirst());
  }

  private Stream<Restriction> restrictionsOn(WriteRequest request) {
    return restrictions.stream().filter(one -> one.kind().equals(request.kind()));
  }

  /**
   * Rejects a new pod whose service account or priority class has the name {@link
   * StoredObject#ABSENT}, which stands for a missing object. In Kubernetes, the admission plugins
   * ServiceAccount and Priority check this while they mutate the pod.
   */
  private static Optional<Rejected> absentReference(WriteRequest request) {
    if (!request.kind().equals(Kinds.POD) || !request.isCreate()) {
      return Optional.empty();
    }
    if (request.spec().has("serviceAccountName", StoredObject.ABSENT)) {
      return Optional.of(Restriction.serviceAccountNotFound(request));
    }
    return request
        .spec()
        .text("priorityClassName")
        .filter(StoredObject.ABSENT::equals)
        .map(name -> request.forbidden("no PriorityClass with name " + name + " was found"));
  }
}
