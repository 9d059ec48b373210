package io.acko.adapters.webhook.server;

/** What was read of a request's body. */
sealed interface RequestBody {

  /** All of it. */
  final class Whole implements RequestBody {
    private final byte[] bytes;

    Whole(byte[] bytes) {
      this.bytes = bytes;
    }

    /** Not a copy: nobody changes it, and it may be large. */
    byte[] bytes() {
      return bytes;
    }
  }

  /** It is longer than any review. */
  record TooLong() implements RequestBody {}

  /** Others' bodies take all the room there is. */
  record NoRoom() implements RequestBody {}
}
