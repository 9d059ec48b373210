package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ParameterChange;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.RestartReason;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The settings that the operator changes on running Aerospike nodes with {@code set-config}.
 *
 * <p>If dynamic updates are enabled and cover the whole edit, the pod needs no restart. Otherwise
 * the plan has only the settings that the restart depends on, such as a higher limit that gives the
 * other nodes room for the pod's records.
 *
 * @param changeHash a hash that identifies the change
 * @param targets the change for each pod with a ready server, by pod name
 */
public record DynamicConfigPlan(String changeHash, SortedMap<String, Target> targets) {

  /**
   * The change for one Aerospike node.
   *
   * @param settings the settings to change, in an order that the server accepts
   * @param avoidsRestart whether these settings are the only difference, so that the pod needs no
   *     restart
   * @param configHash the hash of the desired configuration
   */
  public record Target(
      ObservedPod pod, List<DynamicSetting> settings, boolean avoidsRestart, String configHash) {
    public Target {
      settings = List.copyOf(settings);
    }
  }

  public DynamicConfigPlan {
    targets = ImmutableSortedMap.copyOf(targets);
  }

  /** Returns the plan; empty if there is nothing to set. */
  public static Optional<DynamicConfigPlan> of(ObservedCluster observed) {
    PodRevisionComparison revisions = PodRevisionComparison.of(observed);
    if (revisions.outdated().isEmpty()) {
      return Optional.empty();
    }
    Optional<ClusterSpec> applied = observed.resource().appliedSpec();
    // A cluster that has never formed has no applied spec. Its pods are compared with the current
    // spec instead.
    if (applied.isEmpty() && observed.storedState().disruption().lastStable().isEmpty()) {
      return of(observed, observed.spec(), revisions);
    }
    return applied.flatMap(spec -> of(observed, spec, revisions));
  }

  private static Optional<DynamicConfigPlan> of(
      ObservedCluster observed, ClusterSpec applied, PodRevisionComparison revisions) {
    // Each pod gets at most one target. The result of target() has the highest priority, then
    // that of superseded(), and then that of higherLimits().
    SortedMap<String, Target> targets = new TreeMap<>();
    StringBuilder request = new StringBuilder();
    for (RackStatefulSet set : RackTopology.of(observed).statefulSets()) {
      if (set.rack().isPresent()) {
        Rack rack = set.rack().get();
        String from = ServerConfig.of(applied, applied.rackOr(rack)).hash(observed.names());
        String to = ServerConfig.of(observed.spec(), rack).hash(observed.names());
        if (!from.equals(to)) {
          request.append(set.id()).append(from).append(to);
        }
        superseded(observed, applied, set, rack)
            .forEach(target -> targets.put(target.pod().name(), target));
        List<ObservedPod> ready =
            observed.pods().stream()
                .filter(pod -> set.pods().contains(pod.name()))
                .filter(pod -> pod.isServerReady())
                .toList();
        SortedMap<String, ConfigUpdate> updates =
            ConfigUpdate.of(observed.resource(), observed.spec(), rack, ready);
        for (ObservedPod pod : ready) {
          if (!updates.containsKey(pod.name())
              && !from.equals(to)
              && !pod.runningHash().equals(to)) {
            higherLimits(observed, applied, rack, pod)
                .ifPresent(target -> targets.putIfAbsent(pod.name(), target));
          }
          Optional.ofNullable(updates.get(pod.name()))
              .flatMap(update -> target(observed, revisions, pod, update, to))
              .ifPresent(target -> targets.put(pod.name(), target));
        }
      }
    }
    return targets.isEmpty()
        ? Optional.empty()
        : Optional.of(new DynamicConfigPlan(JsonDigest.of(request.toString()), targets));
  }

  /** Returns whether the plan sets a parameter that a {@link MigrationRequest} changes too. */
  public boolean changesMigrationSpeed() {
    return targets.values().stream()
        .flatMap(target -> target.settings().stream())
        .anyMatch(setting -> MigrationRequest.PARAMETERS.contains(setting.name()));
  }

  /** Returns the outdated pods that get their whole change without a restart. */
  public static List<String> podsWithoutRestart(ObservedCluster observed) {
    Stream<String> targets =
        of(observed).stream()
            .flatMap(plan -> plan.targets().values().stream())
            .filter(Target::avoidsRestart)
            .map(target -> target.pod().name());
    return Stream.concat(targets, unreadyWithoutChange(observed)).toList();
  }

  /**
   * An edit without an effect is no reason to replace a pod. It becomes a target once it is ready.
   */
  private static Stream<String> unreadyWithoutChange(ObservedCluster observed) {
    return observed.pods().stream()
        .filter(pod -> !pod.isServerReady() && pod.nodeName().isPresent() && !pod.lacksAgentImage())
        .filter(
            pod ->
                observed
                    .spec()
                    .rack(pod.rack())
                    .filter(rack -> isUnchanged(observed, rack, pod))
                    .isPresent())
        .map(ObservedPod::name);
  }

  private static boolean isUnchanged(ObservedCluster observed, Rack rack, ObservedPod pod) {
    return ConfigUpdate.of(observed.resource(), observed.spec(), rack, List.of(pod))
            .values()
            .stream()
            .anyMatch(update -> update.change().changes().isEmpty())
        && RackTopology.of(observed)
            .forPod(pod.name())
            .filter(set -> DesiredRevision.of(set.object()).hasPodSpecOf(pod))
            .isPresent();
  }

  /**
   * Returns the migration settings to set on joining pods that run an intermediate configuration. A
   * joining pod serves requests, but is not ready yet.
   *
   * <p>If the user edits the spec again during a rollout, some pods run neither the applied nor the
   * desired configuration. Their configuration may have stopped migrations, and the next restart
   * waits for migrations. These pods therefore get the desired migration settings at once.
   */
  private static List<Target> superseded(
      ObservedCluster observed, ClusterSpec applied, RackStatefulSet set, Rack rack) {
    List<ObservedPod> joining =
        observed.pods().stream()
            .filter(pod -> pod.isJoining() && set.pods().contains(pod.name()))
            .toList();
    if (joining.isEmpty()) {
      return List.of();
    }
    ServerConfig desired = ServerConfig.of(observed.spec(), rack);
    String before = ServerConfig.of(applied, applied.rackOr(rack)).hash(observed.names());
    List<DynamicSetting> limits =
        Stream.of(
                limit(desired, "migrate-threads", 1), limit(desired, "migrate-max-num-incoming", 4))
            .flatMap(Optional::stream)
            .toList();
    return joining.stream()
        .filter(
            pod ->
                !limits.isEmpty()
                    && !List.of(before, desired.hash(observed.names())).contains(pod.runningHash()))
        .map(
            pod ->
                new Target(pod, limits, /* avoidsRestart= */ false, desired.hash(observed.names())))
        .toList();
  }

  /**
   * Returns the higher capacity limits to set on a pod whose configuration is unknown.
   *
   * <p>If a pod restarted between two edits, the status does not record its configuration. The
   * desired limits are therefore compared with the limits that its server reports.
   *
   * <p>When a setting disappears from the plan of an unfinished change, the operator restores its
   * old value. To prevent that, the result also includes each edited limit that already has the
   * desired value.
   */
  private static Optional<Target> higherLimits(
      ObservedCluster observed, ClusterSpec applied, Rack rack, ObservedPod pod) {
    if (!(observed.node(pod.name()) instanceof Reading.Known(var node))) {
      return Optional.empty();
    }
    ServerConfig desired = ServerConfig.of(observed.spec(), rack);
    ConfigChangeSet edit =
        ServerConfig.of(applied, applied.rackOr(rack))
            .changeTo(desired, observed.names(), observed.spec());
    List<DynamicSetting> limits =
        edit.commands().stream()
            .flatMap(command -> DynamicSetting.of(command).stream())
            .filter(setting -> isLimitAndNotLower(setting, node.service().config()))
            .toList();
    return limits.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Target(pod, limits, /* avoidsRestart= */ false, desired.hash(observed.names())));
  }

  private static boolean isLimitAndNotLower(DynamicSetting setting, RunningConfig config) {
    if (!(setting.context() instanceof GetConfigContext.Namespace(String name))) {
      return false;
    }
    Optional<String> running =
        Optional.ofNullable(config.sections().get(RunningConfig.namespace(name)))
            .flatMap(fields -> setting.in(fields).known());
    return running.isPresent()
        && addedRoom(setting.name(), running, Optional.of(setting.value()))
            .filter(sign -> sign >= 0)
            .isPresent();
  }

  /** Returns a setting of the {@code service} section; empty unless its value is positive. */
  private static Optional<DynamicSetting> limit(
      ServerConfig config, String name, int serverDefault) {
    int value =
        number(
            config
                .document()
                .flatMap(one -> ServerConfig.parameter(one.map("service"), name))
                .flatMap(JsonValue::asText),
            serverDefault);
    return DynamicSetting.of(SetConfigCommand.of(new GetConfigContext.Service(), name, value))
        .filter(_ -> value > 0);
  }

  private static Optional<Target> target(
      ObservedCluster observed,
      PodRevisionComparison revisions,
      ObservedPod pod,
      ConfigUpdate update,
      String hash) {
    boolean whole =
        update.avoidsRestart()
            && pod.containers().containerRunId().isPresent()
            && revisions.outdated().get(pod.name()) == RestartReason.CONFIG_CHANGED;
    return settings(observed, update, whole)
        .map(settings -> new Target(pod, settings, whole, hash));
  }

  /**
   * Returns the settings to change on a running node; empty if the node is not changed.
   *
   * @param whole whether the node gets the whole change. If false, the pod restarts anyway, and
   *     gets only the settings that its restart depends on
   */
  public static Optional<List<DynamicSetting>> settings(
      ObservedCluster observed, ConfigUpdate update, boolean whole) {
    List<ParameterChange> changes =
        update.change().changes().stream()
            // ReplicationFactorPolicy decides when a factor is set.
            .filter(one -> !ReplicationFactors.isFactor(one))
            // MinClusterSizePolicy sets min-cluster-size, also on nodes that have no cluster.
            .filter(one -> !one.path().endsWith(ServerConfig.MIN_CLUSTER_SIZE))
            .filter(
                one ->
                    whole
                        || one.requiresAllNodes()
                        || raisesLimit(one)
                        || (speedsUpMigrations(one) && isMigrating(observed)))
            .toList();
    return DynamicSetting.allOf(update.change().commandsOf(changes))
        .filter(settings -> whole || !settings.isEmpty());
  }

  private static boolean isMigrating(ObservedCluster observed) {
    return observed.servers().stream()
        .flatMap(server -> observed.node(server.pod()).known().stream())
        .anyMatch(node -> node.migrations().arePending());
  }

  /**
   * Returns whether the change speeds up migrations. It is then set before the restart, because the
   * restart waits for those migrations.
   */
  private static boolean speedsUpMigrations(ParameterChange change) {
    return switch (change.path().substring(change.path().lastIndexOf(' ') + 1)) {
      case "migrate-threads" -> number(change.after(), 1) > number(change.before(), 1);
      case "migrate-max-num-incoming" -> number(change.after(), 4) > number(change.before(), 4);
      case "migrate-sleep" -> number(change.after(), 1) < number(change.before(), 1);
      default -> false;
    };
  }

  /**
   * Returns whether the change raises a capacity limit. It is then set before the restart, because
   * the restart may be waiting for that room.
   */
  private static boolean raisesLimit(ParameterChange change) {
    return addedRoom(
            change.path().substring(change.path().lastIndexOf(' ') + 1),
            change.before(),
            change.after())
        .filter(sign -> sign > 0)
        .isPresent();
  }

  /**
   * Returns a positive number if the new value adds room, a negative number if it removes room, and
   * otherwise 0. The result is empty if the parameter is not a limit.
   */
  private static Optional<Integer> addedRoom(
      String name, Optional<String> before, Optional<String> after) {
    long leastFree = CapacitySetting.AVAILABLE_LIMIT.defaultValue();
    return switch (name) {
      case "stop-writes-used-pct" ->
          compareLimits(before, after, CapacitySetting.USED_LIMIT.defaultValue());
      case "stop-writes-sys-memory-pct" ->
          compareLimits(before, after, CapacitySetting.SYSTEM_MEMORY_LIMIT.defaultValue());
      case "evict-used-pct",
          "evict-indexes-memory-pct",
          "indexes-memory-budget",
          "stop-writes-count",
          "stop-writes-size" ->
          compareLimits(before, after, /* serverDefault= */ 0);
      case "stop-writes-avail-pct" ->
          Optional.of(Long.compare(amount(before, leastFree), amount(after, leastFree)));
      default -> Optional.empty();
    };
  }

  private static Optional<Integer> compareLimits(
      Optional<String> before, Optional<String> after, long serverDefault) {
    LongUnaryOperator unlimitedIfZero = limit -> limit == 0 ? Long.MAX_VALUE : limit;
    return Optional.of(
        Long.compare(
            unlimitedIfZero.applyAsLong(amount(after, serverDefault)),
            unlimitedIfZero.applyAsLong(amount(before, serverDefault))));
  }

  private static long amount(Optional<String> value, long serverDefault) {
    return value.flatMap(ConfNumberParser::size).map(BigInteger::longValue).orElse(serverDefault);
  }

  private static int number(Optional<String> value, int serverDefault) {
    return value.map(JsonValue::of).flatMap(JsonValue::asInteger).orElse(serverDefault);
  }
}
