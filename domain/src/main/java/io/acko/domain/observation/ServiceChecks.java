package io.acko.domain.observation;

import static io.acko.domain.observation.ServiceStatistic.BATCH_BUFFERS;
import static io.acko.domain.observation.ServiceStatistic.BATCH_ERRORS;
import static io.acko.domain.observation.ServiceStatistic.CONNECTIONS;
import static io.acko.domain.observation.ServiceStatistic.EVICTED;
import static io.acko.domain.observation.ServiceStatistic.EXPLAINED_WRITE_ERRORS;
import static io.acko.domain.observation.ServiceStatistic.FORBIDDEN;
import static io.acko.domain.observation.ServiceStatistic.KEY_BUSY;
import static io.acko.domain.observation.ServiceStatistic.LONG_QUERIES;
import static io.acko.domain.observation.ServiceStatistic.READ_ERRORS;
import static io.acko.domain.observation.ServiceStatistic.RECORD_TOO_BIG;
import static io.acko.domain.observation.ServiceStatistic.SETS;
import static io.acko.domain.observation.ServiceStatistic.UDF_ERRORS;
import static io.acko.domain.observation.ServiceStatistic.WRITES;
import static io.acko.domain.observation.ServiceStatistic.WRITE_ERRORS;
import static io.acko.domain.observation.ServiceStatistic.WRITE_QUEUE;
import static io.acko.domain.observation.ServiceStatistic.WRITE_TIMEOUTS;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.failure.Advice;
import io.acko.domain.spec.ShellWord;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether an Aerospike node, or one namespace on it, refuses client requests or drops
 * records because of its own state or configuration (servers 8.0 and 8.1). Examples are full
 * storage and too many connections. Each finding is a {@link ServiceFault}.
 */
final class ServiceChecks {
  /**
   * How long a fault is still reported after it was last seen, so that an intermittent fault is
   * reported only once.
   */
  private static final Duration HOLD = Duration.ofMinutes(5);

  private static final int CONNECTIONS_WARNING_PERCENT = 80;

  /**
   * A fault about too many connections ends immediately when the usage falls this many percentage
   * points below the threshold that raised it.
   */
  private static final int CONNECTIONS_HYSTERESIS = 5;

  /**
   * The fewest new "key busy" errors that are reported as a hot key. Any busy cluster has a few
   * collisions on a key, and clients repeat those requests.
   */
  private static final int MIN_BUSY_KEYS = 100;

  /**
   * The fewest new write timeouts that are reported. The number is low, because a client that waits
   * for each write can cause only about one timeout per second.
   */
  private static final int MIN_TIMEOUTS = 10;

  /**
   * The lowest share of the writes that must have timed out. Any busy cluster has some timeouts.
   */
  private static final int MIN_TIMEOUT_PERCENT = 5;

  private static final int MAX_NAMED_SETS = 3;

  private final ObservedCluster observed;
  private final ServiceState previous;
  private final String pod;
  private final String namespace;
  private final Instant now;
  private final AerospikeNodeInfo node;
  private final Optional<AerospikeNodeInfo> last;
  private final RunningConfig config;
  private final String section;

  /** Whether the membership of the cluster may have changed since the last reading. */
  private final boolean changesMembers;

  /**
   * Whether the rise of a counter may include requests that failed because a node joined or left.
   * Such failures do not mean that a limit was reached, or that the network is faulty.
   */
  private final boolean countsClusterChange;

  private final List<ServiceFault> faults = new ArrayList<>();

  ServiceChecks(
      ObservedCluster observed,
      ServiceState previous,
      String pod,
      String namespace,
      boolean stayedSteady,
      Instant now) {
    this.observed = observed;
    this.previous = previous;
    this.pod = pod;
    this.namespace = namespace;
    this.now = now;
    this.node = observed.node(pod).known().orElseThrow();
    this.last = Optional.ofNullable(previous.readings().get(pod));
    this.config = node.service().config();
    this.section =
        namespace.equals(ObservedService.NODE)
            ? RunningConfig.SERVICE
            : RunningConfig.namespace(namespace);
    this.changesMembers = !stayedSteady;
    this.countsClusterChange = changesMembers || !previous.hasSettled();
  }

  List<ServiceFault> run() {
    if (namespace.equals(ObservedService.NODE)) {
      connections();
      batchesAndQueries();
      return faults;
    }
    ObservedNamespace state =
        node.namespaces().known().map(all -> all.get(namespace)).orElseThrow();
    stopWrites(state);
    freeBlocks(state.storage());
    sets(state.storage());
    disks(state.storage());
    ttls(state);
    evictions(state.storage());
    requestLimits();
    writeTimeouts();
    return faults;
  }

  private void connections() {
    long limit = config.limit(section, "proto-fd-max");
    if (limit == 0) {
      return;
    }
    long percent = 100 * value(CONNECTIONS) / limit;
    String figure = percent + "% of the " + limit + " connections of proto-fd-max are in use";
    if (percent >= 100 - CONNECTIONS_HYSTERESIS) {
      hold(Reason.CONNECTIONS_REFUSED, percent >= 100, figure);
    }
    if (faults.isEmpty() && percent >= CONNECTIONS_WARNING_PERCENT - CONNECTIONS_HYSTERESIS) {
      hold(Reason.CONNECTIONS_NEAR_LIMIT, percent >= CONNECTIONS_WARNING_PERCENT, figure);
    }
  }

  private void batchesAndQueries() {
    long threads = config.limit(section, "query-threads-limit");
    if (threads > 0 && value(LONG_QUERIES) > 0) {
      hold(
          Reason.QUERY_LIMIT,
          value(LONG_QUERIES) >= threads,
          "long queries have used all " + threads + " threads of query-threads-limit");
    }
    if (value(BATCH_ERRORS) == 0) {
      return;
    }
    boolean fail = !countsClusterChange && rise(BATCH_ERRORS) > 0;
    boolean full =
        config.text(section, "batch-max-buffers-per-queue").isPresent()
            && value(BATCH_BUFFERS) >= config.limit(section, "batch-max-buffers-per-queue");
    hold(
        Reason.BATCH_QUEUES_FULL,
        fail && full,
        failed(BATCH_ERRORS, "batches", "batch-max-buffers-per-queue"));
    if (config.limit(section, "batch-max-requests") > 0) {
      hold(
          Reason.BATCH_TOO_LARGE,
          fail && !full,
          failed(BATCH_ERRORS, "batches", "batch-max-requests"));
    }
  }

  private void clockSkew() {
    String skew =
        node.host().clockSkew().known().map(one -> one.toSeconds() + " s").orElse("too large");
    String figure = "the clock skew is " + skew;
    List<ObservedPod> outliers = observed.pods().stream().filter(this::isClockOutlier).toList();
    if (outliers.isEmpty()) {
      add(Reason.CLOCK_SKEW, figure);
      return;
    }
    String pods = outliers.stream().map(ObservedPod::name).collect(Collectors.joining(", "));
    String machines =
        outliers.stream()
            .map(one -> one.nodeName().orElse("of " + one.name()))
            .distinct()
            .collect(Collectors.joining(", "));
    faults.add(
        new ServiceFault(
            Reason.CLOCK_SKEW,
            pod,
            namespace,
            figure + ", and the clock of " + pods + " differs from the others",
            Advice.of("synchronize the clock of the Kubernetes node " + machines),
            now));
  }

  /**
   * Returns whether every server that reports outliers names this pod. Beside the wrong clock, a
   * single server can also name a clock that is off by only a few milliseconds.
   */
  private boolean isClockOutlier(ObservedPod other) {
    List<List<String>> reports =
        observed.aerospike().nodes().values().stream()
            .flatMap(one -> one.flatMap(info -> info.host().clockOutliers()).known().stream())
            .filter(ids -> !ids.isEmpty())
            .toList();
    return !reports.isEmpty()
        && observed
            .node(other.name())
            .flatMap(AerospikeNodeInfo::nodeId)
            .map(id -> reports.stream().allMatch(ids -> ids.contains(id)))
            .is(true);
  }

  private void stopWrites(ObservedNamespace state) {
    if (state.clockSkewStopWrites().is(true)) {
      clockSkew();
    }
    if (!state.stopWrites().is(true)) {
      return;
    }
    Optional<BreachedLimit> breached = BreachedLimit.of(state.storage(), node.host());
    if (breached.isPresent()) {
      add(breached.get().reason(), breached.get().figure());
      return;
    }
    // The server reports stop-writes, but no limit is reached now: the usage has fallen since the
    // server checked its limits. Report the previous cause, if there is one.
    Stream.of(
            Reason.DATA_USED_PCT,
            Reason.DATA_AVAIL_PCT,
            Reason.INDEXES_MEMORY_BUDGET,
            Reason.SYSTEM_MEMORY)
        .flatMap(reason -> previous.fault(reason, pod, namespace).stream())
        .findFirst()
        .ifPresentOrElse(
            faults::add, () -> add(Reason.LIMIT_REACHED, Reason.LIMIT_REACHED.meaning()));
  }

  /**
   * Checks for a lack of free storage blocks. A server without a free block can still write to the
   * blocks that it has begun to fill. No statistic shows the room in those blocks, so only failed
   * writes prove that these blocks are full too.
   */
  private void freeBlocks(ObservedStorageUsage storage) {
    // One free block does not end the fault: when defragmentation frees a single block, clients
    // fill it within moments.
    if (!faults.isEmpty() || !storage.hasAtMostWritableBlocks(1)) {
      return;
    }
    boolean none = storage.hasAtMostWritableBlocks(0);
    boolean fails =
        last.isPresent() ? writesFail() : value(WRITE_ERRORS) > value(EXPLAINED_WRITE_ERRORS);
    boolean noWriteSince =
        previous.fault(Reason.OUT_OF_FREE_BLOCKS, pod, namespace).isPresent() && rise(WRITES) == 0;
    String figure = "it is out of free blocks, and " + usage(storage);

    if (value(WRITE_ERRORS) > 0) {
      hold(Reason.OUT_OF_FREE_BLOCKS, none && (fails || noWriteSince), figure);
    }
    if (faults.isEmpty()) {
      // While a node joins or leaves, migrations can use the last free block for a moment. The
      // fault is then reported only if the previous reading had no free block either, because
      // migrations stall if no block becomes free.
      hold(Reason.LAST_BLOCKS_IN_USE, none && (!changesMembers || hadNoFreeBlock()), figure);
    }
  }

  private boolean hadNoFreeBlock() {
    return last.flatMap(earlier -> earlier.namespaces().known())
        .map(all -> all.get(namespace))
        .filter(earlier -> earlier.storage().hasAtMostWritableBlocks(0))
        .isPresent();
  }

  private void sets(ObservedStorageUsage storage) {
    if (!storage.fullSets().isEmpty()) {
      add(
          Reason.SET_QUOTA,
          storage.fullSets().entrySet().stream()
              .limit(MAX_NAMED_SETS)
              .map(set -> "set " + set.getKey() + " has reached " + set.getValue())
              .collect(Collectors.joining(", ")));
    }
    if (value(SETS) >= ObservedNamespace.MAX_SETS) {
      add(
          Reason.SET_LIMIT,
          "it has all " + ObservedNamespace.MAX_SETS + " sets that a server allows");
    }
  }

  private void disks(ObservedStorageUsage storage) {
    long blocks =
        (storage.files() + storage.devices())
            * config.limit(section, "storage-engine.max-write-cache")
            / ObservedStorageUsage.BLOCK_BYTES;
    if (blocks > 0 && value(WRITE_ERRORS) > 0) {
      // The queues omit the block that each disk is writing.
      boolean full = value(WRITE_QUEUE) + storage.files() + storage.devices() >= blocks;
      hold(
          Reason.DEVICE_OVERLOAD,
          full && writesFail(),
          "its write queue has reached the " + blocks + " blocks of max-write-cache");
    }
    if (value(READ_ERRORS) > 0) {
      hold(
          Reason.DEVICE_READ_ERRORS,
          rise(READ_ERRORS) > 0,
          value(READ_ERRORS) + " reads have failed since the server started");
    }
  }

  /**
   * Checks whether the server refuses writes with a TTL because {@code nsup-period} is 0. The
   * server counts the refused writes together with errors such as "key exists", so the cause has to
   * be inferred.
   */
  private void ttls(ObservedNamespace state) {
    if (value(WRITE_ERRORS) == 0
        || !config.has(section, "nsup-period", "0")
        || config.has(section, "allow-ttl-without-nsup", "true")) {
      return;
    }
    boolean hasOtherCause =
        Stream.concat(faults.stream(), previous.faults().stream())
            .anyMatch(
                one ->
                    one.namespace().equals(namespace)
                        && (one.stopsWrites() || one.reason() == Reason.DEVICE_OVERLOAD));
    boolean neverStored = state.objects().is(0L) && value(WRITES) == 0;
    hold(
        neverStored ? Reason.TTL_WRITES_REFUSED : Reason.TTL_WRITES_DISABLED,
        writesFail() && !countsClusterChange && !hasOtherCause,
        failed(WRITE_ERRORS, "writes", "nsup-period"));
  }

  private void evictions(ObservedStorageUsage storage) {
    if (value(EVICTED) == 0 || observed.spec().lifecycle().cacheNamespaces().contains(namespace)) {
      return;
    }
    Optional<Long> data = storage.evictionThreshold(CapacitySetting.EVICT_USED);
    Optional<Long> indexes = storage.evictionThreshold(CapacitySetting.EVICT_INDEXES_MEMORY);
    long dataLeft =
        data.map(limit -> limit - storage.usedPercent().known().orElse(0)).orElse(Long.MAX_VALUE);
    String figure = value(EVICTED) + " were evicted since the server started";
    Advice remedy = Reason.RECORDS_EVICTED.advice();
    if (indexes.isPresent() && indexes.get() - storage.indexesPercent() < dataLeft) {
      figure +=
          ", " + storage.describeIndexes() + ", and evict-indexes-memory-pct is " + indexes.get();
    } else if (data.isPresent()) {
      figure += ", " + usage(storage) + ", and evict-used-pct is " + data.get();
    } else {
      String command = new AdminCommand.EvictionReset(namespace).command().text();
      remedy =
          Advice.of("remove the eviction cutoff in one pod", "asinfo -v " + ShellWord.of(command));
    }
    // The server evicts once per period.
    Duration period =
        Duration.ofSeconds(Math.min(config.limit(section, "nsup-period"), Integer.MAX_VALUE));
    hold(Reason.RECORDS_EVICTED, rise(EVICTED) > 0, figure, remedy, HOLD.plus(period));
  }

  private void writeTimeouts() {
    if (value(WRITE_TIMEOUTS) == 0) {
      return;
    }
    long timeouts = rise(WRITE_TIMEOUTS);
    boolean many =
        timeouts >= MIN_TIMEOUTS
            && 100 * timeouts >= MIN_TIMEOUT_PERCENT * (timeouts + rise(WRITES));
    hold(
        Reason.WRITES_TIME_OUT,
        many && !countsClusterChange,
        value(WRITE_TIMEOUTS) + " writes have timed out since the server started");
  }

  private void requestLimits() {
    if (value(KEY_BUSY) > 0 && config.limit(section, "transaction-pending-limit") > 0) {
      boolean many = rise(KEY_BUSY) >= Math.max(MIN_BUSY_KEYS, rise(WRITES) / 100);
      hold(
          Reason.HOT_KEY,
          many && !countsClusterChange,
          failed(KEY_BUSY, "requests", "transaction-pending-limit"));
    }
    if (value(RECORD_TOO_BIG) > 0) {
      hold(
          Reason.RECORD_TOO_BIG,
          rise(RECORD_TOO_BIG) > 0,
          failed(RECORD_TOO_BIG, "writes", "max-record-size"));
    }
    for (String parameter : List.of("reject-non-xdr-writes", "reject-xdr-writes")) {
      if (value(FORBIDDEN) > 0 && config.has(section, parameter, "true")) {
        hold(
            Reason.WRITES_DISABLED,
            rise(FORBIDDEN) > 0,
            failed(FORBIDDEN, "writes", parameter),
            Advice.of("set " + parameter + " to false"),
            HOLD);
      }
    }
    if (value(UDF_ERRORS) > 0
        && config.has(RunningConfig.SERVICE, "disable-udf-execution", "true")) {
      hold(
          Reason.UDFS_DISABLED,
          rise(UDF_ERRORS) > 0,
          value(UDF_ERRORS)
              + " calls have failed since the server started, and disable-udf-execution is true");
    }
  }

  /**
   * Reports a fault that is present now. This method is for faults that stay visible on the server
   * until they end, so the operator need not remember them.
   */
  private void add(Reason reason, String figure) {
    faults.add(new ServiceFault(reason, pod, namespace, figure, reason.advice(), now));
  }

  private void hold(Reason reason, boolean seen, String figure) {
    hold(reason, seen, figure, reason.advice(), HOLD);
  }

  /**
   * Reports a fault that is {@code seen} now, or was last seen less than {@code duration} ago.
   * After a restart of the operator, there is no earlier reading to compare with. A fault that the
   * status lists then counts as seen now.
   */
  private void hold(Reason reason, boolean seen, String figure, Advice remedy, Duration duration) {
    // Requests that failed with an earlier limit say nothing about the present one.
    if (last.isPresent()
        && RequestLimit.of(reason, namespace).stream()
            .anyMatch(limit -> limit.differs(last.get().service().config(), config))) {
      return;
    }
    boolean inherited =
        last.isEmpty()
            && observed.status().problems().stream()
                .anyMatch(one -> one.reason() == reason && one.subject().equals(namespace));
    Optional<Instant> lastSeen =
        seen || inherited
            ? Optional.of(now)
            : previous.fault(reason, pod, namespace).map(ServiceFault::lastSeen);
    if (lastSeen.isPresent()
        && Duration.between(lastSeen.get(), now).abs().compareTo(duration) < 0) {
      faults.add(new ServiceFault(reason, pod, namespace, figure, remedy, lastSeen.get()));
    }
  }

  /**
   * Returns whether writes have failed since the last reading, for a cause that has no counter of
   * its own.
   */
  private boolean writesFail() {
    return rise(WRITE_ERRORS) > rise(EXPLAINED_WRITE_ERRORS);
  }

  private long value(ServiceStatistic statistic) {
    return node.service().value(namespace, statistic).orElse(0L);
  }

  /**
   * Returns the increase since the last reading; 0 if there is no earlier reading. If the counter
   * has fallen, the server has restarted, and the whole current value counts as the increase.
   */
  private long rise(ServiceStatistic counter) {
    long current = value(counter);
    long before = last.flatMap(one -> one.service().value(namespace, counter)).orElse(current);
    return current < before ? current : current - before;
  }

  private String failed(ServiceStatistic counter, String requests, String parameter) {
    return "%s %s have failed since the server started, and %s is %s"
        .formatted(
            value(counter), requests, parameter, config.text(section, parameter).orElse("unknown"));
  }

  private static String usage(ObservedStorageUsage storage) {
    return storage.usedPercent().known().map(used -> used + "%").orElse("an unknown part")
        + " of its storage is used";
  }
}
