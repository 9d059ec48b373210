package io.acko.adapters.aerospike.info;

import java.io.IOException;
import java.io.Serial;

/** Thrown when a server closes a new connection without sending anything. */
final class ConnectionClosedException extends IOException {
  @Serial private static final long serialVersionUID = 1L;

  ConnectionClosedException(IOException cause) {
    super(cause);
  }
}
