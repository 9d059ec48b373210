package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.diff.ExpectedConfig;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.failure.Advice;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedService;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.observation.ServiceFault;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.NamespaceDefault;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds problems in how the Aerospike servers serve clients: they refuse requests, drop records,
 * may soon do either, or run a configuration that differs from the spec. This class is not about
 * Kubernetes Services.
 */
final class ServiceProblems {
  private static final int MAX_DIFFERENCES = 10;

  /** A little less than the fraction of the limit at which the warning of a full node ends. */
  private static final double LEAST_NEARLY_FULL = 0.7;

  private static final String END_PAUSE =
      "set the values that you changed by hand back with asinfo -v set-config; keep migrate-threads 0 out of the spec, because it stops all migrations";

  private final List<Problem> all;

  /** Whether the problems that lack room come from the status, and so have their advice already. */
  private final boolean reusesWarnings;

  private ServiceProblems(List<Problem> all, boolean reusesWarnings) {

    this.all = all.stream().sorted(Problem.BY_URGENCY).toList();
    this.reusesWarnings = reusesWarnings;
  }

  /** Returns one problem per cause and namespace, most urgent first. */
  List<Problem> all() {
    return all;
  }

  /**
   * Returns the edit that ends a lack of room; empty for other problems, or if none is found.
   *
   * @param observed has the user's latest spec, even if that is not in effect, because the user
   *     will edit that spec
   */
  Optional<Advice> room(Problem problem, ObservedCluster observed) {
    return reusesWarnings || !problem.lacksRoom()
        ? Optional.empty()
        : RoomAdvice.of(problem, all, observed);
  }

  /**
   * Finds the problems.
   *
   * @param changesConfig whether a configuration change is pending. Differences from the spec are
   *     then expected, and are not reported
   */
  static ServiceProblems of(
      ObservedCluster observed,
      SortedMap<String, NamespaceStatus> namespaces,
      boolean changesConfig,
      ComputationCache cache) {
    List<Problem> problems = new ArrayList<>();
    observed.aerospike().service().faults().stream()
        .collect(
            Collectors.groupingBy(
                fault -> fault.reason().text() + "/" + fault.namespace(),
                TreeMap::new,
                Collectors.toList()))
        .values()
        .forEach(
            faults -> problems.add(ReturnedRecords.explain(describe(faults), faults, observed)));
    namespaces.forEach(
        (name, status) ->
            status
                .warning()
                .map(reason -> lowCapacity(observed, name, status, reason))
                .ifPresent(problems::add));
    if (!changesConfig) {
      drift(observed, cache).ifPresent(problems::add);
    }
    List<Problem> stored =
        observed.status().problems().stream().filter(Problem::lacksRoom).toList();
    List<Problem> current = problems.stream().filter(Problem::lacksRoom).toList();
    // Keep the stored warnings while little has changed, so that client load causes no status
    // writes.
    if (isUnchanged(observed, namespaces) && areSameWarnings(stored, current)) {
      problems.removeAll(current);
      problems.addAll(stored);
      return new ServiceProblems(problems, /* reusesWarnings= */ true);
    }
    return new ServiceProblems(problems, /* reusesWarnings= */ false);
  }

  private static boolean isUnchanged(
      ObservedCluster observed, SortedMap<String, NamespaceStatus> namespaces) {
    ClusterStatus before = observed.status();
    boolean knewSchedulingRoom =
        observed.schedulingRoom().since().stream()
            .allMatch(since -> before.lastReconcileTime().filter(since::isBefore).isPresent());
    return knewSchedulingRoom
        && namespaces.equals(before.namespaces())
        && before.observedGeneration() == observed.resource().generation()
        && before.trueCondition(ConditionType.RECONCILING).isEmpty();
  }

  private static boolean areSameWarnings(List<Problem> stored, List<Problem> current) {
    // The advice to wait for a change must give way to the next step once that change has ended.
    return stored.size() == current.size()
        && stored.stream().noneMatch(one -> one.advice().awaitsChange())
        && current.stream()
            .allMatch(one -> one.is(Category.CAPACITY) && stored.stream().anyMatch(one::isSameAs));
  }

  /**
   * Combines the same fault on several pods into one problem. It quotes the measurement of the
   * first pod.
   */
  private static Problem describe(List<ServiceFault> faults) {
    ServiceFault first = faults.getFirst();
    String subject =
        first.namespace().equals(ObservedService.NODE)
            ? ""
            : "Namespace " + first.namespace() + " ";
    if (first.reason() == Reason.CLOCK_SKEW) {
      // One wrong clock stops writes on every pod, so a list of these pods would hide the cause.
      return new Problem(
          first.reason(),
          first.namespace(),
          subject + effect(first) + ": " + first.figure(),
          first.remedy());
    }
    String pods =
        faults.stream().map(ServiceFault::pod).distinct().collect(Collectors.joining(", "));
    String source =
        faults.stream().allMatch(one -> one.figure().equals(first.figure()))
            ? ""
            : " (" + first.pod() + ")";
    return new Problem(
        first.reason(),
        first.namespace(),
        subject + effect(first) + " on " + pods + ": " + first.figure() + source,
        first.remedy());
  }

  private static String effect(ServiceFault fault) {
    return switch (fault.reason()) {
      case CONNECTIONS_REFUSED -> "New connections are refused";
      case RECORDS_EVICTED -> "evicts records before they expire";
      case DEVICE_READ_ERRORS -> "cannot read its storage";
      case DEVICE_OVERLOAD -> "refuses writes that its disk is too slow for";
      case TTL_WRITES_REFUSED -> "refuses writes with a TTL";
      case WRITES_DISABLED -> "refuses writes";
      case UDFS_DISABLED -> "refuses UDFs";
      case RECORD_TOO_BIG -> "refuses large records";
      case HOT_KEY -> "refuses requests for a busy key";
      case WRITES_TIME_OUT -> "has many write timeouts";
      case SET_LIMIT -> "refuses new sets";
      case QUERY_LIMIT -> "New long queries are refused";
      case BATCH_QUEUES_FULL -> "Batches are refused";
      case BATCH_TOO_LARGE -> "The size of batches is limited";
      case CONNECTIONS_NEAR_LIMIT -> "Few connections are left";
      case LAST_BLOCKS_IN_USE -> "will reject writes when its open blocks are full";
      case TTL_WRITES_DISABLED -> "accepts no TTLs";
      default -> fault.stopsWrites() ? "is in stop-writes" : "refuses requests";
    };
  }

  /**
   * Describes a capacity warning. If the figures are not available now, the stored message stays.
   */
  private static Problem lowCapacity(
      ObservedCluster observed, String name, NamespaceStatus status, Reason reason) {
    Problem general = new Problem(reason, name, "Namespace " + name + ": " + reason.meaning());
    Optional<Problem> current =
        reason == Reason.NO_ROOM_FOR_NODE_LOSS
            ? noRoomForNodeLoss(observed, name)
            : nearlyFull(observed, name, status, reason);
    return current
        .or(
            () ->
                observed.status().problems().stream()
                    .filter(general::isSameAs)
                    .findFirst()
                    .map(stored -> general.withMessage(stored.message())))
        .orElse(general);
  }

  private static Optional<Problem> noRoomForNodeLoss(ObservedCluster observed, String name) {
    return NamespaceStatusCalculator.nodeLoss(observed, name, /* growth= */ 1)
        .map(loss -> loss.breaches(Limit.Outcome.STOPS_WRITES).get(name))
        .map(
            breach ->
                new Problem(
                    Reason.NO_ROOM_FOR_NODE_LOSS,
                    name,
                    "Namespace %s would reach stop-writes after the loss of one node: it would %s"
                        .formatted(name, breach.describe())));
  }

  private static Optional<Problem> nearlyFull(
      ObservedCluster observed, String name, NamespaceStatus status, Reason reason) {
    String start = "Namespace " + name + " is nearly full: ";
    Optional<ObservedStorageUsage> fullest =
        observed.aerospike().nodes().values().stream()
            .flatMap(
                node ->
                    node
                        .flatMap(AerospikeNodeInfo::namespaces)
                        .known()
                        .map(all -> all.get(name))
                        .stream())
            .map(ObservedNamespace::storage)
            .max(Comparator.comparingInt(ObservedStorageUsage::indexesPercent));
    if (reason == Reason.INDEXES_NEARLY_FULL) {
      return fullest.map(storage -> new Problem(reason, name, start + storage.describeIndexes()));
    }
    // The warning outlasts the absence of the full pod, and the others' figure would contradict it.
    if (status.usedPercent() < status.limitPercent() * LEAST_NEARLY_FULL) {
      return Optional.empty();
    }
    boolean isLimitedByBlocks =
        fullest
            .filter(one -> status.limitPercent() < NamespaceLimits.of(one).configuredPercent())
            .isPresent();
    String usage =
        "%d%% of its storage is used, and the limit is %d%%%s"
            .formatted(
                status.usedPercent(),
                status.limitPercent(),
                isLimitedByBlocks ? ", because the server reserves the other blocks" : "");
    return Optional.of(new Problem(reason, name, start + usage));
  }

  /** Reports the configuration values of ready servers that differ from the spec. */
  private static Optional<Problem> drift(ObservedCluster observed, ComputationCache cache) {
    SortedMap<String, List<String>> podsByDifference = new TreeMap<>();
    List<NamespaceDefault> added =
        NamespaceDefault.addedByTakeover(observed.spec(), observed.names().defaults());
    for (Rack rack : observed.spec().racks()) {
      List<ObservedPod> pods =
          observed.pods().stream()
              .filter(pod -> pod.rack() == rack.id() && pod.isServerReady())
              // The operator is about to send such a server the values that it lacks.
              .filter(pod -> !pod.hasRestartedSinceItsSettings())
              .filter(pod -> added.stream().noneMatch(setting -> setting.isDueOn(observed, pod)))
              .toList();
      if (pods.isEmpty()) {
        continue;
      }
      ExpectedConfig expected =
          cache.get(new Computation.ExpectedValues(observed.spec(), rack, observed.names()));
      for (ObservedPod pod : pods) {
        for (String difference :
            observed
                .node(pod.name())
                .known()
                .map(node -> expected.differences(node.service().config()))
                .orElse(List.of())) {
          podsByDifference.computeIfAbsent(difference, _ -> new ArrayList<>()).add(pod.name());
        }
      }
    }
    if (podsByDifference.isEmpty()) {
      return Optional.empty();
    }
    String shown =
        podsByDifference.entrySet().stream()
            .limit(MAX_DIFFERENCES)
            .map(
                one ->
                    String.join(", ", one.getValue())
                        + (one.getValue().size() == 1 ? " runs " : " run ")
                        + one.getKey())
            .collect(Collectors.joining("; "));
    int more = podsByDifference.size() - MAX_DIFFERENCES;
    String message = more > 0 ? shown + "; and " + more + " more" : shown;
    // A hold looks like a manual pause if the limit of incoming migrations was set during it.
    boolean isPaused =
        observed.aerospike().nodes().values().stream()
            .flatMap(node -> node.known().stream())
            .map(node -> node.service().config())
            .anyMatch(
                config ->
                    config.has(RunningConfig.SERVICE, MigrationRequest.THREADS, "0")
                        && !MigrationRequest.isHeld(config));
    Advice advice = isPaused ? Advice.of(END_PAUSE) : Reason.CONFIG_DRIFT.advice();
    return Optional.of(new Problem(Reason.CONFIG_DRIFT, "", message, advice));
  }
}
