package io.acko.domain.aerospike.parameter;

import java.util.Optional;

/** The value that the server uses for a parameter that is not configured. */
public sealed interface ParameterDefault {

  /** Returns the default in {@code aerospike.conf} syntax, if it is a constant. */
  default Optional<String> literal() {
    return switch (this) {
      case Literal(String text) -> Optional.of(text);
      case Computed _, None _ -> Optional.empty();
    };
  }

  /** A constant default. */
  record Literal(String text) implements ParameterDefault {}

  /** The server computes the default at startup. */
  record Computed(String description) implements ParameterDefault {}

  /** The parameter has no default. */
  record None() implements ParameterDefault {}
}
