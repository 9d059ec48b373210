package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ParameterChange;
import io.acko.domain.aerospike.diff.SetConfigCommand;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.RestartReason;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings to change on running nodes, either instead of a restart or before one.
 *
 * @param changeHash a hash that identifies the change
 * @param targets by pod name; only pods with a ready server
 */
public record DynamicConfigPlan(String changeHash, SortedMap<String, Target> targets) {

  /**
   * The change for one Aerospike node.
   *
   * @param settings in an order that the server accepts
   * @param avoidsRestart whether these settings are the only difference, so that the pod needs no
   *     restart
   * @param unanimous whether a setting must be equal on all nodes for them to form a cluster
   * @param configHash the hash of the desired configuration
   */
  public record Target(
      ObservedPod pod,
      List<DynamicSetting> settings,
      boolean avoidsRestart,
      boolean unanimous,
      String configHash) {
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
    return observed.resource().appliedSpec().flatMap(applied -> of(observed, applied, revisions));
  }

  private static Optional<DynamicConfigPlan> of(
      ObservedCluster observed, ClusterSpec applied, PodRevisionComparison revisions) {
    SortedMap<String, Target> targets = new TreeMap<>();
    StringBuilder request = new StringBuilder();
    for (RackStatefulSet set : RackTopology.of(observed).statefulSets()) {
      set.rack()
          .flatMap(rack -> step(observed, applied, rack))
          .ifPresent(
              step -> {
                request.append(set.id()).append(step.from()).append(step.to());
                targets.putAll(step.targets(observed, revisions, set));
              });
      set.rack().stream()
          .flatMap(rack -> superseded(observed, applied, set, rack).stream())
          .forEach(target -> targets.putIfAbsent(target.pod().name(), target));
    }
    return targets.isEmpty()
        ? Optional.empty()
        : Optional.of(new DynamicConfigPlan(JsonDigest.of(request.toString()), targets));
  }

  /**
   * Returns the joining pods that run a configuration which was replaced before it was fully
   * applied. It may have stopped the migrations that their restart waits for, so they get the
   * desired limits.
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
    ServerConfig desired = ServerConfig.of(observed.resource().spec(), rack);
    String before = ServerConfig.of(applied, applied.rack(rack.id()).orElse(rack)).hash();
    List<DynamicSetting> limits =
        Stream.of(
                limit(desired, "migrate-threads", 1), limit(desired, "migrate-max-num-incoming", 4))
            .flatMap(Optional::stream)
            .toList();
    return joining.stream()
        .filter(
            pod ->
                !limits.isEmpty() && !List.of(before, desired.hash()).contains(pod.runningHash()))
        .map(pod -> new Target(pod, limits, false, false, desired.hash()))
        .toList();
  }

  private static Optional<DynamicSetting> limit(
      ServerConfig config, String name, int serverDefault) {
    int value =
        Step.number(config.document().flatMap(one -> one.text("service", name)), serverDefault);
    return DynamicSetting.of(
            new SetConfigCommand("set-config:context=service;" + name + "=" + value))
        .filter(_ -> value > 0);
  }

  private static Optional<Step> step(ObservedCluster observed, ClusterSpec applied, Rack rack) {
    ClusterSpec spec = observed.resource().spec();
    Optional<ServerConfig> before =
        applied.rack(rack.id()).map(other -> ServerConfig.of(applied, other));
    ServerConfig after = ServerConfig.of(spec, rack);
    return before
        .filter(config -> !config.hash().equals(after.hash()))
        .map(
            config ->
                new Step(
                    config.hash(),
                    after.hash(),
                    config.changeTo(after, observed.resource().names(), spec)));
  }

  /** The change from the applied to the desired configuration of a rack. */
  private record Step(String from, String to, ConfigChangeSet change) {

    SortedMap<String, Target> targets(
        ObservedCluster observed, PodRevisionComparison revisions, RackStatefulSet set) {
      boolean migrating =
          observed.servers().stream()
              .flatMap(server -> observed.node(server.pod()).known().stream())
              .anyMatch(
                  node -> node.migrations().partitionsRemaining().map(left -> left > 0).is(true));
      boolean allowed = observed.resource().spec().enableDynamicConfigUpdate();
      Optional<List<DynamicSetting>> all = settings(change.commandsOf(change.changes()));
      Optional<List<DynamicSetting>> shared =
          settings(
              change.commandsOf(
                  change.changes().stream()
                      .filter(
                          one -> one.requiresAllNodes() || (migrating && speedsUpMigrations(one)))
                      .toList()));
      boolean live = allowed && change.impact() == ChangeImpact.DYNAMIC && all.isPresent();
      SortedMap<String, Target> targets = new TreeMap<>();
      for (ObservedPod pod : pods(observed, set)) {
        boolean whole =
            live
                && pod.containers().containerRunId().isPresent()
                && Optional.ofNullable(revisions.outdated().get(pod.name()))
                    .equals(Optional.of(RestartReason.CONFIG_CHANGED));
        Optional<List<DynamicSetting>> settings = whole ? all : shared;
        settings
            .filter(some -> !some.isEmpty())
            .ifPresent(
                some ->
                    targets.put(
                        pod.name(), new Target(pod, some, whole, change.requiresAllNodes(), to)));
      }
      return targets;
    }

    /** A restart waits for migrations, so it cannot apply the change that lets them finish. */
    private static boolean speedsUpMigrations(ParameterChange change) {
      return switch (change.path().substring(change.path().lastIndexOf(' ') + 1)) {
        case "migrate-threads" -> number(change.after(), 1) > number(change.before(), 1);
        case "migrate-max-num-incoming" -> number(change.after(), 4) > number(change.before(), 4);
        case "migrate-sleep" -> number(change.after(), 1) < number(change.before(), 1);
        default -> false;
      };
    }

    private static int number(Optional<String> value, int serverDefault) {
      return value.map(JsonValue::of).flatMap(JsonValue::asInteger).orElse(serverDefault);
    }

    /**
     * Returns the ready pods that run the previous configuration, or were created during the
     * change.
     */
    private Collection<ObservedPod> pods(ObservedCluster observed, RackStatefulSet set) {
      List<String> started = List.of(from, ConfigHash.of(from, to), ConfigHash.of(to, from));
      return observed.pods().stream()
          .filter(pod -> set.pods().contains(pod.name()))
          .filter(ObservedPod::isServerReady)
          .filter(pod -> started.contains(pod.revision().configHash()) && !pod.hasLostSettings())
          .toList();
    }

    /** Returns all settings, or none if any of them cannot be read back. */
    private static Optional<List<DynamicSetting>> settings(List<SetConfigCommand> commands) {
      List<DynamicSetting> settings =
          commands.stream().flatMap(command -> DynamicSetting.of(command).stream()).toList();
      return settings.size() == commands.size() ? Optional.of(settings) : Optional.empty();
    }
  }
}
