package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.util.SortedMap;

/**
 * What a namespace holds on one node, and what it has removed since the server started (8.1.2).
 *
 * @param inMemory whether the storage engine is {@code memory}
 * @param indexBytes the primary, set and secondary indexes
 * @param recordsWithoutTtl {@code non_expirable_objects}, as of the last run of nsup, the server
 *     task that expires and evicts records
 * @param histogramWithoutTtls a second count of the records without a TTL, from the server's TTL
 *     histogram. It is 0 if the histogram shows any record with a TTL. It is also 0 if the
 *     histogram may be more than an hour old, or if the namespace or a set has a {@code
 *     default-ttl}
 * @param deletes the deleted records of which this node was the master
 * @param evictions the evicted records, including replicas
 * @param truncated whether the namespace or one of its sets was truncated
 * @param bytesSinceTruncation the bytes that the truncated sets, or the truncated namespace, hold
 *     now
 * @param maxRecordBytes {@code max-record-size}, which limits the records that clients write
 */
public record ObservedContents(
    boolean inMemory,
    Reading<Long> indexBytes,
    Reading<Long> recordsWithoutTtl,
    long histogramWithoutTtls,
    long deletes,
    long evictions,
    boolean truncated,
    long bytesSinceTruncation,
    Reading<ObservedTruncations> truncations,
    long maxRecordBytes,
    SortedMap<String, SetUsage> sets) {
  /** The default of {@code max-record-size}. */
  public static final long DEFAULT_MAX_RECORD_BYTES = 1L << 20;

  /** The usage of an Aerospike set on the node, and its quotas. A quota of 0 means no limit. */
  public record SetUsage(long records, long dataBytes, long recordQuota, long byteQuota) {}
}
