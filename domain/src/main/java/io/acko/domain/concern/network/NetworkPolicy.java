package io.acko.domain.concern.network;

import io.acko.domain.cluster.Networking;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Step;
import io.acko.domain.manifest.ServiceManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the Services: of all pods for one another, and those for clients that the spec asks for.
 */
public final class NetworkPolicy implements Concern {

  @Override
  public Verdict examine(Situation situation) {
    List<Step> steps =
        new ArrayList<>(situation.apply(ServiceManifests.headless(situation.resource())));
    steps.addAll(PodServices.of(situation));
    steps.addAll(seedService(situation));
    return Verdict.of(steps);
  }

  private static List<Step> seedService(Situation situation) {
    Optional<Networking.SeedLoadBalancer> desired =
        situation.spec().networking().seedLoadBalancer();
    if (desired.isPresent()) {
      return Services.keep(situation, ServiceManifests.seed(situation.resource(), desired.get()));
    }
    String reason = "spec.seedsFinderServices.loadBalancer is not there any more";
    return situation
        .owned(situation.names().seedService())
        .map(service -> Services.remove(service, reason))
        .orElse(List.of());
  }
}
