package io.acko.domain.state.topology;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.RejectionRules;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.Leftovers;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Explains why pods do not run, naming the object and the cause.
 *
 * <p>Kubernetes reports some causes only in Events. The operator reads Events for one pod per
 * StatefulSet, and only while that pod is missing, was killed or has no IP address. A running
 * cluster therefore causes no requests for Events.
 */
public final class PendingPods {

  /** Matches the pod creation errors of the StatefulSet controller that end without any action. */
  private static final Pattern TEMPORARY = Pattern.compile("is being deleted|already exists");

  /** Scheduler messages that refer to a PVC without naming it or the cause. */
  private static final Pattern UNBOUND = Pattern.compile("PersistentVolumeClaims|VolumeBinding");

  /**
   * How long a new pod may wait before the wait is reported as a warning. Short waits are normal.
   */
  public static final Duration NORMAL_WAIT = Duration.ofMinutes(1);

  private static final String ERROR = " failed error: ";

  /** Matches the prefix that the StatefulSet controller adds to an error of the API server. */
  private static final Pattern BEFORE_ANSWER =
      Pattern.compile("^\\[?(failed to create PVC \\S+ )?");

  private static final String CONTROLLER_RETRIES =
      "the StatefulSet controller retries within 17 minutes";

  private final ObservedCluster observed;
  private final RackTopology topology;

  public PendingPods(ObservedCluster observed) {
    this.observed = observed;
    this.topology = RackTopology.of(observed);
  }

  /** Returns the action that lets a failing pod start. */
  public static String remedy(ObservedPod pod) {
    return (pod.awaitsNode() ? "provide a Kubernetes node and volumes for " : "fix ") + pod.name();
  }

  /**
   * Extends the query with the pods and Events that can explain why a pod does not run. The
   * operator must request them explicitly, because no watch reports their changes.
   */
  public UnwatchedResourceQuery addTo(UnwatchedResourceQuery query) {
    if (observed.resource().deleting()) {
      return query;
    }
    TreeSet<ObjectRef> objects = new TreeSet<>(query.objects());
    List<Uid> events = new ArrayList<>(query.eventsOf());
    for (RackStatefulSet set : topology.statefulSets()) {
      Optional<String> next = nextToCreate(set);
      if (next.isPresent() && set.isObserved()) {
        objects.add(new ObjectRef(ObjectKind.POD, next.get()));
        events.add(set.object().uid());
      }
      set.pods().stream()
          .flatMap(name -> observed.pod(name).stream())
          .flatMap(
              pod ->
                  pod.isCreating() || wasKilled(pod)
                      ? Stream.of(pod.uid())
                      : unboundPvc(set, pod).map(ObservedObject::uid).stream())
          .findFirst()
          .ifPresent(events::add);
    }
    return new UnwatchedResourceQuery(
        objects,
        query.listNodes(),
        query.volumes(),
        events,
        query.nodeAddresses(),
        query.healthOf(),
        query.scheduling());
  }

  /** Returns whether the cause of a wait may appear or change without a watch event. */
  public boolean needsPolling() {
    return !addTo(UnwatchedResourceQuery.NOTHING).isEmpty();
  }

  /** Returns the known cause for each pod. A pod that is starting normally is left out. */
  public List<Problem> problems(Instant now) {
    return problems(now, _ -> false);
  }

  /** Like {@link #problems(Instant)}, given the pods whose records also exist on other pods. */
  public List<Problem> problems(Instant now, Predicate<String> hasCopiesElsewhere) {
    List<Problem> all = new ArrayList<>();
    for (ObservedPod pod : observed.pods()) {
      // A failed Kubernetes node is reported first, because it makes the messages of the kubelet
      // and the scheduler outdated.
      Optional<Problem> first =
          NodeOutage.of(observed, pod)
              .map(outage -> outage.problem(observed, hasCopiesElsewhere.test(pod.name())))
              .or(
                  () ->
                      unreadNode(pod)
                          .map(text -> problem(Reason.KUBERNETES_NODE_DOWN, pod.name(), text)))
              .or(() -> RefusedPods.problem(observed, pod.name(), now))
              .or(() -> closesConnections(pod))
              .or(() -> hung(pod))
              .or(() -> failureOrWait(pod, now));
      first.ifPresent(all::add);
      // A pod shows the end of its last server until it is ready, which must not hide the wait.
      // A running container gets no warning, because its server may simply be starting.
      boolean runsAgain = pod.problem().isPresent() && !pod.isFailing();
      boolean isInit = !runsAgain && pod.server() == ServerContainerState.ABSENT;
      if ((first.isEmpty() || runsAgain) && !mustReachMember(pod)) {
        PeerWait.problem(observed, pod, now)
            .map(wait -> isInit ? wait : wait.withSeverity(Problem.Severity.INFO))
            .ifPresent(all::add);
      }
    }
    for (RackStatefulSet set : topology.statefulSets()) {
      nextToCreate(set).flatMap(name -> notCreated(set, name)).ifPresent(all::add);
      for (String name : set.pods()) {
        if (observed.pod(name).isEmpty()) {
          RefusedPods.problem(observed, name, now).ifPresent(refusal -> addRefusal(refusal, all));
        }
      }
    }
    return all;
  }

  /**
   * Adds the refusal of a pod that has been deleted since. It replaces a short wait for the
   * creation of the next pod, but not an error of that creation.
   */
  private static void addRefusal(Problem refusal, List<Problem> all) {
    all.removeIf(other -> other.subject().equals(refusal.subject()) && !other.needsPerson());
    if (all.stream().noneMatch(other -> other.subject().equals(refusal.subject()))) {
      all.add(refusal);
    }
  }

  /**
   * Returns the severity of a wait of this pod, which is {@code INFO} if the pod is terminating or
   * younger than {@link #NORMAL_WAIT}, and otherwise {@code WARNING}.
   */
  public static Problem.Severity severityOfWait(ObservedPod pod, Instant now) {
    return pod.terminating()
            || pod.creationTime().filter(time -> now.isBefore(time.plus(NORMAL_WAIT))).isPresent()
        ? Problem.Severity.INFO
        : Problem.Severity.WARNING;
  }

  private Problem problem(Reason reason, String pod, String text) {
    return problem(reason, pod, text, reason.advice(observed.resource().key(), pod));
  }

  private static Problem problem(Reason reason, String pod, String text, Advice advice) {
    return new Problem(reason, pod, pod + ": " + text, advice);
  }

  /**
   * Reports a server that has served before, but now neither responds nor passes its probe. The
   * probe runs inside the pod, so the network cannot be the cause. A closed readiness gate also
   * fails the probe, so that case is excluded.
   */
  private Optional<Problem> hung(ObservedPod pod) {

    boolean failsProbe =
        pod.server() == ServerContainerState.RUNNING
            && !pod.terminating()
            && (!pod.readiness().hasGate() || pod.readiness().gateOpen());
    if (!hasServed(pod) || !failsProbe || observed.node(pod.name()).known().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        problem(
            Reason.SERVER_NOT_RESPONDING,
            pod.name(),
            "the server hangs, or waits for a CPU or a disk: it runs on %s, but fails its own probe"
                .formatted(pod.nodeName().orElse("its node"))));
  }

  /**
   * Reports a server that closes new connections. It must have been ready before and must not be
   * stopping, because a proxy in the pod also closes connections while the server does not listen.
   */
  private Optional<Problem> closesConnections(ObservedPod pod) {
    boolean closes =
        observed
            .node(pod.name())
            .unknownReason()
            .equals(Optional.of(AerospikeEndpoint.CONNECTION_CLOSED));
    boolean stops = pod.terminating() || pod.server().isKnownToBeDown();
    if (!closes || stops || !(pod.isServerReady() || hasServed(pod))) {
      return Optional.empty();
    }
    return Optional.of(
        problem(
            Reason.SERVER_CLOSES_CONNECTIONS,
            pod.name(),
            "the server closes new connections, probably because its clients have reached proto-fd-max"));
  }

  /** Returns whether the same server container was running when the cluster was last stable. */
  private boolean hasServed(ObservedPod pod) {
    return observed
        .storedState()
        .disruption()
        .lastStable()
        .map(stable -> stable.containers().get(pod.name()))
        .filter(run -> pod.containers().containerRunId().equals(Optional.of(run)))
        .isPresent();
  }

  /**
   * Returns whether the server failed to start earlier, but responds now. The pod shows the old
   * failure until it is ready, which is only after migrations. Meanwhile the user should not be
   * advised to fix that failure again. Other crashes are still reported, because a successful start
   * does not show that their cause is gone.
   */
  public static boolean isCured(ObservedCluster observed, ObservedPod pod) {
    return pastFailure(observed, pod).filter(StartFailures::includes).isPresent();
  }

  /**
   * Returns whether the server was ended from outside, and responds again. The pod shows that end
   * until its migrations have finished, but there is nothing left to fix in the pod.
   */
  public static boolean isRecovering(ObservedCluster observed, ObservedPod pod) {
    return pastFailure(observed, pod)
        .filter(cause -> cause == Reason.CONTAINER_KILLED || cause == Reason.NODE_RESTARTED)
        .isPresent();
  }

  /**
   * Returns why the previous run of a server ended, if the present server has loaded its records.
   */
  private static Optional<Reason> pastFailure(ObservedCluster observed, ObservedPod pod) {
    return pod.containers()
        .problem()
        .filter(found -> found.container().equals(ObjectNames.SERVER_CONTAINER))
        .filter(_ -> pod.isServerStarted() && WaitingServers.respondsOrWaits(observed, pod.name()))
        .map(PodProblem::cause);
  }

  private Optional<Problem> failureOrWait(ObservedPod pod, Instant now) {
    if (isCured(observed, pod)) {
      return Optional.empty();
    }
    if (isRecovering(observed, pod)) {
      // The list of restarts in the status keeps the details of the failure.
      return failure(pod, now)
          .map(
              past ->
                  problem(
                          past.reason(),
                          pod.name(),
                          "the server runs again after an unplanned stop, and is rejoining the cluster or receiving data",
                          Advice.of("wait until the pod is ready"))
                      .withSeverity(Problem.Severity.INFO));
    }
    return failure(pod, now).or(() -> pending(pod, now)).or(() -> copied(pod, now));
  }

  /**
   * Reports a pod that waits because its ConfigMap was copied from another Kubernetes namespace.
   */
  private Optional<Problem> copied(ObservedPod pod, Instant now) {
    return CopiedRack.awaitedBy(observed, pod)
        .map(
            rack ->
                problem(
                        Reason.POD_PENDING,
                        pod.name(),
                        "the server does not start, because ConfigMap %s was written for the Kubernetes namespace %s"
                            .formatted(observed.names().configMap(rack.id()).name(), rack.origin()),
                        Advice.of(
                            "wait until the operator has rewritten the ConfigMap; it does not do that while the cluster is paused or its spec is blocked"))
                    .withSeverity(severityOfWait(pod, now)));
  }

  private Optional<Problem> failure(ObservedPod pod, Instant now) {
    if (wasKilled(pod)
        && events(pod.uid()).anyMatch(event -> event.message().contains("failed liveness probe"))) {
      return Optional.of(
          problem(
              Reason.LIVENESS_PROBE_FAILED,
              pod.name(),
              "the liveness probe failed, so the kubelet restarted the container"));
    }
    Optional<PodProblem> current = pod.problemAt(now);
    if (current.isEmpty() || pod.terminating()) {
      return Optional.empty();
    }

    PodProblem found = current.get();
    if (found.container().isEmpty() && found.cause() == Reason.POD_NOT_STARTED) {
      return Optional.empty();
    }
    return Optional.of(
        problem(reason(pod, found), pod.name(), kubeletWarning(pod).orElse(found.text())));
  }

  /**
   * Returns the reason to report. A rejected configuration is reported as an ordinary crash, unless
   * {@link PodFailures#rejection} confirms that the current spec is the cause.
   */
  private Reason reason(ObservedPod pod, PodProblem found) {
    return found.cause() == Reason.REJECTED_BY_AEROSPIKE
            && PodFailures.rejection(observed, pod).isEmpty()
        ? Reason.CONTAINER_CRASHED
        : found.cause();
  }

  private static boolean wasKilled(ObservedPod pod) {
    return !pod.terminating()
        && pod.containers()
            .problem()
            .filter(found -> found.cause() == Reason.CONTAINER_KILLED)
            .isPresent();
  }

  private Optional<Problem> pending(ObservedPod pod, Instant now) {
    Advice advice =
        pod.awaitsNode() && !topology.isSurplus(pod.name())
            ? Advice.of(remedy(pod) + alternativeToNode(pod))
            : Reason.POD_PENDING.advice();
    return topology
        .forPod(pod.name())
        .flatMap(set -> notStarted(set, pod))
        .or(pod::problem)
        .map(
            text ->
                problem(Reason.POD_PENDING, pod.name(), text, advice)
                    .withSeverity(severityOfWait(pod, now)));
  }

  /** Returns how a pod could be scheduled without another Kubernetes node. */
  private String alternativeToNode(ObservedPod pod) {
    PodSeparation separation = new PodSeparation(observed.names(), observed.spec());
    // The scheduler names the anti-affinity only for nodes that meet the pod's other needs.
    boolean isKeptApart = pod.problem().filter(text -> text.contains("anti-affinity")).isPresent();
    if (!isKeptApart || !separation.canBeLifted(observed.resource().rack(pod.rack()))) {
      return ", or relax its requests and constraints";
    }
    return (", because each of the %d pods needs its own node; or set spec.podSpec.multiPodPerHost"
            + " to true, which restarts the pods and lets one failed machine take all replicas of"
            + " a record")
        .formatted(topology.pods().size());
  }

  /**
   * Reports a pod in an unknown state if the operator cannot read its Kubernetes node. The message
   * still names that node.
   */
  private Optional<String> unreadNode(ObservedPod pod) {
    if (pod.nodeName().isEmpty() || pod.server() != ServerContainerState.UNKNOWN) {
      return Optional.empty();
    }

    String node = pod.nodeName().get();
    return Optional.ofNullable(observed.unwatched().nodeHealth().get(node))
        .flatMap(health -> health.unknownReason())
        .map(
            why ->
                "Kubernetes node %s does not report on the pod, and the operator cannot read the Node (%s); check it with: kubectl describe node %s"
                    .formatted(node, why, node));
  }

  /** Returns each pod that is not ready, with the step that it has reached. */
  public List<String> progress() {
    List<String> steps = new ArrayList<>();
    for (RackStatefulSet set : topology.statefulSets()) {
      for (String name : set.pods()) {
        Optional<ObservedPod> pod = observed.pod(name);
        if (pod.isEmpty()) {
          steps.add(name + " " + awaitedCreation(set, name));
        } else if (!isReady(pod.get())) {
          steps.add(name + " " + step(set, pod.get()));
        }
      }
    }
    return steps;
  }

  private String awaitedCreation(RackStatefulSet set, String name) {
    return nextToCreate(set).equals(Optional.of(name))
        ? "has not been created by StatefulSet " + set.name()
        : "is created after the pods before it";
  }

  private String step(RackStatefulSet set, ObservedPod pod) {
    String node = pod.nodeName().orElse("");
    if (pod.terminating()) {
      return observed.isOnLostNode(pod)
          ? "is terminating on the unreachable Kubernetes node " + node
          : "is terminating";
    }
    if (pod.awaitsNode()) {
      return unboundPvc(set, pod)
          .map(pvc -> "waits for PVC " + pvc.ref().name())
          .orElse("is not scheduled");
    }
    Optional<AgentWait> wait = observed.agent(pod.name()).flatMap(AgentState::awaited);
    if (wait.isPresent() && !pod.isServerReady()) {
      return wait.get().text();
    }
    return switch (pod.server()) {
      case ABSENT ->
          pod.awaitsAddresses()
              ? "waits for its access addresses"
              : "is initializing" + waitForMembers(pod);
      case ENDED -> "is restarting its server";
      case RUNNING -> stepOfRunningContainer(pod);
      case JOINING -> "is joining the cluster or receiving data";
      case READY ->
          pod.waitsForGate()
              ? "is joining the cluster or receiving data"
              : "waits for a sidecar or a readiness gate";
      case UNKNOWN -> "is on the unreachable Kubernetes node " + node;
    };
  }

  private String stepOfRunningContainer(ObservedPod pod) {
    if (WaitingServers.isWaiting(observed, pod.name())) {
      return "does not respond, as a server of 8.2 or later does until it has joined a cluster";
    }
    return SurplusRecords.waitOf(observed, pod)
        .orElse(
            "is starting its server or loading data"
                + (observed.node(pod.name()).known().isEmpty() ? waitForMembers(pod) : ""));
  }

  /**
   * Returns the pod that the StatefulSet controller creates next. The controller creates pods in
   * order and stops at the first error.
   */
  private Optional<String> nextToCreate(RackStatefulSet set) {
    boolean ordered =
        set.object().body().text("spec", "podManagementPolicy").equals(Optional.of("OrderedReady"));
    for (String name : set.pods()) {
      Optional<ObservedPod> pod = observed.pod(name);
      if (pod.isEmpty()) {
        return Optional.of(name);
      }
      if (ordered && !isReady(pod.get())) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static boolean isReady(ObservedPod pod) {
    return pod.ready() && !pod.terminating();
  }

  private Optional<Problem> notCreated(RackStatefulSet set, String name) {
    boolean nameTaken =
        podWithSameName(name)
            .filter(
                pod -> !pod.terminating() && !pod.owner().equals(Optional.of(set.object().uid())))
            .filter(pod -> Leftovers.waitFor(observed.resource(), pod.ref(), pod.body()).isEmpty())
            .isPresent();
    Problem.Severity severity = nameTaken ? Problem.Severity.WARNING : Problem.Severity.INFO;
    Optional<String> error = creationError(set, name);
    if (error.isPresent() && !isTemporary(error.get())) {
      return Optional.of(rejected(set, name, error.get()));
    }
    return creationWait(set, name)
        .map(text -> problem(Reason.POD_PENDING, name, text).withSeverity(severity));
  }

  /**
   * Returns whether the error ends by itself. Known rejections are excluded first, because a
   * webhook's message may contain the same words as a temporary error.
   */
  private static boolean isTemporary(String error) {
    return RejectionRules.recognize(answerIn(error)).isEmpty() && TEMPORARY.matcher(error).find();
  }

  /**
   * Reports a pod that the API server refused to create. The StatefulSet controller gets the same
   * errors from the API server as the operator does, so the same advice applies.
   */
  private static Problem rejected(RackStatefulSet set, String pod, String error) {
    String advice = RejectionRules.classifyQuoted(answerIn(error)).advice();
    return problem(
        Reason.POD_NOT_CREATED,
        pod,
        cannotCreate(set, error),
        Advice.of(advice + "; " + CONTROLLER_RETRIES));
  }

  private static String cannotCreate(RackStatefulSet set, String error) {
    return "StatefulSet " + set.name() + " cannot create it: " + error;
  }

  /** Returns the API server's own message from a pod creation error. */
  private static String answerIn(String error) {
    return BEFORE_ANSWER.matcher(error).replaceFirst("");
  }

  private Optional<String> creationWait(RackStatefulSet set, String name) {
    return podWithSameName(name)
        .filter(pod -> !pod.owner().equals(Optional.of(set.object().uid())))
        .map(
            pod ->
                Leftovers.waitFor(observed.resource(), pod.ref(), pod.body())
                    .orElse(
                        "a pod of this name exists but does not belong to StatefulSet "
                            + set.name()
                            + "; if this lasts, check its owner and labels"))
        .or(() -> terminatingPvc(set, name))
        .or(() -> creationError(set, name).map(error -> cannotCreate(set, error)));
  }

  private Optional<ObservedObject> podWithSameName(String pod) {
    return observed.unwatched().of(new ObjectRef(ObjectKind.POD, pod))
            instanceof ObjectLookup.Found(ObservedObject found)
        ? Optional.of(found)
        : Optional.empty();
  }

  /**
   * Returns why the StatefulSet controller failed to create the pod. A failure is ignored once the
   * pod exists or a later attempt has succeeded.
   */
  private Optional<String> creationError(RackStatefulSet set, String name) {
    Optional<ObservedEvent> last =
        ObservedEvent.latest(
            events(set.object().uid())
                .filter(event -> event.message().contains("Pod " + name + " in ")));
    if (last.isEmpty()
        || !last.get().reason().equals("FailedCreate")
        || podWithSameName(name).isPresent()) {
      return Optional.empty();
    }

    String text = last.get().message();
    return Optional.of(
        text.contains(ERROR) ? text.substring(text.indexOf(ERROR) + ERROR.length()) : text);
  }

  private Optional<String> notStarted(RackStatefulSet set, ObservedPod pod) {
    if (!pod.awaitsNode()) {
      return kubeletWarning(pod);
    }
    boolean hasOtherCause = pod.problem().filter(text -> !UNBOUND.matcher(text).find()).isPresent();
    Optional<String> terminating = terminatingPvc(set, pod.name());
    if (terminating.isPresent() || hasOtherCause) {
      return terminating;
    }
    return unboundPvc(set, pod).flatMap(pvc -> notBound(pod, pvc));
  }

  /** Returns the last warning about a pod whose volumes or network are not set up yet. */
  private Optional<String> kubeletWarning(ObservedPod pod) {
    Optional<ObservedEvent> last =
        ObservedEvent.latest(
            events(pod.uid())
                .filter(event -> event.warning() && !event.reason().equals("FailedScheduling")));
    if (last.isEmpty() || !pod.isCreating() || pod.problem().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(last.get().text());
  }

  /**
   * Explains from its Events why the PVC is not bound. A warning is preferred, because a
   * provisioner records a normal Event before each attempt.
   */
  private Optional<String> notBound(ObservedPod pod, ObservedObject pvc) {
    String state =
        "PVC " + pvc.ref().name() + " is " + pvc.body().text("status", "phase").orElse("Pending");
    Optional<ObservedEvent> last =
        ObservedEvent.latest(events(pvc.uid()).filter(ObservedEvent::warning))
            .or(() -> ObservedEvent.latest(events(pvc.uid())));
    if (last.isPresent()) {
      return Optional.of(state + ": " + last.get().text());
    }
    return pod.problem().isPresent() ? Optional.of(state) : Optional.empty();
  }

  private Optional<String> terminatingPvc(RackStatefulSet set, String pod) {
    return pvcs(set, pod)
        .filter(ObservedObject::terminating)
        .findFirst()
        .map(
            pvc ->
                "PVC " + pvc.ref().name() + " is being deleted" + Leftovers.finalizers(pvc.body()));
  }

  private Optional<ObservedObject> unboundPvc(RackStatefulSet set, ObservedPod pod) {
    if (!pod.awaitsNode()) {
      return Optional.empty();
    }
    return pvcs(set, pod.name())
        .filter(pvc -> !pvc.body().text("status", "phase").equals(Optional.of("Bound")))
        .findFirst();
  }

  private Stream<ObservedObject> pvcs(RackStatefulSet set, String pod) {
    return set.pvcTemplateNames()
        .flatMap(volume -> observed.object(ObjectNames.pvc(volume, pod)).stream());
  }

  private Stream<ObservedEvent> events(Uid object) {
    return observed.unwatched().events().getOrDefault(object, List.of()).stream();
  }

  /**
   * Describes what a pod needs before its server starts; empty if it needs nothing. The ConfigMap
   * can list the host names of the pods that hold records. A pod that is not on that list must
   * first reach one or more of them.
   */
  private String waitForMembers(ObservedPod pod) {
    if (observed.agent(pod.name()).isPresent()) {
      return ""; // The agent would report such a wait.
    }
    if (!mustReachMember(pod)) {
      return PeerWait.applies(observed, pod) ? ", and " + PeerWait.CONDITION : "";
    }
    String required =
        observed
            .configMapEntry(pod.rack(), StartupFiles.REQUIRED_MEMBERS)
            .filter(count -> count.matches("[2-9]"))
            .map(count -> count + " members")
            .orElse("a member");
    return ", and must reach the heartbeat port of " + required + " to start";
  }

  private boolean mustReachMember(ObservedPod pod) {
    return observed
        .configMapEntry(pod.rack(), StartupFiles.MEMBERS)
        .filter(members -> !members.contains(pod.name() + "."))
        .isPresent();
  }

  /**
   * Returns the obstacle of a running server that blocks a change and may never become ready by
   * itself.
   */
  public static Obstacle mayHang(ObservedCluster observed, String pod) {
    return Obstacle.of(pod + " is running but not ready", offerToDelete(observed, pod));
  }

  /** Returns the last resort for an unready pod that blocks a change. */
  public static LastResort offerToDelete(ObservedCluster observed, String pod) {
    return new LastResort(
        "if " + pod + " stays unready, delete it to unblock the change",
        "kubectl delete pod " + pod + " -n " + observed.resource().key().namespace(),
        LastResort.DELETES_POD);
  }

  /** Returns the last resort for a pod that cannot be scheduled. */
  public static LastResort offerToIgnore(String pod) {
    return new LastResort(
        "continue without " + pod + " by raising spec.rackConfig.maxIgnorablePods",
        "the safety checks no longer wait for that pod, and its records have one copy less");
  }
}
