package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.math.BigInteger;

/**
 * One node's counts over the 4096 partitions of a namespace (server 8.1.2).
 *
 * @param unavailable 4096 on a node that has long been without a cluster; otherwise 0, even after
 *     data loss
 * @param dead always 0 on Community Edition
 * @param fresh partitions with no replica at the last rebalance: all when a cluster first forms.
 *     Later, more than 0 means data loss, and 0 proves nothing.
 * @param migrating the partitions left to send or receive
 * @param held one bit for each partition of which the node has a replica
 */
public record ObservedPartitions(
    Reading<Long> unavailable,
    Reading<Long> dead,
    Reading<Long> fresh,
    Reading<Long> migrating,
    Reading<BigInteger> held) {}
