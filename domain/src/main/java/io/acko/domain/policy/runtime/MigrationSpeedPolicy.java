package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.observation.ServiceStatistic;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.Reason;
import io.acko.domain.status.Refill;
import io.acko.domain.status.StableClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Speeds up migrations during a planned change, such as a rolling restart, which waits for them
 * after each pod (ADR 0096). Each pod returns to its normal speed by itself when the migrations end
 * or its disk write queue grows.
 */
public final class MigrationSpeedPolicy implements ReconcilePolicy {
  /**
   * The speed is raised only if a node has at least this many records in a namespace. Smaller
   * migrations end within seconds anyway.
   */
  private static final long MIN_RECORDS = 10_000;

  /**
   * For a disk-based namespace, the speed is raised automatically only if one copy of its data is
   * at most this large. The limit equals 256 KiB per partition.
   *
   * <p>Small partitions are safe, because the receiving node waits for one disk write per
   * partition. That wait keeps the data from arriving faster than the disk can write it. Larger
   * partitions fill the write queue within a second, before the pod can react (measured on 8.1.2).
   */
  private static final long MAX_PACED_COPY_BYTES = 1L << 30;

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<AerospikeNodeInfo> nodes = context.safety().nodes();
    if (nodes.stream().noneMatch(node -> node.migrations().arePending())
        || namespaces(nodes)
            .noneMatch(one -> one.objects().map(count -> count >= MIN_RECORDS).is(true))) {
      return new PolicyResult.InSync();
    }
    Optional<MigrationRequest> speed = allowedSpeed(context);
    if (speed.isEmpty()) {
      return PolicyResult.of(
          context.request(
              MigrationRequest.RESTORE,
              (_, node) ->
                  node.migrationRequest().filter(MigrationRequest::raisesSpeed).isPresent()));
    }
    if (!isAwaited(context) || !nodes.stream().allMatch(MigrationSpeedPolicy::keepsUp)) {
      return new PolicyResult.InSync();
    }
    return PolicyResult.of(
        context.request(
            speed.get(), (_, node) -> node.migrations().arePending() && hasDefaultSpeed(node)));
  }

  private static Optional<MigrationRequest> allowedSpeed(ReconcileContext context) {
    boolean wasOverloaded =
        context.observed().aerospike().service().faults().stream()
            .anyMatch(fault -> fault.reason() == Reason.DEVICE_OVERLOAD);
    if (wasOverloaded
        || ServerConfig.ofRacks(context.spec()).anyMatch(ServerConfig::setsMigrationSpeed)
        || context
            .dynamicConfigPlan()
            .filter(DynamicConfigPlan::changesMigrationSpeed)
            .isPresent()) {
      return Optional.empty();
    }
    return switch (context.spec().lifecycle().migrations().speed()) {
      case AUTO ->
          namespaces(context.safety().nodes()).anyMatch(MigrationSpeedPolicy::mayOverloadDisk)
              ? Optional.empty()
              : Optional.of(MigrationRequest.FASTER);
      case FAST -> Optional.of(MigrationRequest.FASTEST);
      case UNCHANGED -> Optional.empty();
    };
  }

  /**
   * Returns whether a planned change waits for the current migrations. Normally a change waits for
   * migrations only once all pods are back, because copies made while a pod is away are dropped
   * again. The exception is a pod that waits for those copies before it empties its storage.
   */
  private static boolean isAwaited(ReconcileContext context) {
    DisruptionState state = context.operatorState().disruption();
    List<String> members = context.safety().members();
    boolean awaitsRefill = state.refill().filter(Refill::awaitsMigrations).isPresent();
    boolean mayAwaitCopies = !SurplusRecords.allowed(context.observed()).isEmpty();
    return isPlanned(context, state)
        && (((awaitsRefill || mayAwaitCopies) && haveSize(context, members.size() - 1))
            || (!awaitsRefill && haveSize(context, members.size())));
  }

  private static boolean haveSize(ReconcileContext context, int size) {
    return context.safety().nodes().stream().allMatch(node -> node.membership().size().is(size));
  }

  /**
   * Returns whether a planned change caused the migrations. Migrations after a failure are not sped
   * up, because the servers may already be overloaded.
   */
  private static boolean isPlanned(ReconcileContext context, DisruptionState state) {
    if (!state.lostNodes().isEmpty()) {
      return state.lostNodes().keySet().stream().allMatch(state::hasLeftAsPlanned);
    }
    if (state.lastStable().isEmpty()) {
      return false;
    }
    StableClusterSnapshot stable = state.lastStable().get();
    return !stable.pods().keySet().equals(Set.copyOf(context.safety().members()))
        || !stable.replicas().equals(ReplicationFactors.of(context.spec()).byNamespace());
  }

  private static boolean mayOverloadDisk(ObservedNamespace namespace) {
    ObservedStorageUsage storage = namespace.storage();
    return storage.files() + storage.devices() > 0
        && !storage
            .usedBytes()
            .map(bytes -> bytes.doubleValue() / namespace.share() <= MAX_PACED_COPY_BYTES)
            .is(true);
  }

  /** Returns whether the node reports no writes that wait for its disks. */
  private static boolean keepsUp(AerospikeNodeInfo node) {
    return node.service().statistics().values().stream()
        .allMatch(statistics -> statistics.getOrDefault(ServiceStatistic.WRITE_QUEUE, 0L) == 0);
  }

  /**
   * Returns whether the node has the default migration settings. Settings that the user changed by
   * hand are left alone.
   */
  private static boolean hasDefaultSpeed(AerospikeNodeInfo node) {
    RunningConfig config = node.service().config();
    return config.has(RunningConfig.SERVICE, MigrationRequest.THREADS, "1")
        && config.has(RunningConfig.SERVICE, MigrationRequest.INCOMING, "4")
        && node.namespaces()
            .map(
                all ->
                    all.keySet().stream()
                        .allMatch(
                            name ->
                                config.has(
                                    RunningConfig.namespace(name), MigrationRequest.SLEEP, "1")))
            .is(true);
  }

  private static Stream<ObservedNamespace> namespaces(List<AerospikeNodeInfo> nodes) {
    return nodes.stream()
        .flatMap(node -> node.namespaces().known().stream())
        .flatMap(all -> all.values().stream());
  }
}
