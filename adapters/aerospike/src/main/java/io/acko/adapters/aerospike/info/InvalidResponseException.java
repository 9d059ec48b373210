package io.acko.adapters.aerospike.info;

import java.io.IOException;
import java.io.Serial;

/** Thrown when a response is not a valid info protocol frame. */
final class InvalidResponseException extends IOException {

  @Serial private static final long serialVersionUID = 1L;

  InvalidResponseException(String message) {
    super(message);
  }
}
