package io.acko.adapters.kubernetes.leader;

/** Stores the Lease. A write fails if the Lease has changed since it was read. */
public interface LeaseStore {

  Result read();

  Result create(Lease lease);

  Result replace(Lease lease);

  /** The result of a request. */
  sealed interface Result {}

  /** The current Lease. */
  record Present(Lease lease) implements Result {}

  /** The Lease does not exist. */
  record Absent() implements Result {}

  /** Another replica wrote first. */
  record Conflict() implements Result {}

  /** RBAC does not allow the request. */
  record Forbidden() implements Result {}

  /** The request failed, and the state of the Lease is unknown. */
  record Unknown(String why) implements Result {}
}
