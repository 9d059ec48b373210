/** A real control plane with simulated Kubernetes nodes and Aerospike servers on TCP. */
package io.acko.adapters.testkit.cluster;
