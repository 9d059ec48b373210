package io.acko.domain.capacity;

/**
 * One way to make the records fit, for a change that waits for room.
 *
 * @param missingNodes how many Kubernetes nodes the user must provide for it
 */
record Remedy(Kind kind, String text, int missingNodes) {
  /** What the user has to do. */
  enum Kind {
    WAIT,
    ACT,
    /** The user reverts the waiting edit, acts, and repeats the edit. */
    ACT_AFTER_REVERT
  }

  static Remedy of(String text) {
    return new Remedy(Kind.ACT, text, /* missingNodes= */ 0);
  }

  /** Returns this remedy as a change of its own, which precedes the edit that waits. */
  Remedy afterRevert() {
    return new Remedy(
        Kind.ACT_AFTER_REVERT, "revert the edit, " + text + ", then repeat the edit", missingNodes);
  }

  Remedy followedBy(Remedy next) {
    return new Remedy(kind, text + ", then " + next.text, missingNodes + next.missingNodes);
  }
}
