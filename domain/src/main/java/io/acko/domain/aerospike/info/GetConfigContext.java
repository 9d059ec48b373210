package io.acko.domain.aerospike.info;

import io.acko.domain.api.Provisional;

/** A part of a running server's configuration that one info command reads. */
@Provisional
public sealed interface GetConfigContext {

  /** The service section. */
  record Service() implements GetConfigContext {}

  /** The network section. Keys start with their subsection, such as {@code heartbeat.}. */
  record Network() implements GetConfigContext {}

  /** A namespace. Storage keys start with {@code storage-engine.}. */
  record Namespace(String name) implements GetConfigContext {}

  /** The levels of a log sink, by context. Sinks are numbered from 0, in the order of the file. */
  record LogSink(int id) implements GetConfigContext {}
}
