package io.acko.domain.capacity;

import io.acko.domain.observation.SchedulingRoom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Determines whether the records still fit after one change, such as the removal of a pod.
 *
 * <p>It compares the {@link Forecast} after the change with the present usage. A limit that the
 * change would reach, or exceed further, is called a breach. When one pod is away, a breach can
 * often be avoided by a hold: the other nodes pause migrations instead of copying that pod's
 * records.
 *
 * @param situation when the forecast applies, such as "without demo-0-1"
 * @param loads the records after the change
 */
public record Assessment(
    Change change,
    String situation,
    ClusterCapacity before,
    Map<String, Load> loads,
    Layout after) {

  /** The kinds of change, which differ in what can make them fit. */
  public enum Change {
    /** Pods are away, and the others copy their records. */
    ABSENCE,
    /** Servers start, on their old storage or on new storage. */
    START,
    REMOVAL,
    REPLICAS,
    /** A size or a limit is edited. */
    LIMITS,
    /**
     * A backup is restored. This forecast has no safety margin, so that a backup fits into the
     * cluster from which it was taken.
     */
    RESTORE
  }

  public Forecast forecast() {
    return Forecast.of(
        loads, after, change == Change.RESTORE ? Forecast.Margin.NONE : Forecast.Margin.INCLUDED);
  }

  /**
   * Returns the usage that the nodes will really have. It differs from {@link #forecast} only
   * during a hold. The forecast assumes that the nodes copy the records of the absent pod, but
   * during a hold they keep their present usage.
   */
  public Forecast expected() {
    if (!isHeld()) {
      return forecast();
    }
    return new Forecast(
        before.forecast().usages().stream()
            .filter(usage -> after.node(usage.pod()).isPresent())
            .toList());
  }

  /** Returns the limits that the change would reach, or exceed further. */
  public List<Usage> breaches() {
    Forecast forecast = forecast();
    List<Usage> reached = forecast.reached();
    if (reached.isEmpty() || change == Change.RESTORE) {
      return reached;
    }
    List<Usage> worse = forecast.worseThan(before.forecast());
    return reached.stream().filter(usage -> worse.contains(usage) || preventsStart(usage)).toList();
  }

  /**
   * Returns whether this usage keeps a server from starting. A running server can exceed a memory
   * limit, but a starting server aborts when it loads the same records from disk (8.1.2).
   */
  private boolean preventsStart(Usage usage) {
    return (usage.limit() == Limit.INDEXES || usage.limit() == Limit.SYSTEM_MEMORY)
        && after
            .node(usage.pod())
            .filter(NodeCapacity::starts)
            .map(node -> node.namespaces().get(usage.namespace()))
            .filter(NodeStorage::hasRecordsOnDisk)
            .isPresent();
  }

  /**
   * Returns whether a hold of migrations postpones the breaches until the pod is back. The breaches
   * then occur only if the hold ends before the pod is back.
   */
  public boolean isHeld() {
    return before.holds() == HoldSupport.AVAILABLE && needsHold();
  }

  /** Returns whether each breach is on a node that keeps running, and so keeps its old limits. */
  public boolean breachesOnlyRunningNodes() {
    return breaches().stream()
        .flatMap(breach -> after.node(breach.pod()).stream())
        .noneMatch(NodeCapacity::starts);
  }

  /**
   * Returns whether a server would reach its pod's memory limit, and so be killed. The stop-writes
   * limits do not prevent that, because migrations ignore them.
   */
  public boolean exhaustsMemory() {
    return breaches().stream().anyMatch(breach -> breach.limit() == Limit.POD_MEMORY);
  }

  /**
   * Returns whether there are breaches that a hold could avoid. A hold is used only if exactly one
   * pod is away, so that no record lacks more than one replica for long.
   */
  private boolean needsHold() {
    return change == Change.ABSENCE
        && after.nodes().size() == before.layout().nodes().size() - 1
        && !breaches().isEmpty()
        && !exhaustsMemory();
  }

  /**
   * If a hold would avoid the breaches but is not available, returns why the hold is unavailable.
   */
  public Optional<String> holdObstacle() {
    return needsHold() && !isHeld() ? Optional.of(before.holds().obstacle()) : Optional.empty();
  }

  /** Returns, for each namespace, the first breach with this outcome. */
  public SortedMap<String, Usage> breaches(Limit.Outcome outcome) {
    SortedMap<String, Usage> first = new TreeMap<>();
    breaches().stream()
        .filter(breach -> breach.limit().outcome() == outcome)
        .forEach(breach -> first.putIfAbsent(breach.namespace(), breach));
    return first;
  }

  /**
   * Returns alternative edits, each of which is just enough to make the records fit; empty if there
   * are none. The Kubernetes nodes are not considered.
   */
  public List<String> remedies() {
    return new Remedies(this, SchedulingRoom.UNKNOWN).find().stream().map(Remedy::text).toList();
  }

  /** Returns the remedies that suit the Kubernetes nodes, as one clause. */
  public String advice(SchedulingRoom room) {
    return clause(new Remedies(this, room).find());
  }

  private static String clause(List<Remedy> remedies) {
    return remedies.isEmpty()
        ? "neither a higher limit nor more pods would be enough, so add storage"
        : remedies.stream().map(Remedy::text).collect(Collectors.joining(", or "));
  }

  /**
   * Like {@link #advice(SchedulingRoom)}, but does not ask for room that the spec already has.
   *
   * @param size the number of pods in the spec
   * @param specified gives a node the limits of the spec
   * @param restartsFirst whether the pods can restart before this change, which larger storage and
   *     more memory require
   * @param isRestarted whether a pod ever restarts for an edit. The pods of a removed rack do not
   */
  public String advice(
      SchedulingRoom room,
      int size,
      UnaryOperator<NodeCapacity> specified,
      boolean restartsFirst,
      Predicate<String> isRestarted) {
    int added = change == Change.REMOVAL ? 0 : Math.max(0, size - before.layout().nodes().size());
    boolean restarts = restartsFirst && (change == Change.START || before.allowsRestart());
    UnaryOperator<Layout> withRoom =
        layout ->
            layout.nodes().isEmpty()
                ? layout
                : layout
                    .withEach(node -> node.raisedTo(specified.apply(node), restarts))
                    .withSize(layout.nodes().size() + added);
    Assessment later =
        new Assessment(
            change,
            situation,
            before.with(withRoom.apply(before.layout())),
            loads,
            withRoom.apply(after));
    return later.breaches().isEmpty()
        ? "the spec already has enough room for this, once all its pods run and have its settings"
        : clause(new Remedies(later, room, isRestarted).find());
  }

  /** Returns the part of a message that states when the breach would occur. */
  public String circumstances() {
    return isHeld() ? "if the hold of migrations ends " + situation : situation;
  }

  /** Describes a breach with its outcome, the expected figure and the setting. */
  public String describe(Usage breach) {
    String outcome = breach.evicts() ? "evict records" : "stop writes";
    return "namespace %s would %s %s: it would %s"
        .formatted(breach.namespace(), outcome, circumstances(), breach.describe());
  }

  /** Describes a breach and what avoids it. */
  public String explain(Usage breach, SchedulingRoom room) {
    return describe(breach) + "; " + advice(room);
  }

  /** Returns the same change after {@code eviction-reset}, which lets evicted records return. */
  public Assessment withoutCutoff(String namespace) {
    SortedMap<String, Load> changed = new TreeMap<>(loads);
    changed.computeIfPresent(namespace, (_, load) -> load.withoutCutoff());
    return new Assessment(
        change,
        situation,
        before,
        changed,
        after.withEach(node -> node.withStorage(namespace, NodeStorage::withoutCutoff)));
  }

  /** Returns the same forecast, whose description names the absent pods, if there are any. */
  public Assessment notingAbsent(List<String> pods) {
    return pods.isEmpty()
        ? this
        : new Assessment(
            change, situation + " " + ClusterCapacity.absenceOf(pods), before, loads, after);
  }

  /** Returns the cluster after this change, as the starting point for the next change. */
  public ClusterCapacity completed() {
    return new ClusterCapacity(loads, after.withEach(NodeCapacity::running), before.holds());
  }

  Assessment with(Layout other) {
    return new Assessment(change, situation, before, loads, other);
  }

  Assessment grownBy(double factor) {
    return new Assessment(
        change,
        situation,
        before.grownBy(factor),
        new ClusterCapacity(loads, after, before.holds()).grownBy(factor).loads(),
        after);
  }
}
