package io.acko.domain.aerospike.parameter;

/**
 * The edition that supports a parameter. A Community Edition server rejects Enterprise parameters.
 */
public enum Edition {
  COMMUNITY,
  ENTERPRISE
}
