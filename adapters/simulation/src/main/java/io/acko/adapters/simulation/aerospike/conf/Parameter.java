package io.acko.adapters.simulation.aerospike.conf;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * A configuration parameter as measured on server 8.1.2.
 *
 * @param least the minimum of a number, duration or port
 * @param values the allowed values of an enumeration
 * @param unchecked whether set-config accepts numbers outside the range
 */
public record Parameter(
    String context,
    String name,
    Type type,
    Optional<BigInteger> least,
    Optional<BigInteger> most,
    List<String> values,
    Change change,
    boolean enterprise,
    boolean unchecked) {

  public Parameter {
    values = List.copyOf(values);
  }

  /** The value type. */
  public enum Type {
    BOOL,
    INT,
    /** A power of two. */
    POWER,
    DURATION,
    HEX,
    ENUM,
    PORT,
    TEXT,
    ADDRESS,
    /** A host and a port. */
    SEED,
    /** A logging context and its level. */
    CONTEXT
  }

  /** Whether the parameter is dynamic, which means that {@code set-config} can change it. */
  public enum Change {
    YES,
    NO,
    /** Dynamic only if the in-memory namespace also stores its data in files or on devices. */
    BACKING,
    /** Available only through set-config. */
    ONLY_DYNAMIC
  }

  /** Returns whether a number is in range. */
  public boolean accepts(BigInteger number) {
    return least.filter(low -> number.compareTo(low) < 0).isEmpty()
        && most.filter(high -> number.compareTo(high) > 0).isEmpty();
  }
}
