package io.acko.adapters.simulation.scenario.sequence;

/** A requirement that a sequence has broken, and the details. */
record Failure(Requirement requirement, String details) {
  /** What every sequence must meet. */
  enum Requirement {
    /** No stored record is destroyed, unless an exemption in the table of guarantees applies. */
    RECORDS_SURVIVE,
    /** If the exemption for destroyed records names a report, the status reports the loss. */
    LOSS_IS_REPORTED,
    /** No deleted record returns if the other pods could hold every replica of a stopped pod. */
    DELETES_LAST,
    /** If deleted records are readable at the end, the status reports that. */
    RETURN_IS_REPORTED,
    /** The operator restores service if it can know that the connected pods have every record. */
    NO_NEEDLESS_OUTAGE,
    /** When all pods can run again, service returns by itself or by following the status. */
    SERVICE_RETURNS,
    /** An edit finishes by itself, or after the user has followed the status. */
    EDIT_FINISHES,
    /** The status does not blame another tool for what the operator has done. */
    NO_FALSE_BLAME,
    /** No oracle of the random runs reports a violation. */
    ORACLES_PASS,
    /** The events can happen as named, and the simulation throws no exception. */
    SEQUENCE_RUNS
  }

  @Override
  public String toString() {
    return requirement + ": " + details;
  }
}
