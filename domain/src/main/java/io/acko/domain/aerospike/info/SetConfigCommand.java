package io.acko.domain.aerospike.info;

/**
 * An info command that changes one value on a running server, until the server restarts.
 *
 * <p>Given several parameters, the server applies one and still responds {@code ok}, so each
 * command has only one (8.1.2).
 */
public record SetConfigCommand(String text) {}
