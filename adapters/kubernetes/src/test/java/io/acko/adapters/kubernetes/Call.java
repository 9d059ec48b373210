package io.acko.adapters.kubernetes;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One request of a sequence that is sent to both API servers.
 *
 * @param slot which object of the kind
 * @param form which variant of the body
 * @param held the precondition
 * @param rehearsed whether it is a dry run
 * @param isSpoiled whether the responses differed, which invalidates later comparisons
 */
record Call(
    Body kind,
    int slot,
    Verb verb,
    int form,
    Held held,
    String manager,
    boolean force,
    boolean rehearsed,
    boolean isSpoiled) {
  static final int FORMS = 4;
  private static final int SLOTS = 2;
  private static final List<String> MANAGERS = List.of("acko", "somebody-else");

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
  enum Held {
    NOTHING,
    UID,
    OTHER_UID,
    VERSION,
    STALE_VERSION,
    UID_AND_VERSION,
    NO_OBJECT
  }

  static Call draw(RandomGenerator chance) {
    Body kind = one(chance, Body.values());
    Verb verb = one(chance, Verb.values());
    return new Call(
        kind,
        chance.nextInt(SLOTS),
        fits(kind, verb) ? verb : Verb.APPLY,
        chance.nextInt(FORMS),
        one(chance, Held.values()),
        MANAGERS.get(chance.nextInt(MANAGERS.size())),
        chance.nextBoolean(),
        chance.nextInt(8) == 0,
        false);
  }

  private static boolean fits(Body kind, Verb verb) {
    return switch (verb) {
      case STATUS -> kind == Body.CLUSTER;
      case EVICT, DELETE_AT_ONCE -> kind == Body.POD;
      case GET, LIST, CREATE, APPLY, MERGE, TEST_AND_ADD -> true;
      // The real controller adds and removes the PVC protection finalizer at any time.
      case REPLACE, FINALIZE, RELEASE, DELETE -> kind != Body.CLAIM;
    };
  }

  private static <T> T one(RandomGenerator chance, T[] all) {
    return all[chance.nextInt(all.length)];
  }

  Call spoiled() {
    return new Call(kind, slot, verb, form, held, manager, force, rehearsed, true);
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
        + (rehearsed ? ", dry run" : "");
  }

  String name() {
    return "x" + slot;
  }

  /** Returns whether both requests target the same object. */
  boolean isBeside(Call other) {
    return kind == other.kind && slot == other.slot;
  }
}
