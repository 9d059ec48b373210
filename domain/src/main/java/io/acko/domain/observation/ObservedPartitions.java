package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.math.BigInteger;

/**
 * One node's counts over the 4096 partitions of a namespace (server 8.1.2).
 *
 * @param unavailable the number of unavailable partitions: 4096 on a node that has long been
 *     without a cluster; otherwise 0, even after data loss
 * @param dead always 0 on Community Edition
 * @param fresh the partitions that had no replica at the last rebalance. When a cluster first
 *     forms, these are all partitions. Later, a value above 0 means data loss, but 0 does not prove
 *     that nothing was lost.
 * @param migrating the partitions left to send or receive
 * @param held one bit for each partition of which the node has a replica
 */
public record ObservedPartitions(
    Reading<Long> unavailable,
    Reading<Long> dead,
    Reading<Long> fresh,
    Reading<Long> migrating,
    Reading<BigInteger> held) {}
