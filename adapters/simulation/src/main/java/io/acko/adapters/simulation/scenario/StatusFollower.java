package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates a user who waits until the status stops changing, and then follows the advice in it. If
 * the status gives no advice, or advice that does not help, the cluster does not converge.
 */
final class StatusFollower {
  private static final Duration READ_INTERVAL = Duration.ofMinutes(2);
  private static final Duration PVC_INTERVAL = Duration.ofSeconds(20);
  private static final Pattern STALE_PVC =
      Pattern.compile("PVC (\\S+) holds stale data.*Last resort: delete PVC \\1");
  private static final Pattern UNUSED_PVCS =
      Pattern.compile("no pod would use the PVCs (.+), which");
  private static final Pattern RACK = Pattern.compile("rack ([1-9]\\d*)");
  private static final Pattern IGNORABLE =
      Pattern.compile("(?:raising|loss with) (spec\\.rackConfig\\.maxIgnorablePods)");
  private static final Pattern NODE =
      Pattern.compile("provide a Kubernetes node and volumes for ([\\w-]+)");
  private static final String LACKS_NODES = "the scale-up cannot finish";
  private static final Pattern INFO_COMMAND = Pattern.compile("asinfo -v '([^']+)'");

  private static final Pattern THRESHOLD =
      Pattern.compile("deleted records return.*set evict-used-pct to (\\d+)");

  private final SimulationEnvironment env;
  private final DiskHistory disks;
  private String previous = "";
  private int ignorablePods;

  StatusFollower(SimulationEnvironment env) {
    this.env = env;
    this.disks = new DiskHistory(env.aerospike().mesh());
  }

  /** Reads the status until the cluster is deleted. */
  void start() {
    env.user()
        .cluster()
        .ifPresent(
            cluster -> {
              String text =
                  Stream.concat(
                          cluster.clusterStatus().conditionList().stream().map(Condition::message),
                          cluster.clusterStatus().problems().stream().map(ProblemText::of))
                      .collect(Collectors.joining("\n"));
              if (text.equals(previous)) {
                follow(text);
              }
              previous = text;
              env.engine().after(READ_INTERVAL, this::start);
            });
  }

  /** Deletes each PVC that the status calls stale, until the run ends. */
  void deleteStalePvcs() {
    blocked().stream()
        .flatMap(blocked -> find(STALE_PVC, ProblemText.withoutAction(blocked)).stream())
        .filter(pvc -> env.user().pods().stream().noneMatch(pod -> pod.pvcNames().contains(pvc)))
        .forEach(pvc -> env.user().delete(Kinds.PVC, pvc));
    env.engine().after(PVC_INTERVAL, this::deleteStalePvcs);
  }

  /** Puts back each rack whose PVCs a recreated cluster would not use, until the run ends. */
  void restoreRacks() {
    boolean isStatusCurrent =
        env.user()
            .cluster()
            .filter(cluster -> cluster.clusterStatus().observedGeneration() == cluster.generation())
            .isPresent();
    blocked().filter(_ -> isStatusCurrent).ifPresent(this::restoreRacks);
    env.engine().after(PVC_INTERVAL, this::restoreRacks);
  }

  /**
   * The simulated user does not remember former storage settings. If the spec has the racks
   * already, the user therefore takes the last resort and deletes the PVCs.
   */
  private void restoreRacks(Problem problem) {
    Optional<String> pvcs = find(UNUSED_PVCS, problem.message());
    if (pvcs.isEmpty()) {
      return;
    }
    ClusterSpec spec = ClusterSpec.read(env.user().spec().build());
    List<Integer> missing =
        RACK.matcher(problem.advice().action())
            .results()
            .map(match -> Integer.valueOf(match.group(1)))
            .filter(id -> spec.rack(id).isEmpty())
            .toList();
    if (missing.isEmpty()) {
      List.of(pvcs.get().split(", ", -1)).forEach(pvc -> env.user().delete(Kinds.PVC, pvc));
      return;
    }
    missing.forEach(env.user().spec()::addRack);
    env.user().applySpec();
  }

  /**
   * Reads the status regularly until the run ends. If the status advises an {@code asinfo} command,
   * sends that command to one ready pod. Also sets the {@link #advisedThreshold} in the spec.
   */
  void runInfoCommands() {
    env.operator().addListener(disks);
    env.aerospike().mesh().listen(disks);
    followCapacityAdvice();
  }

  private void followCapacityAdvice() {
    advisedThreshold().ifPresent(this::setThreshold);
    advisedInfoCommand()
        .ifPresent(
            command ->
                env.user().pods().stream()
                    .filter(pod -> pod.pod().ready())
                    .findFirst()
                    .ifPresent(pod -> env.aerospike().info(pod.key(), command)));
    env.engine().after(READ_INTERVAL, this::followCapacityAdvice);
  }

  /**
   * Returns the value of {@code evict-used-pct} (the threshold for record eviction) that the status
   * advises. The simulated user follows this advice only if the {@link DiskHistory} justifies it. A
   * needless wait therefore never ends, and fails the run.
   */
  private Optional<Long> advisedThreshold() {
    return blocked()
        .flatMap(blocked -> find(THRESHOLD, Problem.describe(List.of(blocked))))
        .filter(_ -> disks.mayReachThreshold(desiredThreshold()))
        .map(Long::parseLong);
  }

  private long desiredThreshold() {
    return env.user()
        .spec()
        .build()
        .objects("aerospikeConfig", "namespaces")
        .flatMap(namespace -> namespace.map("storage-engine").integer("evict-used-pct").stream())
        .findFirst()
        .orElse(0);
  }

  private void setThreshold(long percent) {
    env.user().spec().storageEngine(JsonObject.build().put("evict-used-pct", percent).build());
    env.user().applySpec();
  }

  /** Returns whether {@link #runInfoCommands} would act on the present status. */
  boolean hasAdviceToFollow() {
    return advisedInfoCommand().isPresent() || advisedThreshold().isPresent();
  }

  private Optional<String> advisedInfoCommand() {
    return blocked().flatMap(blocked -> find(INFO_COMMAND, Problem.describe(List.of(blocked))));
  }

  /**
   * Reads the status regularly, and unblocks a scale-down in two cases:
   *
   * <ul>
   *   <li>The operator rolled the scale-down back, and records really were lost. The operator tries
   *       again only after a spec change, so the user sets and clears {@code spec.paused}.
   *   <li>A scale-down to one pod keeps waiting for an unready pod that may hold data. The user
   *       follows the advice in the status.
   * </ul>
   */
  void decideScaleDowns(BooleanSupplier lostRecords) {
    String reason = blocked().map(problem -> problem.reason().text()).orElse("");
    if (reason.equals("ScaleDownRolledBack") && lostRecords.getAsBoolean()) {
      for (boolean paused : List.of(true, false)) {
        env.user()
            .edit(
                cluster ->
                    cluster.with("spec", cluster.map("spec").with("paused", JsonValue.of(paused))));
      }
    } else if (reason.equals("UnreadyPodMayHoldData")
        && reason.equals(previous)
        && env.user().spec().size() == 1) {
      follow(ProblemText.withoutAction(blocked().orElseThrow()));
    }
    previous = reason;
    env.engine().after(READ_INTERVAL, () -> decideScaleDowns(lostRecords));
  }

  private Optional<Problem> blocked() {
    return env.user()
        .cluster()
        .flatMap(
            cluster ->
                cluster.clusterStatus().problems().stream()
                    .filter(problem -> problem.condition() == ConditionType.DISRUPTION_BLOCKED)
                    .findFirst());
  }

  /**
   * Follows one piece of advice from the status text. Adding a Kubernetes node is the last choice.
   */
  private void follow(String text) {
    Optional<String> pvc = find(STALE_PVC, text);
    if (pvc.isPresent()) {
      env.user().delete(Kinds.PVC, pvc.get());
    } else if (find(IGNORABLE, text).isPresent()) {
      env.user().spec().maxIgnorablePods(++ignorablePods);
      env.user().applySpec();
    } else if (NODE.matcher(text).results().anyMatch(match -> isDesired(match.group(1)))
        || text.contains(LACKS_NODES)) {
      addNode();
    }
  }

  /**
   * Returns whether the pod is in the spec. Adding a Kubernetes node for any other pod is not an
   * acceptable remedy.
   */
  private boolean isDesired(String pod) {
    ClusterSpec spec = ClusterSpec.read(env.user().spec().build());
    ObjectNames names = new ObjectNames(SimulationEnvironment.CLUSTER);
    return IntStream.range(0, spec.racks().size())
        .anyMatch(
            i ->
                IntStream.range(0, spec.rackSizes().get(i))
                    .anyMatch(ordinal -> names.pod(spec.racks().get(i).id(), ordinal).equals(pod)));
  }

  private void addNode() {
    List<String> nodes = new ArrayList<>(env.kubernetes().nodes());
    String added = "host-" + nodes.size();
    env.engine().addTrace("user", "adds node", added);
    nodes.add(added);
    env.kubernetes().setNodes(nodes);
    env.kubernetes().setCapacity(added, NodeCapacity.ONE_POD);
  }

  private static Optional<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(match -> match.group(1));
  }
}
