package io.acko.adapters.simulation.scenario.sequence;

import java.util.ArrayList;
import java.util.List;

/**
 * One edit or its revert, with one fault. The name determines the whole run. An example is {@code
 * rename the data file, in the middle, long crash loop of the lowest pod, operator runs}.
 *
 * @param isLong whether the fault outlasts the migrations that it causes
 * @param hitsLowestPod whether the fault hits the pod that a rolling restart reaches last. It
 *     otherwise hits the pod that a rolling restart reaches first
 */
record EditCase(
    Edit edit,
    Step step,
    Fault fault,
    Moment moment,
    boolean isLong,
    boolean hitsLowestPod,
    Operator operator) {
  private static final List<Boolean> BOTH = List.of(true, false);

  /** The change of the spec during which the fault happens. */
  enum Step {
    EDIT(""),
    /** The revert of an edit that has finished, or that has got as far as it can. */
    REVERT("revert: "),
    /** The revert of an edit that is in its {@link Moment#MIDDLE}. */
    EARLY_REVERT("revert early: ");

    private final String prefix;

    Step(String prefix) {
      this.prefix = prefix;
    }
  }

  /** When the fault begins, relative to the {@link Step}. */
  enum Moment {
    /** The spec changes while the cluster is still dealing with the fault. */
    BEFORE("just before"),
    /** The operator has seen the new spec. A restart has not reached the first pod yet. */
    START("at the start"),
    /** The first pod has restarted, and waits for the other servers to copy its records. */
    WAIT("during the wait"),
    /** The first server has changed. If it was restarted, it has received half of its records. */
    MIDDLE("in the middle"),
    /** The change has finished, or has got as far as it can. */
    END("after the end"),
    /** The operator was stopped in the {@link #MIDDLE}, and the migrations have ended since. */
    UNOBSERVED_END("after unobserved migrations");

    private final String text;

    Moment(String text) {
      this.text = text;
    }
  }

  /** Whether the operator runs during the fault. */
  enum Operator {
    RUNS("operator runs"),
    /** The operator is stopped for as long as the fault lasts. */
    STOPPED("operator stopped"),
    /** The operator is stopped when the fault begins, and starts while the fault lasts. */
    RETURNS("operator returns");

    private final String text;

    Operator(String text) {
      this.text = text;
    }
  }

  /** Returns all cases that combine these steps of an edit with a fault. */
  static List<EditCase> variants(Edit edit, List<Step> steps, Fault fault) {
    List<EditCase> all = new ArrayList<>();
    for (Step step : steps) {
      for (boolean isLong : fault.hasLength() ? BOTH : List.of(false)) {
        for (boolean lowest : BOTH) {
          for (Operator operator : Operator.values()) {
            for (Moment moment : Moment.values()) {
              all.add(new EditCase(edit, step, fault, moment, isLong, lowest, operator));
            }
          }
        }
      }
    }
    return all.stream().filter(EditCase::isPossible).filter(EditCase::isWorthRunning).toList();
  }

  /**
   * Only a scale-down has the variants in which the operator misses the end of the migrations, or
   * returns during the fault. The operator must then decide whether the removed pod is needed.
   */
  private boolean isWorthRunning() {
    if (moment == Moment.WAIT && !(edit.has(Edit.Trait.AWAITS_COPIES) && step == Step.EDIT)) {
      return false;
    }
    boolean removesPod = edit.has(Edit.Trait.REMOVES_POD) && step == Step.EDIT;
    return switch (operator) {
      case RUNS -> moment != Moment.UNOBSERVED_END;
      case STOPPED -> moment != Moment.UNOBSERVED_END || removesPod;
      case RETURNS -> removesPod && isLong;
    };
  }

  /** A hibernation stops all servers at once. Until they resume, only their volumes can fail. */
  private boolean isPossible() {
    boolean hasReachedServers = moment == Moment.MIDDLE || moment == Moment.END;
    boolean isHibernated =
        edit.has(Edit.Trait.HIBERNATES)
            && (step == Step.EDIT ? hasReachedServers : moment == Moment.BEFORE);
    return !isHibernated || fault == Fault.EMPTIED_VOLUME;
  }

  /** Describes the fault and its pod, such as {@code long drain of the lowest pod}. */
  String faultText() {
    String length = isLong ? "long " : "short ";
    return (fault.hasLength() ? length : "")
        + fault.text()
        + (hitsLowestPod ? " of the lowest pod" : " of the highest pod");
  }

  @Override
  public String toString() {
    return String.join(", ", step.prefix + edit.name(), moment.text, faultText(), operator.text);
  }
}
