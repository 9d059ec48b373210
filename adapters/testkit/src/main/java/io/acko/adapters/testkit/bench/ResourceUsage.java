package io.acko.adapters.testkit.bench;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The operator's cumulative resource usage.
 *
 * @param writes API writes, including failed ones and excluding the Lease
 * @param reads API reads, excluding watches and the Lease
 * @param reconciles completed reconciles
 * @param reconcileTime total duration of the reconciles
 * @param cpuTime CPU time of all threads
 */
public record ResourceUsage(
    long writes, long reads, long reconciles, Duration reconcileTime, Duration cpuTime) {
  private static final String REQUESTS = "acko_api_requests_total";
  private static final String RECONCILES = "acko_reconcile_duration_seconds";
  private static final Set<String> READS = Set.of("get", "list");
  private static final Set<String> NEITHER = Set.of("watch", "dry-run");
  private static final double NANOS = 1e9;

  static ResourceUsage of(Scrape scrape, Duration processor) {
    return new ResourceUsage(
        (long) scrape.sum(REQUESTS, ResourceUsage::isWrite),
        (long) scrape.sum(REQUESTS, labels -> !isLease(labels) && READS.contains(verb(labels))),
        (long) scrape.sum(RECONCILES + "_count"),
        Duration.ofNanos((long) (scrape.sum(RECONCILES + "_sum") * NANOS)),
        processor);
  }

  private static boolean isWrite(Map<String, String> labels) {
    return !isLease(labels) && !READS.contains(verb(labels)) && !NEITHER.contains(verb(labels));
  }

  private static boolean isLease(Map<String, String> labels) {
    return labels.getOrDefault("resource", "").equals("leases");
  }

  private static String verb(Map<String, String> labels) {
    return labels.getOrDefault("verb", "");
  }

  ResourceUsage since(ResourceUsage before) {
    return new ResourceUsage(
        writes - before.writes,
        reads - before.reads,
        reconciles - before.reconciles,
        reconcileTime.minus(before.reconcileTime),
        cpuTime.minus(before.cpuTime));
  }

  /** Returns the mean duration of a reconcile, or zero if there was none. */
  Duration meanReconcileTime() {
    return reconciles == 0 ? Duration.ZERO : reconcileTime.dividedBy(reconciles);
  }
}
