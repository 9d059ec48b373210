package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps Aerospike's {@code min-cluster-size} at the value that {@link MinClusterSize} computes, on
 * the running servers and in the ConfigMaps. With fewer members than that, the servers refuse
 * clients, so that a client cannot overwrite a record whose only copies are on the missing pods.
 *
 * <p>The policy restarts no pod, and also runs while the spec cannot be applied.
 */
public final class MinClusterSizePolicy {
  private MinClusterSizePolicy() {}

  /** Sets the value on the running servers, including those that have not joined a cluster. */
  public static PolicyResult servers(ReconcileContext context) {
    // During hibernation and resume, HibernationPolicy sets the value.
    if (context.specUnverified() || context.operatorState().hibernation().isPresent()) {
      return new PolicyResult.InSync();
    }
    Map<String, Integer> corrections =
        MinClusterSize.of(context.safety()).corrections(context.observed());
    SortedMap<Integer, List<AerospikeEndpoint>> byValue = new TreeMap<>();
    for (AerospikeEndpoint server : context.observed().queriedServers()) {
      Integer value = corrections.get(server.pod());
      if (value != null) {
        byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(server);
      }
    }
    List<WriteStep> steps = new ArrayList<>();
    byValue.forEach(
        (value, servers) ->
            steps.add(
                new WriteStep.SendInfoCommands(
                    context.names().self(),
                    servers,
                    List.of(new AdminCommand.CorrectMinClusterSize(value)))));
    return PolicyResult.of(steps);
  }

  /**
   * Updates the entries from which a starting server takes the value and its storage, and leaves
   * the rest of each ConfigMap as it is. While the spec is applied, {@link ConfigMapPolicy} writes
   * the same entries.
   */
  public static PolicyResult configMaps(ReconcileContext context) {
    if (context.specUnverified()) {
      return new PolicyResult.InSync();
    }
    MembershipFiles files = new MembershipFiles(context);
    SurplusFiles surplus = new SurplusFiles(context.safety());
    List<WriteStep> steps = new ArrayList<>();
    for (RackStatefulSet set : context.topology().statefulSets()) {
      context
          .owned(context.names().configMap(set.id()))
          .filter(configMap -> !isFromGoOperator(context, configMap))
          .filter(_ -> CopiedRack.of(context.observed(), set.id()).isEmpty())
          .flatMap(configMap -> update(context, configMap, set.id(), files.of(set.id()), surplus))
          .ifPresent(steps::add);
    }
    return PolicyResult.of(steps);
  }

  /**
   * Lets the {@link WaitingServers} see a ConfigMap that this reconcile writes. The kubelet updates
   * a pod's files only about once a minute, unless the pod has changed.
   */
  public static PolicyResult refreshWaitingPods(ReconcileContext context) {
    return PolicyResult.of(
        context.observed().pods().stream()
            .filter(pod -> WaitingServers.isWaiting(context.observed(), pod.name()))
            .<WriteStep>map(
                pod ->
                    WriteStep.Annotate.of(
                        pod, ObjectNames.CONFIG_MAP_REFRESH, pod.version().text()))
            .toList());
  }

  /** No script reads the entries until this operator has written the whole ConfigMap. */
  private static boolean isFromGoOperator(ReconcileContext context, ObservedObject configMap) {
    return context.names().defaults().isFromGoOperator()
        && !configMap.body().map("data").has(StartupFiles.KUBERNETES_NAMESPACE);
  }

  private static Optional<WriteStep> update(
      ReconcileContext context,
      ObservedObject configMap,
      int rack,
      JsonObject entries,
      SurplusFiles surplus) {
    JsonObject data = configMap.body().map("data");
    JsonObject present = MembershipFiles.in(data);
    boolean hasMinimum =
        entries.has(StartupFiles.MIN_CLUSTER_SIZE) || present.has(StartupFiles.MIN_CLUSTER_SIZE);
    if (hasMinimum) {
      for (String key : MembershipFiles.KEYS) {
        data = data.without(key);
      }
      data = data.overlaidBy(entries);
    } else {
      data =
          data.without(StartupFiles.LOST_PODS)
              .overlaidBy(
                  JsonObject.build()
                      .putText(StartupFiles.LOST_PODS, entries.text(StartupFiles.LOST_PODS))
                      .build());
    }
    EarlierConfigurationFiles earlier =
        new EarlierConfigurationFiles(context, context.resource().rack(rack));
    data = data.overlaidBy(earlier.withoutCancelledRestarts().data());
    data =
        data.without(StartupFiles.SURPLUS_NAMESPACES)
            .without(StartupFiles.UNWATCHED_PODS)
            .without(StartupFiles.RESTART_WITNESS)
            .overlaidBy(surplus.permissions(rack));
    return data.equals(configMap.body().map("data"))
        ? Optional.empty()
        : Optional.of(context.replaceData(configMap, rack, data));
  }
}
