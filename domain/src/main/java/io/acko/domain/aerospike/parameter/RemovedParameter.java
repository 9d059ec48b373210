package io.acko.domain.aerospike.parameter;

/** A parameter that the server rejects as obsolete, with the server's own hint. */
public record RemovedParameter(String context, String name, String hint) {}
