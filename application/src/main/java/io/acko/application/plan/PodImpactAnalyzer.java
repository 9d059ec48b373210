package io.acko.application.plan;

import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.disruption.facts.NewPods;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.resize.InPlaceChange;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.OperationState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the effect of a change on each pod by comparing the current and desired manifests.
 *
 * @param observed the cluster with its stored spec
 * @param before the stored spec as this operator version renders it, so that an operator upgrade
 *     does not count as a spec change
 * @param after the rendered desired spec
 * @param operation the on-demand operation in the desired spec
 * @param inPlace the pods for which at most CPU and memory change, by name
 */
public record PodImpactAnalyzer(
    ObservedCluster observed,
    ClusterSpec desired,
    RenderedManifests before,
    RenderedManifests after,
    List<ConfigChangeImpact> configuration,
    Optional<OperationState> operation,
    Map<String, InPlaceChange> inPlace) {

  /**
   * Returns the impact on every desired pod, followed by the pods that are removed. A pod that
   * changes before it stops for hibernation is listed twice.
   */
  public List<PodImpact> all() {
    if (!desired.lifecycle().isHibernated()) {
      return whenRunning();
    }
    if (observed.pods().isEmpty()) {
      return List.of();
    }
    List<PodImpact> rollout = whenRunning();
    return Stream.concat(
            rollout.stream().filter(pod -> pod.action() != PodImpact.Action.UNCHANGED),
            rollout.stream()
                .filter(pod -> pod.action() != PodImpact.Action.REMOVE)
                .map(PodImpactAnalyzer::hibernated))
        .toList();
  }

  private static PodImpact hibernated(PodImpact pod) {
    return new PodImpact(pod.pod(), PodImpact.Action.HIBERNATE, List.of("the cluster hibernates"));
  }

  private List<PodImpact> whenRunning() {
    Map<String, ObservedPod> existing = new LinkedHashMap<>();
    observed.pods().forEach(pod -> existing.put(pod.name(), pod));
    List<String> steps = scaleUpSteps().stream().toList();
    List<PodImpact> all = new ArrayList<>();
    for (int i = 0; i < desired.racks().size(); i++) {
      Rack rack = desired.racks().get(i);
      for (int ordinal = 0; ordinal < desired.rackSizes().get(i); ordinal++) {
        String name = observed.names().pod(rack.id(), ordinal);
        ObservedPod pod = existing.remove(name);
        all.add(pod == null ? new PodImpact(name, PodImpact.Action.CREATE, steps) : of(pod, rack));
      }
    }
    existing.values().forEach(pod -> all.add(removed(pod)));
    return all;
  }

  /** Describes a scale-up of a running cluster, if it needs more than one step. */
  private Optional<String> scaleUpSteps() {
    List<String> present = RackTopology.of(observed).pods();
    long added =
        observed.names().pods(desired).stream().filter(pod -> !present.contains(pod)).count();
    int size =
        NewPods.stepSize(
            Stream.of(observed.spec(), desired)
                .flatMap(spec -> ReplicationFactors.of(spec).byNamespace().values().stream())
                .min(Integer::compare)
                .orElse(1));
    return observed.pods().isEmpty() || added <= size
        ? Optional.empty()
        : Optional.of(
            "if the cluster has records, %d at a time, each step after the migrations of the previous one"
                .formatted(size));
  }

  private PodImpact removed(ObservedPod pod) {
    boolean listed = desired.racks().stream().anyMatch(rack -> rack.id() == pod.rack());
    List<String> why = new ArrayList<>();
    why.add(listed ? "the cluster scales down" : "its rack was removed from the spec");
    ClusterPvcs.of(observed).all().stream()
        .filter(pvc -> pvc.pod().equals(pod.name()))
        .forEach(pvc -> why.add(fate(pvc)));
    return new PodImpact(pod.name(), PodImpact.Action.REMOVE, why);
  }

  private String fate(Pvc pvc) {
    String name = pvc.object().ref().name();
    return pvc.isCascadeDeleted(desired)
        ? "PVC %s is deleted, because cascadeDelete is true".formatted(name)
        : "PVC %s is kept, and its records become stale. Delete it before this pod is added again"
            .formatted(name);
  }

  private PodImpact of(ObservedPod pod, Rack rack) {
    Optional<InPlaceChange> resize = Optional.ofNullable(inPlace.get(pod.name()));
    List<String> why = new ArrayList<>();
    resize
        .map(one -> one.obstacle().map("its resources change, and "::concat))
        .orElseGet(() -> template(pod, observed.names().statefulSet(rack.id())))
        .ifPresent(why::add);
    operation
        .filter(run -> run.isPending(pod.name(), pod.uid()))
        .ifPresent(run -> why.add("operation " + run.id() + " requests a restart"));
    boolean restart = !why.isEmpty();
    Optional<ConfigChangeImpact> config =
        configuration.stream().filter(one -> one.pods().contains(pod.name())).findFirst();
    config.ifPresent(one -> why.add(reason(one)));
    Optional<String> amounts =
        resize
            .filter(one -> one.avoidsRestart() && !one.sizes().isEmpty())
            .map(InPlaceChange::describe);
    PodImpact.Action action =
        restart
            ? PodImpact.Action.RESTART
            : config
                .map(PodImpactAnalyzer::action)
                .orElse(
                    amounts.isPresent()
                        ? PodImpact.Action.RECONFIGURE
                        : PodImpact.Action.UNCHANGED);
    String condition =
        action == PodImpact.Action.RESTART ? "" : " while it runs, if its machine has room";
    amounts.ifPresent(text -> why.add("it gets " + text + condition));
    if (action == PodImpact.Action.RESTART
        && RefillRequest.isRequestedFor(desired, operation, pod)
        && !NamespaceStorage.refilled(desired, rack, observed.names()).isEmpty()) {
      why.add(
          DeletedRecords.withoutSpareNode(desired, observed.names()).findAny().isEmpty()
              ? "it returns empty and is refilled from the other replicas"
              : "it is refilled only if data loss is allowed, and otherwise keeps its storage");
    }
    return new PodImpact(pod.name(), action, why);
  }

  /** Returns why the pod's template is outdated, or empty if it is up to date. */
  private Optional<String> template(ObservedPod pod, ObjectRef set) {
    Optional<DesiredRevision> revision = observed.object(set).map(DesiredRevision::of);
    String image =
        revision
            .map(one -> one.requestedImage(observed.resource(), pod))
            .orElse(pod.revision().image());
    if (!image.isEmpty() && !image.equals(desired.image())) {
      return Optional.of("image " + image + " → " + desired.image());
    }
    if (!before.podSpecHash(set).equals(after.podSpecHash(set))) {
      return Optional.of("its pod template changes");
    }
    return revision
        .filter(one -> !one.podSpecHash().isEmpty() && !one.hasPodSpecOf(pod))
        .map(_ -> "its pod template is older than that of its StatefulSet");
  }

  private static PodImpact.Action action(ConfigChangeImpact impact) {
    return impact.avoidsRestart() ? PodImpact.Action.RECONFIGURE : PodImpact.Action.RESTART;
  }

  private String reason(ConfigChangeImpact impact) {
    Optional<ChangeImpact> kind = impact.change().map(ConfigChangeSet::impact);
    if (kind.isEmpty()) {
      return "its current configuration is unknown";
    }
    return switch (kind.get()) {
      case NONE, DYNAMIC -> dynamicReason(impact);
      case RESTART -> "its configuration change requires a restart";
      case NEW_VOLUME_OR_WIPE -> "its configuration change discards stored data";
      case FORBIDDEN -> "its configuration change is not possible with a rolling restart";
    };
  }

  private String dynamicReason(ConfigChangeImpact impact) {
    if (impact.avoidsRestart()) {
      return "its configuration is applied dynamically";
    }
    if (impact.change().filter(ConfigUpdate::isDynamic).isEmpty()) {
      return "a changed parameter cannot be read back from a running node";
    }
    return "its configuration could be applied dynamically, but "
        + (desired.updatesDynamically(observed.names().defaults())
            ? "the previous change has not completed"
            : "spec.enableDynamicConfigUpdate is not true");
  }
}
