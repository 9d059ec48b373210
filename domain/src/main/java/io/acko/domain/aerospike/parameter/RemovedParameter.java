package io.acko.domain.aerospike.parameter;

/** One row of the table for a name that servers refuse, with the hint they give. */
public record RemovedParameter(String context, String name, String hint) {}
