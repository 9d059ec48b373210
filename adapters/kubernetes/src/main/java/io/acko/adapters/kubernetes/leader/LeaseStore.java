package io.acko.adapters.kubernetes.leader;

/** Stores the Lease. A write fails if the Lease has changed since it was read. */
public interface LeaseStore {

  Answer read();

  Answer create(Lease lease);

  Answer replace(Lease lease);

  /** The result of a request. */
  sealed interface Answer {}

  /** The current Lease. */
  record Present(Lease lease) implements Answer {}

  /** The Lease does not exist. */
  record Absent() implements Answer {}

  /** Another replica wrote first. */
  record Raced() implements Answer {}

  /** The request failed, and the state of the Lease is unknown. */
  record Unknown(String why) implements Answer {}
}
