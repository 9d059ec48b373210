package io.acko.domain.policy.preflight;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LocalPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodSeparation;
import io.acko.domain.state.topology.RackStatefulSet;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts whether the scheduler would find a Kubernetes node for the successor of a pod, which is
 * the pod that the StatefulSet creates in its place.
 *
 * <p>The successor can stay on the pod's node or move. A different node must meet all scheduling
 * constraints. The pod's own node must meet only the constraints that change, because the scheduler
 * has already accepted the others.
 *
 * <p>The node itself may have changed since the pod was scheduled. Just before the pod is stopped,
 * the node's labels, taints, free resources and readiness are therefore checked too, as is the
 * topology spread.
 *
 * @param preflights the preflights of the change, whose pods show what the real scheduler does
 * @param stopsNow true just before the pod is stopped; false if a spec change is checked before it
 *     is applied
 * @param assumed the changes that happen before the scheduler looks at the pod
 */
record PodPlacement(
    ObservedCluster observed,
    SchedulingFacts facts,
    List<Preflight> preflights,
    SchedulingCheck.Change change,
    String pod,
    boolean stopsNow,
    Assumed assumed) {
  private static final BigDecimal MEBIBYTE = BigDecimal.valueOf(1 << 20);
  private static final String IS_READY = "is ready and not cordoned";

  /**
   * A condition on a Node object.
   *
   * @param text the condition as it appears in a message, after the words "no Kubernetes node"
   * @param appliesToOwnNode whether the node on which the pod runs must meet it too
   */
  private record Constraint(String text, boolean appliesToOwnNode, Predicate<JsonObject> allows) {}

  /**
   * What differs from the observation when the pod is scheduled.
   *
   * @param stopped the pod that has left its Kubernetes node
   * @param scheduled the Pending pods that have got a Kubernetes node
   */
  record Assumed(String stopped, List<Scheduled> scheduled) {}

  /** A Pending pod, and the Kubernetes node that it is assumed to get. */
  record Scheduled(SchedulingCheck.Change pod, JsonObject node) {}

  /** Assumes only that the running pod of this name has left. */
  PodPlacement(
      ObservedCluster observed,
      SchedulingFacts facts,
      List<Preflight> preflights,
      SchedulingCheck.Change change,
      String pod,
      boolean stopsNow) {
    this(observed, facts, preflights, change, pod, stopsNow, new Assumed(pod, List.of()));
  }

  /**
   * Returns the placement of the pod that the StatefulSet would create now, in place of the running
   * one.
   */
  static PodPlacement ofSuccessor(
      ObservedCluster observed, SchedulingFacts facts, RackStatefulSet set, String pod) {
    SchedulingConstraints template = SuccessorCheck.template(set);
    SchedulingConstraints running =
        facts
            .pod(observed.resource().key().namespace(), pod)
            .map(found -> SchedulingConstraints.read(found.map("spec")))
            .orElse(template);
    SchedulingConstraints specified =
        observed
            .spec()
            .rack(set.id())
            .flatMap(
                rack ->
                    SchedulingConstraints.applied(
                        observed.resource(), set.id(), DefaultSecurityContext.of(observed, rack)))
            .orElse(template);
    // If mutating admission added tolerations to the running pod, it will add them to the successor
    // too.
    List<JsonObject> added =
        running.tolerations().stream()
            .filter(one -> !specified.tolerations().contains(one))
            .toList();
    SchedulingConstraints successor = template.withMoreTolerations(added);
    if (keepsResources(observed, set, pod, specified)) {
      successor = successor.withResourcesOf(running);
    }
    SchedulingCheck.Change change = new SchedulingCheck.Change(set, running, successor);
    return new PodPlacement(observed, facts, List.of(), change, pod, /* stopsNow= */ true);
  }

  /**
   * Returns whether the pod is known to have been created with the same requests and limits that
   * the StatefulSet's pod template has now.
   */
  private static boolean keepsResources(
      ObservedCluster observed, RackStatefulSet set, String name, SchedulingConstraints applied) {
    Optional<ObservedPod> pod = observed.pod(name);
    if (pod.filter(DesiredRevision.of(set.object())::hasPodSpecOf).isPresent()) {
      return true;
    }
    SchedulingConstraints template = SuccessorCheck.template(set);
    Optional<DesiredRevision> appliedRevision =
        observed
            .resource()
            .status()
            .appliedSpec()
            .map(observed.resource()::withSpec)
            .flatMap(
                resource ->
                    resource
                        .spec()
                        .rack(set.id())
                        .map(rack -> DesiredRevision.of(resource, rack, set.object())));
    return template.withResourcesOf(applied).equals(template)
        && appliedRevision.flatMap(revision -> pod.filter(revision::hasPodSpecOf)).isPresent();
  }

  /**
   * Extends the query with the objects that are needed to predict where these pods can run under
   * the {@code desired} constraints.
   */
  static UnwatchedResourceQuery addTo(
      UnwatchedResourceQuery query,
      ObservedCluster observed,
      List<String> pods,
      List<SchedulingConstraints> desired) {
    TreeSet<String> volumes = new TreeSet<>(query.volumes());
    pods.forEach(pod -> volumes.addAll(observed.volumesOf(pod).values()));
    SchedulingQuery scheduling =
        new SchedulingQuery(
            desired.stream()
                .flatMap(one -> Stream.of(one.nodeSelectorAsAffinity(), one.nodeAffinity()))
                .filter(selector -> !selector.isEmpty())
                .distinct()
                .toList(),
            observed.pods().stream().flatMap(pod -> pod.nodeName().stream()).distinct().toList(),
            desired.stream().flatMap(one -> one.priorityClass().stream()).distinct().toList());
    return new UnwatchedResourceQuery(
        query.objects(),
        /* listNodes= */ true,
        volumes,
        query.eventsOf(),
        query.nodeAddresses(),
        query.healthOf(),
        Optional.of(query.scheduling().map(scheduling::and).orElse(scheduling)),
        query.selectorsOf());
  }

  /**
   * Returns the placement of a Pending pod, once the pod of this placement has stopped. Mutating
   * admission is expected to treat both pods alike.
   */
  PodPlacement ofPending(RackStatefulSet set, String name) {
    SchedulingConstraints own = SuccessorCheck.template(change.set());
    SchedulingConstraints other =
        SuccessorCheck.template(set)
            .withMoreTolerations(
                after().tolerations().stream()
                    .filter(one -> !own.tolerations().contains(one))
                    .toList());
    if (other.requests().equals(own.requests())) {
      other = other.withResourcesOf(after());
    }
    SchedulingCheck.Change unchanged = new SchedulingCheck.Change(set, other, other);
    return new PodPlacement(observed, facts, preflights, unchanged, name, stopsNow, assumed);
  }

  /** Returns this placement in a cluster in which no pod stops, as a basis for further pods. */
  PodPlacement withoutStop() {
    Assumed next = new Assumed(/* stopped= */ "", assumed.scheduled());
    return new PodPlacement(observed, facts, preflights, change, pod, stopsNow, next);
  }

  /** Returns how much more memory each of these pods could request on its Kubernetes node. */
  double spareMemoryBytes(List<String> pods) {
    List<JsonObject> hosts = pods.stream().flatMap(one -> nodeOf(one).stream()).toList();
    return hosts.stream()
        .mapToDouble(
            host -> room(host, "memory").doubleValue() / Collections.frequency(hosts, host))
        .map(bytes -> Math.max(0, bytes))
        .min()
        .orElse(0);
  }

  /** Returns this placement after the scheduler has given a Kubernetes node to a Pending pod. */
  PodPlacement withScheduled(PodPlacement pending, JsonObject node) {
    List<Scheduled> all = new ArrayList<>(assumed.scheduled());
    all.add(new Scheduled(pending.change(), node));
    Assumed next = new Assumed(assumed.stopped(), all);
    return new PodPlacement(observed, facts, preflights, change, pod, stopsNow, next);
  }

  /** Returns the Kubernetes nodes on which the pod could run, starting with its own node. */
  List<JsonObject> possibleNodes() {
    List<Constraint> constraints = constraints();
    Stream<JsonObject> others =
        facts.nodes().stream()
            // Only these nodes can meet all constraints, and a cluster may have thousands of
            // others.
            .filter(node -> !stopsNow || facts.pods().containsKey(name(node)))
            .filter(node -> constraints.stream().allMatch(one -> one.allows().test(node)));
    return Stream.concat(nodeOf(pod).filter(_ -> canStay()).stream(), others).distinct().toList();
  }

  /** Returns which PVC keeps the pod on its Kubernetes node; empty if none does. */
  Optional<String> pinningVolume() {
    Optional<JsonObject> own = nodeOf(pod);
    List<JsonObject> others =
        facts.nodes().stream().filter(node -> !own.equals(Optional.of(node))).toList();
    return volumes().stream()
        .filter(volume -> others.stream().noneMatch(volume.allows()))
        .findFirst()
        .map(volume -> "no other Kubernetes node " + volume.text());
  }

  /** Returns whether the successor could run on the Kubernetes node that the pod leaves. */
  boolean canStay() {
    return nodeOf(pod)
        .filter(
            node ->
                constraints().stream()
                    .filter(Constraint::appliesToOwnNode)
                    .allMatch(one -> one.allows().test(node)))
        .isPresent();
  }

  /**
   * Returns the constraints that rule out every Kubernetes node; empty if the pod can be scheduled.
   */
  Optional<String> obstacle() {
    Optional<String> missingClass =
        after().priorityClass().filter(facts.missingPriorityClasses()::contains);
    if (missingClass.isPresent()) {
      return Optional.of("PriorityClass " + missingClass.get() + " does not exist");
    }
    if (canStay()) {
      // This class cannot evaluate a new pod affinity, because it does not know the pods that the
      // affinity selects. It uses the scheduler's result for the preflight pod.
      boolean hasNewAffinity = !before().podAffinity().containsAll(after().podAffinity());
      return hasNewAffinity ? schedulerRejection() : Optional.empty();
    }
    List<JsonObject> nodes = facts.nodes();
    List<String> narrowing = new ArrayList<>();
    for (Constraint constraint : constraints()) {
      List<JsonObject> allowed = nodes.stream().filter(constraint.allows()).toList();
      if (nodes.size() > allowed.size() || allowed.isEmpty()) {
        narrowing.add(constraint.text());
      }
      if (allowed.isEmpty()) {
        boolean sufficesAlone = facts.nodes().stream().noneMatch(constraint.allows());
        return Optional.of(
            "no Kubernetes node "
                + (sufficesAlone ? constraint.text() : String.join(" and ", narrowing)));
      }
      nodes = allowed;
    }
    return schedulerRejection();
  }

  /**
   * Returns whether the pod would have a Kubernetes node once all nodes are back, but only without
   * the change.
   */
  boolean losesEveryNode() {
    SchedulingCheck.Change none = new SchedulingCheck.Change(change.set(), before(), before());
    return !suitsNodeThatMayBeDown()
        && new PodPlacement(observed, facts, List.of(), none, pod, stopsNow)
            .suitsNodeThatMayBeDown();
  }

  private boolean suitsNodeThatMayBeDown() {
    List<Constraint> lasting =
        constraints().stream().filter(one -> !one.text().equals(IS_READY)).toList();
    return facts.nodes().stream()
        .anyMatch(node -> lasting.stream().allMatch(one -> one.allows().test(node)));
  }

  private Optional<String> schedulerRejection() {
    return preflights.stream()
        .filter(preflight -> preflight.rack().id() == change.set().id())
        .flatMap(preflight -> preflight.schedulerRejection().stream())
        .findFirst()
        .map(text -> "the scheduler finds no Kubernetes node for the preflight pod (" + text + ")");
  }

  private List<Constraint> constraints() {
    List<Constraint> all = new ArrayList<>();
    all.add(
        new Constraint(
            "is outside spec.k8sNodeBlockList",
            stopsNow,
            node -> !observed.spec().blockedNodes().contains(name(node))));
    all.add(
        new Constraint(
            "matches the node selector " + after().nodeSelector().texts(),
            stopsNow || !after().nodeSelector().equals(before().nodeSelector()),
            node -> matches(after().nodeSelectorAsAffinity(), node)));
    all.add(
        new Constraint(
            "matches the node affinity " + describe(after().nodeAffinity()),
            stopsNow || !after().nodeAffinity().equals(before().nodeAffinity()),
            node -> matches(after().nodeAffinity(), node)));
    after()
        .requests()
        .forEach(
            (resource, amount) ->
                all.add(
                    new Constraint(
                        "has room for " + describe(resource, amount),
                        stopsNow || amount.compareTo(before().request(resource)) > 0,
                        node ->
                            amount.signum() == 0 || amount.compareTo(room(node, resource)) <= 0)));
    all.add(
        new Constraint(
            "has only taints that the tolerations allow",
            stopsNow
                || (nodeOf(pod).filter(before()::tolerates).isPresent()
                    && !after().tolerations().equals(before().tolerations())),
            this::isTolerated));
    for (JsonObject term : after().podAntiAffinity()) {
      all.add(
          new Constraint(
              "meets the pod anti-affinity on " + topologyKey(term),
              stopsNow || !before().podAntiAffinity().contains(term),
              node -> membersBeside(node, term) == 0));
    }
    // A spec change also replaces the other pods, so only a restart is checked against their specs.
    if (stopsNow) {
      all.add(
          new Constraint(
              "meets the pod anti-affinity of the other pods",
              /* appliesToOwnNode= */ true,
              isAllowedByOtherPods()));
      HostPorts ports = HostPorts.of(SuccessorCheck.podSpec(change.set()));
      all.add(
          new Constraint(
              "has the host ports " + ports.describe() + " free",
              /* appliesToOwnNode= */ true,
              node -> specsOn(node, _ -> true).map(HostPorts::of).noneMatch(ports::conflictWith)));
    }
    // A zone or node that was added after the pod was scheduled can violate the spread, so the pods
    // are counted again. The recount is skipped if the template changes the pod's node selector or
    // node affinity. It is then unknown which nodes the scheduler counts.
    boolean recounts =
        stopsNow
            && after().nodeSelector().equals(before().nodeSelector())
            && after().nodeAffinity().equals(before().nodeAffinity());
    for (JsonObject spread : after().spread()) {
      all.add(
          new Constraint(
              "meets the topology spread constraint on " + topologyKey(spread),
              recounts || !before().spread().contains(spread),
              spreadsEvenly(spread)));
    }
    all.addAll(volumes());
    Set<String> schedulable =
        observed.unwatched().schedulableNodes().known().orElseGet(TreeSet::new);
    all.add(new Constraint(IS_READY, stopsNow, node -> schedulable.contains(name(node))));
    // The operator knows the free resources of only some Kubernetes nodes. Just before a restart,
    // it assumes that the pod can move only to one of those nodes. For a spec change, the preflight
    // pod shows whether another node has room.
    all.add(
        new Constraint(
            "is among the " + facts.pods().size() + " whose free room was read",
            /* appliesToOwnNode= */ false,
            node -> !stopsNow || facts.pods().containsKey(name(node))));
    return all;
  }

  /**
   * Returns one constraint for each PVC of the pod, except for local PVCs that the restart deletes.
   */
  private List<Constraint> volumes() {
    List<ObjectRef> released =
        LocalPvcs.release(observed, List.of(pod)).stream().map(WriteStep::target).toList();
    List<Constraint> all = new ArrayList<>();
    for (Pvc pvc : ClusterPvcs.of(observed).all()) {
      Reading<SortedSet<String>> reach =
          observed.unwatched().volumeNodes().get(pvc.volumeName().orElse(""));
      if (reach != null && pvc.pod().equals(pod) && !released.contains(pvc.object().ref())) {
        String doubt =
            reach.unknownReason().map(why -> " as far as is known (" + why + ")").orElse("");
        all.add(
            new Constraint(
                "can access PVC " + pvc.object().ref().name() + doubt,
                /* appliesToOwnNode= */ false,
                node -> reach.map(nodes -> nodes.contains(name(node))).is(true)));
      }
    }
    return all;
  }

  private boolean matches(JsonObject selector, JsonObject node) {
    Set<String> matching = facts.matching().get(selector);
    return matching == null || matching.contains(name(node));
  }

  /**
   * Returns whether the successor tolerates the node's taints. Mutating admission may add
   * tolerations, so a node that was chosen for the preflight pod also counts as tolerated.
   */
  private boolean isTolerated(JsonObject node) {
    return after().tolerates(node)
        || preflights.stream()
            .anyMatch(
                one ->
                    one.rack().id() == change.set().id()
                        && one.node().equals(Optional.of(name(node))));
  }

  /** Returns how much of a resource a node has once the pod and the preflight pods have left. */
  private BigDecimal room(JsonObject node, String resource) {
    BigDecimal room =
        node.text("status", "allocatable", resource)
            .flatMap(Quantity::parse)
            .orElse(BigDecimal.ZERO);
    int priority = preemptingPriority();
    for (JsonObject other : stayingOn(node).toList()) {
      if (priorityOf(other) < priority) {
        continue;
      }
      BigDecimal request = SchedulingConstraints.read(other.map("spec")).request(resource);
      boolean growsToo = !stopsNow && isInNamespace(other) && change.pods().contains(name(other));
      room = room.subtract(growsToo ? request.max(after().request(resource)) : request);
    }
    return scheduledOn(node)
        .map(pending -> pending.after().request(resource))
        .reduce(room, BigDecimal::subtract);
  }

  /** Returns the Pod objects on a node, without the stopped pod and the preflight pods. */
  private Stream<JsonObject> stayingOn(JsonObject node) {
    return facts.pods().getOrDefault(name(node), List.of()).stream()
        .filter(other -> !leaves(other));
  }

  private boolean leaves(JsonObject other) {
    return isInNamespace(other)
        && (name(other).equals(assumed.stopped())
            || observed.preflight().pod(name(other)).isPresent());
  }

  private Stream<SchedulingCheck.Change> scheduledOn(JsonObject node) {
    return assumed.scheduled().stream()
        .filter(one -> name(one.node()).equals(name(node)))
        .map(Scheduled::pod);
  }

  /**
   * Returns the specs of the selected pods on a node, and of the Pending pods that get the node.
   */
  private Stream<JsonObject> specsOn(JsonObject node, Predicate<JsonObject> selection) {
    return Stream.concat(
        stayingOn(node).filter(selection).map(other -> other.map("spec")),
        scheduledOn(node).map(pending -> SuccessorCheck.podSpec(pending.set())));
  }

  /**
   * The scheduler also keeps a pod away from the pods whose own anti-affinity selects it. Terms
   * that name Kubernetes namespaces are not supported.
   */
  private Predicate<JsonObject> isAllowedByOtherPods() {
    Predicate<JsonObject> allowed = _ -> true;
    for (JsonObject host : facts.nodes()) {
      List<JsonObject> terms =
          specsOn(host, this::isInNamespace)
              .flatMap(spec -> SchedulingConstraints.read(spec).podAntiAffinity().stream())
              .filter(term -> !term.has("namespaces") && !term.has("namespaceSelector"))
              .filter(term -> domain(host, term).isPresent() && selects(term, change.set().id()))
              .toList();
      for (JsonObject term : terms) {
        allowed = allowed.and(node -> !domain(node, term).equals(domain(host, term)));
      }
    }
    return allowed;
  }

  /**
   * Returns the priority below which the scheduler would preempt other pods for the successor. No
   * preemption is assumed if the running pod has {@code preemptionPolicy: Never}. The same applies
   * if the successor gets a new PriorityClass, whose policy is unknown.
   */
  private int preemptingPriority() {
    return facts
        .pod(observed.resource().key().namespace(), assumed.stopped())
        .filter(running -> !running.map("spec").has("preemptionPolicy", "Never"))
        .filter(
            _ ->
                after().priorityClass().isEmpty()
                    || after().priorityClass().equals(before().priorityClass()))
        .map(PodPlacement::priorityOf)
        .orElse(Integer.MIN_VALUE);
  }

  private static int priorityOf(JsonObject pod) {
    return pod.map("spec").integer("priority").orElse(0);
  }

  private boolean isInNamespace(JsonObject other) {
    return other.map("metadata").has("namespace", observed.resource().key().namespace());
  }

  private Predicate<JsonObject> spreadsEvenly(JsonObject spread) {
    Map<String, Long> members = new TreeMap<>();
    for (JsonObject node : facts.nodes()) {
      if (after().spread().stream().anyMatch(one -> domain(node, one).isEmpty())) {
        continue; // The scheduler counts only nodes that have the labels of all constraints.
      }
      if (spread.has("nodeAffinityPolicy", "Ignore")
          || (matches(after().nodeSelectorAsAffinity(), node)
              && matches(after().nodeAffinity(), node))) {
        domain(node, spread)
            .ifPresent(domain -> members.computeIfAbsent(domain, _ -> membersBeside(node, spread)));
      }
    }
    // With these fields, the scheduler counts different pods or nodes than this class does. The
    // check then requires only that the node has the topology label.
    if (spread.has("matchLabelKeys") || spread.has("nodeTaintsPolicy", "Honor")) {
      return node -> domain(node, spread).isPresent();
    }
    long fewest =
        members.size() < spread.integer("minDomains").orElse(1)
            ? 0
            : members.values().stream().min(Long::compare).orElse(0L);
    int maxSkew = spread.integer("maxSkew").orElse(1);
    return node ->
        domain(node, spread)
            .map(members::get)
            .filter(count -> count - fewest < maxSkew)
            .isPresent();
  }

  /** Counts the other database pods that a term selects in the topology domain of a node. */
  private long membersBeside(JsonObject node, JsonObject term) {
    Optional<String> domain = domain(node, term);
    if (domain.isEmpty()) {
      return 0;
    }
    Stream<JsonObject> ofRunning =
        observed.pods().stream()
            .filter(other -> !other.name().equals(assumed.stopped()) && selects(term, other.rack()))
            .flatMap(other -> nodeOf(other.name()).stream());
    Stream<JsonObject> ofPending =
        assumed.scheduled().stream()
            .filter(one -> selects(term, one.pod().set().id()))
            .map(Scheduled::node);
    return Stream.concat(ofRunning, ofPending)
        .filter(its -> domain(its, term).equals(domain))
        .count();
  }

  /**
   * Returns whether an anti-affinity term or a spread constraint selects the pods of a rack. A term
   * with {@code matchLabelKeys} or {@code mismatchLabelKeys} is not supported, and selects no pod.
   */
  private boolean selects(JsonObject term, int rack) {
    PodSeparation separation = new PodSeparation(observed.names(), observed.spec());
    Map<String, String> labels = new TreeMap<>(observed.spec().pod().metadata().labels());
    // An edit that lets the pods share nodes may not have reached the pod template yet.
    labels.putAll(
        after().podAntiAffinity().contains(separation.term())
            ? observed.names().rackLabels(rack)
            : separation.podLabels(rack));
    return term.has("labelSelector")
        && !term.has("matchLabelKeys")
        && !term.has("mismatchLabelKeys")
        && PodSelector.selects(term.map("labelSelector"), labels);
  }

  private Optional<JsonObject> nodeOf(String member) {
    Optional<String> name = observed.pod(member).flatMap(ObservedPod::nodeName);
    return facts.nodes().stream().filter(node -> name.equals(Optional.of(name(node)))).findFirst();
  }

  private static Optional<String> domain(JsonObject node, JsonObject term) {
    return node.text("metadata", "labels", topologyKey(term));
  }

  private static String topologyKey(JsonObject term) {
    return term.text("topologyKey").orElse("");
  }

  static String name(JsonObject object) {
    return object.text("metadata", "name").orElse("");
  }

  private static String describe(JsonObject affinity) {
    return affinity
        .objects("nodeSelectorTerms")
        .map(
            term ->
                Stream.concat(term.objects("matchExpressions"), term.objects("matchFields"))
                    .map(
                        one ->
                            "%s %s %s"
                                .formatted(
                                    one.text("key").orElse(""),
                                    one.text("operator").orElse(""),
                                    one.list("values").texts()))
                    .collect(Collectors.joining(", ", "{", "}")))
        .collect(Collectors.joining(" or "));
  }

  private static String describe(String resource, BigDecimal amount) {
    if (resource.equals("pods")) {
      return "another pod";
    }
    return "the request of " + describe(amount) + " " + resource;
  }

  static String describe(BigDecimal amount) {
    return amount.signum() != 0 && amount.remainder(MEBIBYTE).signum() == 0
        ? amount.divideToIntegralValue(MEBIBYTE).toBigInteger() + "Mi"
        : amount.stripTrailingZeros().toPlainString();
  }

  private SchedulingConstraints before() {
    return change.before();
  }

  private SchedulingConstraints after() {
    return change.after();
  }
}
