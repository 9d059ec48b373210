package io.acko.domain.pod;

/** The result of an attempt to lock a data file. */
public sealed interface LockResult {
  /** No server uses the file, and none can start on it. */
  record Held() implements LockResult {}

  /** Another process has the lock. */
  record InUse() implements LockResult {}

  /** Locks do not work here, so a server may or may not use the file. */
  record Unavailable(String reason) implements LockResult {}
}
