package io.acko.domain.aerospike.info;

/** The {@code context} parameter of {@code get-config}. */
public sealed interface GetConfigContext {

  /** The service section. */
  record Service() implements GetConfigContext {}

  /** The network section. Keys start with their subsection, such as {@code heartbeat.}. */
  record Network() implements GetConfigContext {}

  /** A namespace. Storage keys start with {@code storage-engine.}. */
  record Namespace(String name) implements GetConfigContext {}

  /** Returns the value for the command. */
  default String text() {
    return switch (this) {
      case Service _ -> "service";
      case Network _ -> "network";
      case Namespace(String name) -> "namespace;namespace=" + name;
    };
  }
}
