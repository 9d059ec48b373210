package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Warns of pods that do not keep the settings which a takeover has given their servers. */
final class TakeoverProblem {
  private TakeoverProblem() {}

  static Optional<Problem> of(StatusInput input) {
    ObservedCluster observed = input.inEffect();
    ClusterDefaults defaults = observed.names().defaults();
    if (!defaults.isFromGoOperator() || observed.spec().size() < 2) {
      return Optional.empty();
    }
    MinClusterSize minimum = MinClusterSize.outsideHibernation(input.facts().inEffect());
    List<String> losses = new ArrayList<>();
    if (minimum.required().isPresent() && minimum.size() > 1) {
      loss(ServerConfig.MIN_CLUSTER_SIZE, observed, ObservedPod::isFromGoOperator)
          .ifPresent(losses::add);
    }
    if (!ConflictResolution.addedByTakeover(observed.spec(), defaults).isEmpty()) {
      // The start script got this setting in the same release as the surplus script.
      loss(ConflictResolution.SETTING, observed, pod -> !pod.containers().hasSurplusScript())
          .ifPresent(losses::add);
    }
    if (losses.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            Reason.CRASH_LOSES_SETTINGS,
            "",
            "After a crash, a server can lack "
                + String.join(", and ", losses)
                + ". The operator then sets the values again, but records can be overwritten before that",
            AgentImageProblem.restartForTemplate(
                observed,
                "restart the pods once, which gives them this operator's template; the first restart after a takeover needs room for each pod to grow by half")));
  }

  private static Optional<String> loss(
      String setting, ObservedCluster observed, Predicate<ObservedPod> losesIt) {
    List<String> pods = observed.pods().stream().filter(losesIt).map(ObservedPod::name).toList();
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(setting + " in " + String.join(", ", pods));
  }
}
