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
 * @param isSpoiled whether the responses differed, which invalidates later comparisons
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
    boolean isSpoiled) {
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

  static ApiCall draw(RandomGenerator chance) {
    SampleObject kind = one(chance, SampleObject.values());
    Verb verb = one(chance, Verb.values());
    return new ApiCall(
        kind,
        chance.nextInt(SLOTS),
        fits(kind, verb) ? verb : Verb.APPLY,
        chance.nextInt(FORMS),
        one(chance, Precondition.values()),
        MANAGERS.get(chance.nextInt(MANAGERS.size())),
        chance.nextBoolean(),
        chance.nextInt(8) == 0,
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

  private static <T> T one(RandomGenerator chance, T[] all) {
    return all[chance.nextInt(all.length)];
  }

  ApiCall spoiled() {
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
  boolean isBeside(ApiCall other) {
    return kind == other.kind && slot == other.slot;
  }
}
