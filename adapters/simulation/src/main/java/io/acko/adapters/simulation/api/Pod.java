package io.acko.adapters.simulation.api;

import io.acko.domain.api.PublicApi;

/**
 * A pod with an Aerospike server.
 *
 * @param name such as {@code demo-0-1}
 * @param uid changes when the pod is replaced
 * @param node its Kubernetes node; empty while it is not scheduled
 * @param image the image of the server
 * @param ready whether it is ready and not terminating
 */
@PublicApi
public record Pod(String name, String uid, String node, String image, boolean ready) {}
