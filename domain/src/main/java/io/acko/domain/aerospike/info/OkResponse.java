package io.acko.domain.aerospike.info;

/** The response {@code ok}. */
public enum OkResponse {
  OK
}
