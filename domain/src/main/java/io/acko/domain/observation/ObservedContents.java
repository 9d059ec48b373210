package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.util.SortedMap;

/**
 * What a namespace holds on one node, and what it has removed since the server started (8.1.2).
 *
 * @param inMemory whether the storage engine is {@code memory}
 * @param indexBytes the primary, set and secondary indexes
 * @param recordsWithoutTtl {@code non_expirable_objects}, as of the last nsup cycle
 * @param histogramWithoutTtls the records in a TTL histogram of the last hour; 0 if it found a TTL,
 *     or if the namespace or a set has a {@code default-ttl}
 * @param deletes the deleted records of which this node was the master
 * @param evictions the evicted records, with replicas
 * @param truncated whether the namespace or one of its sets was truncated
 * @param bytesSinceTruncation the bytes that the truncated sets, or the truncated namespace, have
 *     again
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
    SortedMap<String, SetUsage> sets) {
  /** The records of a set on the node, and its quotas, of which 0 is none. */
  public record SetUsage(long records, long dataBytes, long recordQuota, long byteQuota) {}
}
