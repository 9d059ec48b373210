package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.HoldSupport;
import io.acko.domain.capacity.Layout;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.NodeCapacity;
import io.acko.domain.capacity.NodeMemory;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Makes the capacity forecasts for a disruption or for an edit of the spec.
 *
 * <p>A forecast predicts how full each Aerospike node will be, and one action can need several. A
 * restart, for example, needs one forecast for the time in which the other nodes store the pod's
 * records, and another for the pod's start with the new settings.
 */
public final class CapacityFacts {
  /**
   * Once the PDB refuses pod evictions for lack of room, the evictions are allowed again only if 2%
   * more data would fit. Otherwise small changes of the usage would toggle the PDB.
   */
  private static final double HYSTERESIS = 1.02;

  private final SafetyContext context;
  private final ClusterCapacity cluster;

  /**
   * Uses the given capacity, which may be a prediction for the time after earlier steps of a
   * change.
   */
  public CapacityFacts(SafetyContext context, ClusterCapacity cluster) {
    this.context = context;
    this.cluster =
        context.effect().endsStall()
            ? new ClusterCapacity(cluster.loads(), cluster.layout(), HoldSupport.MIGRATING)
            : cluster;
  }

  /**
   * Measures the present capacity of the members. The forecasts ignore record evictions in the
   * namespaces in which the user accepts data loss.
   */
  public static Reading<CapacityFacts> of(SafetyContext context) {
    DataLossOverride consent = context.dataLossOverride();
    return ClusterCapacity.of(context.observed(), context.members(), context.now())
        .map(
            measured ->
                new CapacityFacts(context, measured.acceptingEvictions(consent::coversEvictions)));
  }

  /**
   * Returns what makes a disruption fit, given the user's latest spec, which may not be in effect
   * yet.
   */
  public static String advice(SafetyContext context, Assessment assessment) {
    ClusterResource resource = context.observed().resource();
    ClusterSpec requested = resource.requestedSpec();
    return assessment.advice(
        context.observed().schedulingRoom(),
        Math.min(requested.size(), ClusterSpec.MAX_SIZE),
        node ->
            context
                .pod(node.pod())
                .filter(pod -> !PodFailures.hasRevision(pod, requested, resource.names()))
                .flatMap(pod -> requested.rack(pod.rack()))
                .map(rack -> node.asSpecified(requested, rack, resource.names()))
                .orElse(node),
        /* restartsFirst= */ context.effect().returns() != Effect.Returns.AS_SPECIFIED,
        name -> context.pod(name).stream().allMatch(pod -> requested.rack(pod.rack()).isPresent()));
  }

  public ClusterCapacity cluster() {
    return cluster;
  }

  /** Returns the forecasts for the effect of the context. */
  public List<Assessment> ofEffect() {
    List<String> pods = context.targets();
    return switch (context.effect().returns()) {
      case AS_SPECIFIED -> ofRestart(pods);
      case WITH_VOLUMES -> ofEviction(pods);
      case ON_RESUME ->
          List.of(
              cluster.starting(context.members(), node -> asSpecified(node).restarted(List.of())));
      case NEVER -> List.of(cluster.removing(pods));
    };
  }

  /** Returns the forecasts for the time that the pods are away, and for their start. */
  public List<Assessment> ofRestart(List<String> pods) {
    Set<String> emptied =
        new TreeSet<>(NonPersistentNamespaces.lostInPlannedRestart(context.observed().resource()));
    emptied.addAll(refilled(pods));
    return List.of(
        cluster.whileAway(pods),
        cluster.starting(
            pods, node -> withIdOf(context.spec(), asSpecified(node).restarted(emptied))));
  }

  /** Returns the namespaces that a restart of the pods is expected to refill. */
  public List<String> refilled(List<String> pods) {
    return pods.stream()
        .flatMap(pod -> RefillRequest.namespaces(context, pod))
        .filter(
            name ->
                cluster.allowsRefill(pods, name)
                    || context.dataLossOverride().covers(name, Loss.CRASH_DURING_REFILL))
        .toList();
  }

  private List<Assessment> ofEviction(List<String> pods) {
    // Only a refusal for lack of room has a subject, which names the namespaces.
    boolean refused =
        context
            .observed()
            .status()
            .problem(Reason.EVICTION_WOULD_LOSE_DATA)
            .filter(refusal -> !refusal.subjects().isEmpty())
            .isPresent();
    List<Assessment> measured = ofEviction(pods, cluster);
    if (!refused) {
      return measured;
    }
    // If the hysteresis decides nothing, the refusal keeps the figures with which it began.
    List<Assessment> grown = ofEviction(pods, cluster.grownBy(HYSTERESIS));
    return breachedLimits(grown).equals(breachedLimits(measured)) ? measured : grown;
  }

  private List<Assessment> ofEviction(List<String> pods, ClusterCapacity judged) {
    // The StatefulSets create an evicted pod from the last accepted spec.
    ClusterSpec accepted =
        context.observed().resource().isSpecAccepted()
            ? context.spec()
            : context.observed().withLastValidSpec().spec();
    Assessment withRecords =
        judged.starting(pods, node -> withIdOf(accepted, node.restarted(List.of())));
    // Return early if the pod fits even with all its records. Finding the namespaces that start
    // empty parses the spec, and every reconcile runs this method for each pod.
    if (withRecords.breaches().isEmpty()) {
      return List.of(judged.whileAway(pods), withRecords);
    }

    Set<String> emptied =
        NonPersistentNamespaces.namespaces(context.spec(), context.observed().names());
    return List.of(
        judged.whileAway(pods),
        judged.starting(pods, node -> withIdOf(accepted, node.restarted(emptied))));
  }

  private static List<List<List<Object>>> breachedLimits(List<Assessment> forecasts) {
    return forecasts.stream()
        .map(
            forecast ->
                forecast.breaches().stream()
                    .map(one -> List.<Object>of(one.namespace(), one.set(), one.limit()))
                    .toList())
        .toList();
  }

  /** Gives a starting node the ID that the spec assigns to its pod. */
  private NodeCapacity withIdOf(ClusterSpec spec, NodeCapacity starting) {
    return context
        .topology()
        .forPod(starting.pod())
        .flatMap(
            set ->
                spec.rack(set.id())
                    .map(
                        rack ->
                            AerospikeNodeId.assigned(
                                spec, rack, set.pods().indexOf(starting.pod()))))
        .map(starting::startingAs)
        .orElse(starting);
  }

  /**
   * Returns the forecast for the sizes and limits of each edited rack. The limits of an existing
   * rack are checked against its own pods. The limits of a new rack are checked against all
   * members, because it will get their records.
   */
  public List<Assessment> ofLimits() {
    Stream<Assessment> withCopy =
        ofLimits(forEdits()).stream().map(rack -> rack.notingAbsent(copiedMembers()));
    if (!MigrationHold.isActive(context)) {
      // The absent pods return with the new limits, and may be the only pods that get them.
      return copiedMembers().isEmpty()
          ? withCopy.toList()
          : Stream.concat(withCopy, ofLimits(cluster).stream()).toList();
    }
    // While migrations are held, the nodes do not copy the absent pod's records. A hold can fail,
    // however, so record eviction is still checked as if they did.
    return Stream.concat(
            ofLimits(cluster).stream(),
            withCopy.filter(rack -> !rack.breaches(Limit.Outcome.EVICTS).isEmpty()))
        .toList();
  }

  private List<Assessment> ofLimits(ClusterCapacity present) {
    ClusterCapacity replicated = present.with(present.layout().withReplicas(desiredFactors()));
    List<ObservedPod> all = context.observed().pods();
    List<Assessment> racks = new ArrayList<>();
    for (Rack rack : context.spec().racks()) {
      if (!isEdited(rack)) {
        continue;
      }
      List<String> own =
          all.stream().filter(pod -> pod.rack() == rack.id()).map(ObservedPod::name).toList();
      racks.add(
          replicated.withLimits(
              own.isEmpty() ? context.members() : own,
              node -> node.asSpecified(context.spec(), rack, context.observed().names())));
    }
    return racks;
  }

  /**
   * Returns the forecast for the replication factors of the spec. New factors take effect before
   * the rest of the spec. The replicas must therefore fit on the nodes that serve now, and also on
   * the nodes that remain after a scale-down. The change cannot stop halfway: once one node has a
   * new factor, the others must get it too, or migrations stall.
   */
  public Assessment ofReplicas() {
    Assessment present = forEdits().withReplicas(desiredFactors());
    if (!present.breaches().isEmpty()) {
      return present.notingAbsent(copiedMembers());
    }

    Layout layout = cluster.layout();
    List<String> surplus =
        layout.nodes().stream()
            .skip(Math.max(1, context.spec().size()))
            .map(NodeCapacity::pod)
            .toList();
    return cluster.with(layout.without(surplus)).withReplicas(desiredFactors());
  }

  /** Returns the forecast for the pods that the spec adds; empty if it adds none. */
  public Optional<Assessment> ofScaleUp() {
    List<String> added =
        context.observed().names().pods(context.spec()).stream()
            .filter(pod -> context.topology().forPod(pod).isEmpty())
            .toList();
    return added.isEmpty() ? Optional.empty() : Optional.of(cluster.adding(added));
  }

  /**
   * Returns the node as it would be after a start with the spec. A node of a removed rack keeps its
   * limits.
   */
  public NodeCapacity asSpecified(NodeCapacity node) {
    return context
        .pod(node.pod())
        .flatMap(pod -> context.spec().rack(pod.rack()))
        .map(rack -> node.asSpecified(context.spec(), rack, context.observed().names()))
        .orElse(node);
  }

  /**
   * Returns the capacity against which an edit of a limit or a replication factor is checked. It
   * assumes that the running nodes have copied the records of all absent nodes. Most edits wait
   * until the cluster is stable, but a revert or a repair is applied while nodes are absent.
   */
  private ClusterCapacity forEdits() {
    return cluster.whileAway(copiedMembers()).completed();
  }

  /**
   * Returns the members whose records the other nodes are assumed to copy, because they have left
   * or do not serve. Empty if that applies to all members.
   */
  private List<String> copiedMembers() {
    Set<String> left = context.operatorState().disruption().lostNodes().keySet();
    List<String> away =
        context.members().stream()
            .filter(pod -> left.contains(pod) || !context.isServing(pod))
            .toList();
    return away.size() == context.members().size() ? List.of() : away;
  }

  private Map<String, Integer> desiredFactors() {
    return DeferredFactors.inEffect(context).byNamespace();
  }

  /**
   * Returns whether the spec changes the rack's server configuration or memory limit. Only such
   * racks are checked. Otherwise a limit that the user raised directly on a server could block an
   * unrelated edit.
   */
  private boolean isEdited(Rack rack) {
    Optional<ClusterSpec> inEffect =
        context.observed().status().lastValidSpec().map(context.spec()::version);
    if (inEffect.isEmpty() || inEffect.get().rack(rack.id()).isEmpty()) {
      return true;
    }
    ClusterSpec before = inEffect.get();
    return !ServerConfig.of(before, before.rackOr(rack))
            .equals(ServerConfig.of(context.spec(), rack))
        || NodeMemory.limitIn(before) != NodeMemory.limitIn(context.spec());
  }
}
