package io.acko.application.plan;

import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.OperationState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Holds the pods that are there against the templates a pass would apply. */
public final class PodImpactAnalyzer {
  private final ObservedCluster seen;
  private final ClusterSpec wanted;
  private final ObjectNames names;
  private final RenderedManifests before;
  private final RenderedManifests after;
  private final List<ConfigChangeImpact> configuration;
  private final Optional<OperationState> operation;

  /**
   * @param seen the cluster with its stored spec
   * @param before what the stored spec would be made into by this version of the operator, so that
   *     a pod of another version's making does not count as another wish
   * @param after what the wanted spec would be made into
   * @param operation the operation on demand that the wanted spec has
   */
  public PodImpactAnalyzer(
      ObservedCluster seen,
      ClusterSpec wanted,
      RenderedManifests before,
      RenderedManifests after,
      List<ConfigChangeImpact> configuration,
      Optional<OperationState> operation) {
    this.seen = seen;
    this.wanted = wanted;
    this.names = seen.resource().names();
    this.before = before;
    this.after = after;
    this.configuration = configuration;
    this.operation = operation;
  }

  /** Every pod that is there or is wanted, the wanted ones first. */
  public List<PodImpact> all() {
    return wanted.lifecycle().isHibernated()
        ? seen.pods().stream().map(PodImpactAnalyzer::asleep).toList()
        : awake();
  }

  private static PodImpact asleep(ObservedPod pod) {
    return new PodImpact(
        pod.name(), pod.rack(), PodImpact.Action.SLEEPS, List.of("the cluster is to hibernate"));
  }

  private List<PodImpact> awake() {
    Map<String, ObservedPod> there = new LinkedHashMap<>();
    seen.pods().forEach(pod -> there.put(pod.name(), pod));
    List<PodImpact> all = new ArrayList<>();
    for (int i = 0; i < wanted.racks().size(); i++) {
      Rack rack = wanted.racks().get(i);
      for (int ordinal = 0; ordinal < wanted.rackSizes().get(i); ordinal++) {
        String name = names.pod(rack.id(), ordinal);
        ObservedPod pod = there.remove(name);
        all.add(
            pod == null
                ? new PodImpact(name, rack.id(), PodImpact.Action.MADE, List.of())
                : of(pod, rack));
      }
    }
    there.values().forEach(pod -> all.add(removed(pod)));
    return all;
  }

  private PodImpact removed(ObservedPod pod) {
    boolean listed = wanted.racks().stream().anyMatch(rack -> rack.id() == pod.rack());
    return new PodImpact(
        pod.name(),
        pod.rack(),
        PodImpact.Action.REMOVED,
        List.of(listed ? "the cluster becomes smaller" : "its rack is no longer listed"));
  }

  private PodImpact of(ObservedPod pod, Rack rack) {
    List<String> why =
        new ArrayList<>(template(pod, names.statefulSet(rack.id())).stream().toList());
    operation
        .filter(run -> run.isDue(pod.name(), pod.uid()))
        .ifPresent(run -> why.add("operation " + run.id() + " asks for it"));
    boolean restart = !why.isEmpty();
    Optional<ConfigChangeImpact> config =
        configuration.stream().filter(one -> one.pods().contains(pod.name())).findFirst();
    config.ifPresent(one -> why.add(reason(one)));
    PodImpact.Action fate =
        restart ? PodImpact.Action.RESTART : config.map(this::fate).orElse(PodImpact.Action.STAYS);
    return new PodImpact(pod.name(), rack.id(), fate, why);
  }

  /** Why another pod is wanted in its place; nothing if none is. */
  private Optional<String> template(ObservedPod pod, ObjectRef set) {
    if (!pod.revision().image().isEmpty() && !pod.revision().image().equals(wanted.image())) {
      return Optional.of("image " + pod.revision().image() + " → " + wanted.image());
    }
    if (!before.podSpecHash(set).equals(after.podSpecHash(set))) {
      return Optional.of("its pod template becomes another");
    }
    return seen.object(set)
        .flatMap(object -> RenderedManifests.podSpecHash(object.body()))
        .filter(hash -> !hash.equals(pod.revision().podSpecHash()))
        .map(_ -> "it was made from an older template than its StatefulSet has");
  }

  private PodImpact.Action fate(ConfigChangeImpact outlook) {
    boolean live =
        outlook.change().map(ConfigChangeSet::kind).filter(this::needsNoRestart).isPresent();
    return live ? PodImpact.Action.LIVE : PodImpact.Action.RESTART;
  }

  private boolean needsNoRestart(ChangeImpact kind) {
    return switch (kind) {
      case NONE -> true;
      case DYNAMIC -> isDynamic(wanted);
      case RESTART, NEW_VOLUME_OR_WIPE, FORBIDDEN -> false;
    };
  }

  private String reason(ConfigChangeImpact outlook) {
    Optional<ChangeImpact> kind = outlook.change().map(ConfigChangeSet::kind);
    if (kind.isEmpty()) {
      return "runs a configuration that is not known here";
    }
    return switch (kind.get()) {
      case NONE -> "its configuration is written otherwise and means the same";
      case DYNAMIC ->
          isDynamic(wanted)
              ? "its server takes the new configuration while it runs"
              : "its configuration could change live, but spec.enableDynamicConfigUpdate is not true";
      case RESTART -> "its server reads the new configuration at start only";
      case NEW_VOLUME_OR_WIPE -> "its server starts without data it had";
      case FORBIDDEN -> "its configuration cannot change server by server";
    };
  }

  /** Whether the user lets running servers be changed. */
  static boolean isDynamic(ClusterSpec spec) {
    return spec.enableDynamicConfigUpdate();
  }
}
