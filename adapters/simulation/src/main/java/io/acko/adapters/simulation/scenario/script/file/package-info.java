/**
 * Parses the scenario files of {@code acko simulate}.
 *
 * <pre>
 * cluster: memory-8.yaml  # a file, or an embedded AerospikeCluster
 * nodes: 9                # Kubernetes nodes host-a, host-b, ... (default: spec.size + 1)
 * seed: 1                 # random seed
 * limit: 4h               # maximum virtual time
 * migrationSlowdown: 1    # multiplies the duration of migrations
 * webhook: true           # false also applies specs that the webhook rejects
 * load:                   # default: one client per namespace
 *   - {namespace: test, keys: 100, writesPerSecond: 1}  # plus as many records written once
 * events:                 # run in order; each has `at` or `when`, and one action
 *   - {at: 30s, change: {spec: {size: 8}}}  # time since the cluster was ready; a merge patch
 *   - {when: settled, apply: other.yaml}    # the cluster is stable or hibernated
 *   - {when: rolling, drain: host-c}        # the operator is restarting a pod
 *   - {at: 5m, failNode: memory-8-0-1}      # a Kubernetes node, or a pod that runs on it
 *   - {at: 9m, restoreNode: host-c}         # the name used to drain or fail the node
 *   - {at: 9m, crash: memory-8-0-2}         # kills the Aerospike server
 *   - {at: 9m, delete: memory-8-0-2}        # deletes the pod
 *   # response: 409, 429, 500, 503, timeout or lost-response
 *   - {at: 9m, api: {response: 503, rate: 50%, for: 2m}}
 *   - {at: 9m, slow: {pod: memory-8-0-2, by: 3s, for: 1m}}
 *   - {at: 9m, do: pause}  # or resume, force-reconcile, operator-crash, leader-change
 * </pre>
 *
 * <p>All errors are reported together, each with its line, value and remedy. Unknown fields are
 * errors, because ignoring them would test something other than what the author intended.
 */
@NullMarked
package io.acko.adapters.simulation.scenario.script.file;

import org.jspecify.annotations.NullMarked;
