/**
 * The safety checks that decide whether a pod may be stopped. {@link
 * io.acko.domain.disruption.checks.SafetyCheck} lists them. This package adds the second reading,
 * and uses {@code tracking}, {@code checks} and {@code facts}, each of which uses only the later
 * ones.
 *
 * <p>A disruption needs fresh, positive responses from every Aerospike node; an unknown value
 * blocks it. Community Edition has no quiesce, its dead-partition counters stay 0 when every
 * replica is gone, and nodes report the old state for about two seconds after a node has left
 * (server 8.1.2). ACKO checks once and proceeds without a response: its scale-down from 5 to 3
 * nodes lost 1,972 of 20,000 acknowledged records, and the following restart 2,846 more.
 */
@NullMarked
package io.acko.domain.disruption;

import org.jspecify.annotations.NullMarked;
