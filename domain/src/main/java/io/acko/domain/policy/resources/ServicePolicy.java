package io.acko.domain.policy.resources;

import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.plan.Step;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.NetworkSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the Services: of all pods for one another, and those for clients that the spec asks for.
 */
public final class ServicePolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    List<Step> steps =
        new ArrayList<>(situation.apply(ServiceManifests.headless(situation.resource())));
    steps.addAll(PodServices.of(situation));
    steps.addAll(seedService(situation));
    return PolicyResult.of(steps);
  }

  private static List<Step> seedService(ReconcileContext situation) {
    Optional<NetworkSettings.SeedLoadBalancer> desired =
        situation.spec().networking().seedLoadBalancer();
    if (desired.isPresent()) {
      return ClientServices.keep(
          situation, ServiceManifests.seed(situation.resource(), desired.get()));
    }
    String reason = "spec.seedsFinderServices.loadBalancer is not there any more";
    return situation
        .owned(situation.names().seedService())
        .map(service -> ClientServices.remove(service, reason))
        .orElse(List.of());
  }
}
