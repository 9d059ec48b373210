package io.acko.adapters.webhook.server;

/** The result of reading a request body. */
sealed interface RequestBody {

  /** The complete body. */
  final class Complete implements RequestBody {
    private final byte[] bytes;

    Complete(byte[] bytes) {
      this.bytes = bytes;
    }

    /** Returns the array without copying it. Do not modify it. */
    byte[] bytes() {
      return bytes;
    }
  }

  /** The body exceeds the size limit. */
  record TooLong() implements RequestBody {}

  /** Other requests have used up the memory budget. */
  record OverBudget() implements RequestBody {}
}
