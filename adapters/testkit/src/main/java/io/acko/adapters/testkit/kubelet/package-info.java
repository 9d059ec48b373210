/**
 * A simulated kubelet for a real control plane. Bound pods get an IP, an Aerospike server and a
 * status.
 *
 * <p>Not modelled: images, probes, mounts, resources and the pod network. Init containers and
 * sidecars always succeed.
 */
package io.acko.adapters.testkit.kubelet;
