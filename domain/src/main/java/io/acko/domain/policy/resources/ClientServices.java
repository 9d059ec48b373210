package io.acko.domain.policy.resources;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ReconcileContext;
import java.util.List;
import java.util.Optional;

/** Steps shared by the per-pod Services and the seed Service. */
final class ClientServices {
  private static final Optional<String> NONE = Optional.of("None");

  private ClientServices() {}

  /**
   * Returns the steps that apply a Service. Allocated node ports are kept, because the operator
   * does not own that field.
   */
  static List<WriteStep> apply(ReconcileContext context, Manifest desired) {
    return context.owned(desired.ref()).filter(ClientServices::isHeadless).isPresent()
        ? context.delete(desired.ref(), "it is headless and clusterIP is immutable")
        : context.apply(desired);
  }

  /** A headless Service cannot be given a cluster IP later, so it must be recreated. */
  private static boolean isHeadless(ObservedObject service) {
    return service.body().text("spec", "clusterIP").equals(NONE);
  }
}
