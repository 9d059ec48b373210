package io.acko.domain.policy.resources;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.ReconcileContext;
import java.util.List;
import java.util.Optional;

/** What the Services for clients have in common. */
final class ClientServices {
  private static final Optional<String> NONE = Optional.of("None");

  private ClientServices() {}

  /**
   * The step that brings a Service about. Ports of nodes stay as long as its type has them: they
   * are no field of the operator's.
   */
  static List<Step> keep(ReconcileContext situation, Manifest wanted) {
    Optional<ObservedObject> stuck =
        situation.owned(wanted.ref()).filter(ClientServices::isWithoutAddress);
    return stuck
        .map(service -> remove(service, "no Service can be given an address later"))
        .orElseGet(() -> situation.apply(wanted));
  }

  /** No Service comes to have an address of its own, or ceases to have one. */
  private static boolean isWithoutAddress(ObservedObject service) {
    return service.body().text("spec", "clusterIP").equals(NONE);
  }

  static List<Step> remove(ObservedObject service, String why) {
    return service.terminating()
        ? List.of()
        : List.of(
            new Step.Delete(
                service.ref(), new WritePrecondition(service.uid(), service.version()), why));
  }
}
