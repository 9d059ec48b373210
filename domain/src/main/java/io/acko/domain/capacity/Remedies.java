package io.acko.domain.capacity;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.capacity.LargerSizes.Target;
import io.acko.domain.capacity.LargerSizes.Value;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ShellWord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the edits that make room, for a change that is blocked because the records would not fit,
 * or for a cluster that lacks {@link Headroom}.
 *
 * <p>It tries more pods, higher limits, larger storage and a restart with empty storage (a refill).
 * It repeats the forecast for each candidate, and suggests the smallest value with which the
 * records fit.
 */
final class Remedies {
  /**
   * The advice allows for 3% more data, so that it is still enough by the time the user follows it.
   */
  private static final double RESERVE = 1.03;

  private static final int MAX_ENLARGEMENT = 1024;

  /** The server rejects a {@code filesize} above 2 TiB. */
  private static final long MAX_FILE_MEBIBYTES = 2L << 20;

  private static final Remedy WAIT =
      new Remedy(Remedy.Kind.WAIT, "wait until then", /* missingNodes= */ 0);

  private final ClusterCapacity measured;
  private final Assessment assessment;
  private final List<Usage> breaches;
  private final SchedulingRoom room;
  private final Predicate<String> isRestarted;

  /** Settings with their new values, and the layout that has them. */
  private record Edit(List<Value> values, Layout layout) {}

  Remedies(Assessment assessment, SchedulingRoom room) {
    this(assessment, room, _ -> true);
  }

  /**
   * @param isRestarted whether a pod ever restarts for an edit, and so gets larger storage
   */
  Remedies(Assessment assessment, SchedulingRoom room, Predicate<String> isRestarted) {
    this.isRestarted = isRestarted;
    this.room = room;
    this.measured = assessment.before();
    this.assessment = assessment.grownBy(RESERVE);
    this.breaches = this.assessment.breaches();
  }

  /**
   * Returns the remedies. One that needs more Kubernetes nodes is listed only if no other helps.
   */
  List<Remedy> find() {
    if (breaches.isEmpty()) {
      return List.of();
    }
    Optional<Usage> cutoff = breaches.stream().filter(Remedies::isCutoff).findFirst();
    if (cutoff.isPresent()) {
      return endCutoff(cutoff.get().namespace());
    }
    List<Remedy> all =
        Stream.of(morePods(), higherLimits(), largerStorage(), refill())
            .flatMap(Optional::stream)
            // The remedies are joined with "or", and those that need a revert come last. In "revert
            // the
            // edit, do A, or do B", the user could think that B needs the revert too.
            .sorted(Comparator.comparing(remedy -> remedy.kind() == Remedy.Kind.ACT_AFTER_REVERT))
            .toList();
    List<Remedy> possible = all.stream().filter(remedy -> remedy.missingNodes() == 0).toList();
    return possible.isEmpty() ? all : possible;
  }

  private boolean fits(Layout layout) {
    return assessment.with(layout).breaches().isEmpty();
  }

  private static boolean isCutoff(Usage breach) {
    return breach.limit() == Limit.EVICTION_CUTOFF;
  }

  /**
   * Returns the remedies for an eviction cutoff. After a record eviction, a starting server drops
   * all records that expire before that cutoff time. The user can wait until then, or reset the
   * cutoff. After a reset, a start loads the evicted records again, so more room may be needed
   * first.
   */
  private List<Remedy> endCutoff(String namespace) {
    String command = new AdminCommand.EvictionReset(namespace).command().text();
    Remedy reset = Remedy.of("run asinfo -v " + ShellWord.quoted(command) + " in one pod");
    Assessment afterReset = assessment.withoutCutoff(namespace);
    boolean fitsAfterReset =
        afterReset.breaches().stream().noneMatch(breach -> breach.namespace().equals(namespace));
    if (breaches.stream().allMatch(Remedies::isCutoff)) {
      return fitsAfterReset ? List.of(WAIT, reset) : List.of(WAIT);
    }
    if (fitsAfterReset) {
      return List.of(reset);
    }

    return new Remedies(afterReset, room, isRestarted)
        .find().stream()
            .filter(remedy -> remedy.kind() != Remedy.Kind.WAIT)
            .map(remedy -> remedy.followedBy(reset))
            .toList();
  }

  private Optional<Remedy> morePods() {
    int present = assessment.before().layout().nodes().size();
    if (assessment.change() == Assessment.Change.REMOVAL) {
      return Optional.of(Remedy.of("keep " + present + " pods"));
    }
    Layout layout = assessment.after();
    for (int size = present + 1; size <= ClusterSpec.MAX_SIZE; size++) {
      layout = layout.withMore(List.of("pod " + size));
      if (fits(layout)) {
        // A size that also ends the warning is better, unless only the smaller one is possible.
        int ample = Math.max(size, sizeWithoutWarning());
        boolean onlySmaller =
            room.missingNodes(present, size) == 0 && room.missingNodes(present, ample) > 0;
        return Optional.of(inOwnChange(scaleUp(present, onlySmaller ? size : ample)));
      }
    }
    return Optional.empty();
  }

  private Remedy scaleUp(int from, int to) {
    int missing = room.missingNodes(from, to);
    return new Remedy(
        Remedy.Kind.ACT,
        SchedulingRoom.afterProviding(missing, "raise spec.size to " + to),
        missing);
  }

  /**
   * Returns the size that the capacity warnings advise, or 0. A restart that would stop writes
   * comes with such a warning, and one edit should end both.
   */
  private int sizeWithoutWarning() {
    if (assessment.change() != Assessment.Change.ABSENCE
        && assessment.change() != Assessment.Change.START) {
      return 0;
    }
    return new Headroom(measured, assessment.breaches(Limit.Outcome.STOPS_WRITES).keySet())
        .size()
        .orElse(0);
  }

  /**
   * Returns one edit after which no breach is left; empty if there is none, or none is needed. The
   * edit raises sizes and not percentages, because a higher percentage only uses up the reserve.
   */
  Optional<LargerSizes> settingsFor(Function<Layout, List<Usage>> breachesOf) {
    Layout layout = assessment.after();
    List<Value> edits = new ArrayList<>();
    for (Usage first : new Forecast(breachesOf.apply(layout)).peaks()) {
      Function<Layout, Optional<Usage>> worst =
          other ->
              breachesOf.apply(other).stream()
                  .filter(usage -> hasSameCure(first, usage))
                  .max(Comparator.comparingDouble(Usage::ratio));
      Optional<Usage> breach = worst.apply(layout);
      if (breach.isEmpty()) {
        continue;
      }
      Optional<Edit> edit =
          sizeBehind(first.limit()) == Limit.USED
              ? enlarge(first, layout, other -> worst.apply(other).isEmpty())
              : raise(asSize(breach.get(), layout), layout);
      if (edit.isEmpty()) {
        return Optional.empty();
      }
      edits.addAll(0, edit.get().values());
      layout = edit.get().layout();
    }
    return edits.isEmpty() || !breachesOf.apply(layout).isEmpty()
        ? Optional.empty()
        : Optional.of(new LargerSizes(edits));
  }

  /** Returns whether the same size decides both usages. */
  static boolean hasSameCure(Usage one, Usage other) {
    return sizeBehind(one.limit()) == sizeBehind(other.limit())
        && one.namespace().equals(other.namespace())
        && one.set().equals(other.set());
  }

  /** Returns the limit that stands for the size of which this limit is a percentage. */
  private static Limit sizeBehind(Limit limit) {
    return switch (limit) {
      case EVICT_USED, USED, AVAILABLE, FREE_BLOCKS -> Limit.USED;
      case EVICT_INDEXES, INDEXES -> Limit.INDEXES;
      case SYSTEM_MEMORY, POD_MEMORY -> Limit.POD_MEMORY;
      case EVICTION_CUTOFF, SET_RECORDS, SET_BYTES -> limit;
    };
  }

  /** Converts the breach of a percentage into a breach of the size that must grow instead. */
  private static Usage asSize(Usage breach, Layout layout) {
    Limit limit = sizeBehind(breach.limit());
    double size =
        limit == Limit.POD_MEMORY
            ? layout.node(breach.pod()).orElseThrow().memory().podLimitBytes()
            : breach.whole();
    return new Usage(
        breach.pod(), breach.namespace(), breach.set(), limit, size * breach.ratio(), size, size);
  }

  private Optional<Remedy> higherLimits() {
    Layout layout = assessment.after();
    List<Value> edits = new ArrayList<>();
    // Each edit removes at least one breach.
    for (int i = 0; i < breaches.size() && !fits(layout); i++) {
      Optional<Edit> edit = raise(assessment.with(layout).breaches().getFirst(), layout);
      if (edit.isEmpty()) {
        return Optional.empty();
      }
      edits.addAll(edit.get().values());
      layout = edit.get().layout();
    }
    return fits(layout) ? Optional.of(settingChange(edits)) : Optional.empty();
  }

  /** Returns an edit that moves the breached limit just beyond the expected usage, if possible. */
  private Optional<Edit> raise(Usage breach, Layout layout) {
    long percent = (long) (100 * breach.expected() / breach.whole()) + 1;
    long mebibytes = roundedUp(breach.expected() / Usage.MEBIBYTE);
    long bytes = mebibytes * Usage.MEBIBYTE;
    long records = roundedUp(breach.expected());
    return switch (breach.limit()) {
      // The eviction threshold must stay below the usage at which writes stop. Otherwise the server
      // would never evict records.
      case EVICT_USED ->
          percent < limits(breach).limitPercent()
              ? percentage(breach, layout, CapacitySetting.EVICT_USED, percent)
              : Optional.empty();
      case EVICT_INDEXES ->
          percentage(breach, layout, CapacitySetting.EVICT_INDEXES_MEMORY, percent);
      case USED -> percentage(breach, layout, CapacitySetting.USED_LIMIT, percent);
      case AVAILABLE -> percentage(breach, layout, CapacitySetting.AVAILABLE_LIMIT, 100 - percent);
      case SYSTEM_MEMORY ->
          percentage(breach, layout, CapacitySetting.SYSTEM_MEMORY_LIMIT, percent);
      case INDEXES ->
          edit(
              breach,
              bytes,
              mebibytes + "M",
              layout,
              limits -> limits.with(CapacitySetting.INDEXES_MEMORY_BUDGET, bytes));
      case SET_RECORDS ->
          edit(
              breach,
              records,
              String.valueOf(records),
              layout,
              limits ->
                  limits.withQuota(
                      breach.set(), quota -> new NamespaceLimits.Quota(records, quota.bytes())));
      case SET_BYTES ->
          edit(
              breach,
              bytes,
              mebibytes + "M",
              layout,
              limits ->
                  limits.withQuota(
                      breach.set(), quota -> new NamespaceLimits.Quota(quota.records(), bytes)));
      case POD_MEMORY ->
          canRestart()
              ? Optional.of(
                  new Edit(
                      List.of(podMemory(breach, mebibytes)),
                      restartedWith(layout, node -> node.withPodLimit((double) bytes))))
              : Optional.empty();
      case EVICTION_CUTOFF, FREE_BLOCKS -> Optional.empty();
    };
  }

  private Optional<Edit> percentage(
      Usage breach, Layout layout, CapacitySetting setting, long value) {
    if (value <= 0 || value >= 100) {
      return Optional.empty();
    }
    return edit(
        breach, value, String.valueOf(value), layout, limits -> limits.with(setting, value));
  }

  private Optional<Edit> edit(
      Usage breach,
      long amount,
      String value,
      Layout layout,
      UnaryOperator<NamespaceLimits> change) {
    String owner = breach.set().isEmpty() ? "" : " of set " + breach.set();
    String text = breach.limit().setting() + owner + " to " + value + in(breach);
    return Optional.of(
        new Edit(
            List.of(new Value(Target.LIMIT, breach, amount, text, "")),
            layout.withLimits(breach.namespace(), change)));
  }

  private static Value podMemory(Usage breach, long mebibytes) {
    String text = "%s to %dMi".formatted(Limit.POD_MEMORY.setting(), mebibytes);
    return new Value(Target.POD_MEMORY, breach, mebibytes * Usage.MEBIBYTE, text, "");
  }

  private Optional<Remedy> largerStorage() {
    Usage breach = breaches.getFirst();
    if (limits(breach).medium() == NamespaceLimits.Medium.DEVICES || !canRestart()) {
      return Optional.empty();
    }
    return enlarge(breach, assessment.after(), this::fits)
        .map(edit -> settingChange(edit.values()));
  }

  /** Returns the edit for the smallest storage that fits. */
  private Optional<Edit> enlarge(Usage breach, Layout layout, Predicate<Layout> fits) {
    NamespaceLimits limits = limits(breach);
    long step = limits.parts() * NamespaceLimits.BLOCK_BYTES;
    LongFunction<Layout> enlarged =
        blocks ->
            restartedWith(
                layout,
                node -> node.withLimits(breach.namespace(), one -> one.withAtLeast(blocks * step)));
    LongPredicate isEnough = blocks -> fits.test(enlarged.apply(blocks));
    long tooFew = limits.totalBytes() / step;
    long enough = tooFew * MAX_ENLARGEMENT;
    if (!isEnough.test(enough)) {
      return Optional.empty();
    }
    while (enough - tooFew > 1) {
      long middle = (tooFew + enough) / 2;
      if (isEnough.test(middle)) {
        enough = middle;
      } else {
        tooFew = middle;
      }
    }
    boolean onDisk = limits.medium() != NamespaceLimits.Medium.MEMORY;
    long blocks = roundedUp((double) (enough - 1));
    long mebibytes = blocks * (onDisk ? NamespaceLimits.BLOCK_BYTES : step) / Usage.MEBIBYTE;
    if ((onDisk && mebibytes > MAX_FILE_MEBIBYTES) || enlarged.apply(blocks).exceedsDataLimit()) {
      return Optional.empty();
    }
    long bytes = mebibytes * Usage.MEBIBYTE;
    Value value =
        switch (limits.medium()) {
          case FILES ->
              new Value(
                  Target.FILE_SIZE,
                  breach,
                  bytes,
                  "filesize to %dM%s".formatted(mebibytes, in(breach)),
                  " and raise the volume's size if the spec has less than %dMi for %s"
                      .formatted(mebibytes, limits.parts() == 1 ? "the file" : "each file"));
          case MEMORY ->
              new Value(
                  Target.DATA_SIZE,
                  breach,
                  bytes,
                  "data-size to %dM%s".formatted(mebibytes, in(breach)),
                  "");
          case DEVICES ->
              new Value(
                  Target.DEVICE_SIZE,
                  breach,
                  bytes,
                  "the volume size of each device to %dMi%s".formatted(mebibytes, in(breach)),
                  ", then run acko restart");
        };
    Edit edit = new Edit(List.of(value), enlarged.apply(blocks));
    return Optional.of(limits.inMemory() ? withMemory(edit, breach) : edit);
  }

  /**
   * Adds a higher memory limit if the larger storage needs it, because validation requires that.
   */
  private static Edit withMemory(Edit storage, Usage breach) {
    NodeCapacity node = storage.layout().node(breach.pod()).orElseThrow();
    Map<String, NamespaceLimits> limits = new TreeMap<>();
    node.namespaces().forEach((name, one) -> limits.put(name, one.limits()));
    double needed = (double) Sizing.memoryBytes(limits);
    if (node.memory().podLimitBytes() == 0 || needed <= node.memory().podLimitBytes()) {
      return storage;
    }
    Value memory = podMemory(breach, roundedUp(needed / Usage.MEBIBYTE));
    return new Edit(
        Stream.concat(Stream.of(memory), storage.values().stream()).toList(),
        storage.layout().withEach(one -> one.withPodLimit(needed)));
  }

  /**
   * Suggests a refill if the records then fit. A refill can help because a pod that starts empty
   * loads no deleted records.
   */
  private Optional<Remedy> refill() {
    Layout layout = assessment.after();
    long starting = layout.nodes().stream().filter(NodeCapacity::starts).count();

    Layout emptied =
        layout.withEach(node -> node.starts() ? node.restarted(node.namespaces().keySet()) : node);
    if (starting == 0 || !layout.holdsAllReplicasWithout(starting) || !fits(emptied)) {
      return Optional.empty();
    }
    return Optional.of(Remedy.of("for a restart, use spec.lifecycle.onPlannedRestart: Refill"));
  }

  /**
   * Applies an edit that needs a restart. In a rolling restart, the nodes that have not started yet
   * keep their storage and memory.
   */
  private Layout restartedWith(Layout layout, UnaryOperator<NodeCapacity> edit) {
    if (assessment.change() != Assessment.Change.START) {
      return layout.withEach(edit);
    }
    return layout.withEach(node -> node.starts() ? edit.apply(node) : node);
  }

  /**
   * Returns whether a rolling restart is possible with the present room. Larger storage and more
   * memory take effect only through a restart, so they are suggested only if a restart is possible.
   */
  private boolean canRestart() {
    if (assessment.change() == Assessment.Change.START
        || assessment.change() == Assessment.Change.LIMITS) {
      return true;
    }
    return assessment.before().allowsRestart()
        && breaches.stream().map(Usage::pod).allMatch(isRestarted);
  }

  private Remedy settingChange(List<Value> values) {
    Remedy remedy = Remedy.of(new LargerSizes(values).text());
    return assessment.change() == Assessment.Change.LIMITS ? remedy : inOwnChange(remedy);
  }

  /**
   * Adds the advice to revert the user's edit first, where that is needed. If the records do not
   * fit with a new replication factor or limit, the operator blocks the whole spec. A remedy in
   * that spec, such as more pods, would be blocked too, so it must be a separate change.
   */
  private Remedy inOwnChange(Remedy remedy) {
    return switch (assessment.change()) {
      case REPLICAS, LIMITS -> remedy.afterRevert();
      case ABSENCE, START, REMOVAL, RESTORE -> remedy;
    };
  }

  private String in(Usage breach) {
    return assessment.loads().size() > 1 ? " in namespace " + breach.namespace() : "";
  }

  private NamespaceLimits limits(Usage breach) {
    return assessment
        .after()
        .node(breach.pod())
        .map(node -> node.namespaces().get(breach.namespace()))
        .orElseThrow()
        .limits();
  }

  /**
   * Rounds up to the next number with two significant digits, such as 1,234 to 1,300, so that a
   * message rarely changes.
   */
  private static long roundedUp(double value) {
    long unit = 1;
    while (value / unit >= 100) {
      unit *= 10;
    }
    return ((long) (value / unit) + 1) * unit;
  }
}
