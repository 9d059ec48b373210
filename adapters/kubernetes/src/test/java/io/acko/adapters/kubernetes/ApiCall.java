package io.acko.adapters.kubernetes;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One request of a sequence that is sent to both API servers.
 *
 * @param slot which object of the kind
 * @param form which variant of the body
 * @param held the precondition
 * @param dryRun whether it is a dry run
 * @param hasDiverged whether the responses differed, which invalidates later comparisons
 */
record ApiCall(
    SampleObject kind,
    int slot,
    Verb verb,
    int form,
    Precondition held,
    String manager,
    boolean force,
    boolean dryRun,
    boolean hasDiverged) {
  static final int FORMS = 4;
  private static final int SLOTS = 2;
  private static final List<String> MANAGERS = List.of("acko", "other-manager");

  enum Verb {
    GET,
    LIST,
    CREATE,
    APPLY,
    MERGE,
    TEST_AND_ADD,
    REPLACE,
    STATUS,
    FINALIZE,
    RELEASE,
    DELETE,
    DELETE_AT_ONCE,
    EVICT
  }

  /** The precondition of a write. */
  enum Precondition {
    NOTHING,
    UID,
    OTHER_UID,
    VERSION,
    STALE_VERSION,
    UID_AND_VERSION,
    NO_OBJECT
  }

  static ApiCall draw(RandomGenerator random) {
    SampleObject kind = one(random, SampleObject.values());
    Verb verb = one(random, Verb.values());
    return new ApiCall(
        kind,
        random.nextInt(SLOTS),
        fits(kind, verb) ? verb : Verb.APPLY,
        random.nextInt(FORMS),
        one(random, Precondition.values()),
        MANAGERS.get(random.nextInt(MANAGERS.size())),
        random.nextBoolean(),
        random.nextInt(8) == 0,
        false);
  }

  private static boolean fits(SampleObject kind, Verb verb) {
    return switch (verb) {
      case STATUS -> kind == SampleObject.CLUSTER;
      case EVICT, DELETE_AT_ONCE -> kind == SampleObject.POD;
      case GET, LIST, CREATE, APPLY, MERGE, TEST_AND_ADD -> true;
      // The real controller adds and removes the PVC protection finalizer at any time.
      case REPLACE, FINALIZE, RELEASE, DELETE -> kind != SampleObject.CLAIM;
    };
  }

  private static <T> T one(RandomGenerator random, T[] all) {
    return all[random.nextInt(all.length)];
  }

  ApiCall diverged() {
    return new ApiCall(kind, slot, verb, form, held, manager, force, dryRun, true);
  }

  @Override
  public String toString() {
    return kind
        + "/"
        + slot
        + " "
        + verb
        + " form "
        + form
        + " expecting "
        + held
        + " by "
        + manager
        + (force ? " with force" : "")
        + (dryRun ? ", dry run" : "");
  }

  String name() {
    return "x" + slot;
  }

  /** Returns whether both requests target the same object. */
  boolean hasSameTarget(ApiCall other) {
    return kind == other.kind && slot == other.slot;
  }
}
