package io.acko.adapters.crd.schema;

/**
 * A field that violates the CRD schema.
 *
 * @param path such as {@code spec.rackConfig.racks[0].id}
 * @param value the invalid value; empty if the field is missing or not a scalar
 * @param message what is wrong
 * @param fix how to correct it
 */
public record SchemaViolation(String path, String value, String message, String fix) {}
