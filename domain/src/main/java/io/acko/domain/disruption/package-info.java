/**
 * Decides whether a pod may be stopped. Such a stop is called a disruption.
 *
 * <p>Each subpackage uses only those before it:
 *
 * <ol>
 *   <li>{@code records} finds out where the records are.
 *   <li>{@code facts} describes the cluster.
 *   <li>{@code checks} evaluates those facts.
 *   <li>{@code tracking} updates the history from each observation.
 * </ol>
 *
 * <p>{@link io.acko.domain.disruption.checks.SafetyCheck} lists the checks. This package requires
 * that they pass twice, some seconds apart.
 *
 * <p>A disruption needs fresh, positive responses from every Aerospike node, and an unknown value
 * blocks it. The reason is that Community Edition gives little protection (server 8.1.2). It cannot
 * hand over a node's work before a stop (quiesce), and it does not report that all replicas of a
 * partition are gone. Its nodes also report the old state for about two seconds after a node has
 * left.
 *
 * <p>The Go operator checks once and proceeds without a response. Its scale-down from 5 to 3 nodes
 * lost 1,972 of 20,000 acknowledged records, and the following restart 2,846 more.
 */
@NullMarked
package io.acko.domain.disruption;

import org.jspecify.annotations.NullMarked;
