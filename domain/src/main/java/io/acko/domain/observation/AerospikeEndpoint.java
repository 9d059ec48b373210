package io.acko.domain.observation;

/** The address for info commands to a pod's Aerospike node. */
public record AerospikeEndpoint(String pod, String host, int port) {}
