package io.acko.domain.aerospike.info;

/** A server's {@code ok}. */
public enum OkResponse {
  OK
}
