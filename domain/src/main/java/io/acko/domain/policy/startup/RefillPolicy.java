package io.acko.domain.policy.startup;

import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Refill;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Instructs the init container of a recreated pod to empty its storage or to keep it (ADR 0073).
 *
 * <p>A server that starts from its old storage can bring deleted records back. A refill prevents
 * that: the pod starts empty and gets its records from the other replicas.
 *
 * <p>Only the pod that the stored status names as the replacement is authorized to empty its
 * storage. The authorization identifies the cluster that the other nodes have formed without the
 * pod. The init container verifies that cluster before it empties anything, so a stale or delayed
 * authorization is harmless.
 */
public final class RefillPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<WriteStep> steps = new ArrayList<>();
    for (ObservedPod pod : context.observed().pods()) {
      if (pod.refill().isEmpty()
          || pod.terminating()
          || CopiedRack.awaitedBy(context.observed(), pod).isPresent()) {
        continue;
      }
      ObservedRefill container = pod.refill().get();
      if (container.report().isPresent() || container.command().equals(ObservedRefill.KEEP)) {
        continue;
      }

      Optional<String> next = command(context, pod, container);
      if (next.isPresent() && !next.get().equals(container.command())) {
        steps.add(WriteStep.Annotate.of(pod, ObjectNames.REFILL_COMMAND, next.get()));
      }
    }
    return PolicyResult.of(steps);
  }

  /** Returns the command for the init container; empty to leave the present command unchanged. */
  private static Optional<String> command(
      ReconcileContext context, ObservedPod pod, ObservedRefill container) {
    Optional<Refill> own = refillOf(context.operatorState(), pod);
    if (own.filter(Refill::isUndecided).isPresent()) {
      return refillOf(context.observed().storedState(), pod)
          .flatMap(stored -> authorization(context.observed(), stored));
    }
    // If the status was lost, an existing authorization is left in place. That is safe, because the
    // init container verifies it.
    boolean keeps =
        container.isAuthorized()
            ? own.isPresent() || !context.spec().requestsRefill()
            : mayWaitForCommand(context, pod);
    return keeps ? Optional.of(ObservedRefill.KEEP) : Optional.empty();
  }

  private static Optional<Refill> refillOf(PersistedOperatorState state, ObservedPod pod) {
    return state.disruption().refill().filter(refill -> refill.isFor(pod.uid()));
  }

  /**
   * Returns whether the init container may be waiting for a command. It can be waiting even if the
   * ConfigMap no longer announces a refill, because the kubelet updates the pod's copy with a
   * delay.
   */
  private static boolean mayWaitForCommand(ReconcileContext context, ObservedPod pod) {
    return context.observed().storedState().disruption().lastStable().isPresent()
        || context.observed().configMapEntry(pod.rack(), StartupFiles.REFILL_DUE).isPresent();
  }

  /**
   * Returns the command {@code refill KEY IGNORE_MIGRATIONS NAMESPACE,... HOST:PORT...}, which lets
   * the pod empty its storage. The result is empty until the other pods have formed one cluster
   * without this pod. That cluster may include pods that a scale-up has added. {@code KEY} is its
   * cluster key, and the addresses are those of its members.
   *
   * <p>Returns {@code keep} instead if a namespace to refill is no longer replicated, or if the
   * refill waits for migrations and a node is full.
   */
  private static Optional<String> authorization(ObservedCluster observed, Refill refill) {
    Optional<String> key =
        refill.peers().keySet().stream()
            .findFirst()
            .flatMap(peer -> observed.clusterKey(peer).known());
    List<AerospikeEndpoint> members =
        observed.startedServers().stream()
            .filter(server -> !server.pod().equals(refill.pod()))
            .filter(server -> key.filter(observed.clusterKey(server.pod())::is).isPresent())
            .toList();
    List<AerospikeNodeInfo> nodes =
        members.stream().flatMap(server -> observed.node(server.pod()).known().stream()).toList();
    List<String> namespaces =
        refill.plan().namespaces().stream()
            .filter(
                name ->
                    PlannedRefills.isReplicated(
                        nodes, name, ObservedNamespace::configuredReplicationFactor))
            .toList();
    if (!members.stream().map(AerospikeEndpoint::pod).toList().containsAll(refill.peers().keySet())
        || !nodes.stream().allMatch(node -> isMemberOf(node, members.size()))) {
      return Optional.empty();
    }
    boolean ignoresMigrations = !refill.plan().awaitsMigrations();
    // Migrations to a node that has filled up since the restart may never end.
    boolean stalls = !ignoresMigrations && nodes.stream().anyMatch(AerospikeNodeInfo::isFull);
    if (stalls || !namespaces.equals(refill.plan().namespaces())) {
      return Optional.of(ObservedRefill.KEEP);
    }
    return Optional.of(
        String.join(
                " ",
                ObservedRefill.REFILL,
                key.orElseThrow(),
                String.valueOf(ignoresMigrations),
                String.join(",", namespaces),
                members.stream()
                    .map(server -> server.host() + ":" + server.port())
                    .collect(Collectors.joining(" ")))
            + leftCluster(observed.storedState().disruption(), refill));
  }

  /**
   * Returns a second line with the key of the cluster that the pod has left. The pod empties only
   * files whose header names that cluster. A repair has no such line, because the user has asked
   * for it, and the header may be damaged.
   */
  private static String leftCluster(DisruptionState state, Refill refill) {
    boolean isRepair = state.journal().repairsByRefill(refill.previous());
    return isRepair ? "" : "\n" + state.lastStable().map(one -> one.clusterKey()).orElse("0");
  }

  /**
   * Returns whether the node reports this cluster size, its replication factors and its uptime. The
   * uptime is required because a restart of the node would otherwise go unnoticed.
   */
  private static boolean isMemberOf(AerospikeNodeInfo node, int size) {
    return node.membership().size().is(size)
        && node.host().uptime().known().isPresent()
        && node.namespaces().known().stream()
            .flatMap(all -> all.values().stream())
            .allMatch(one -> one.configuredReplicationFactor().known().isPresent())
        && node.namespaces().known().isPresent();
  }
}
