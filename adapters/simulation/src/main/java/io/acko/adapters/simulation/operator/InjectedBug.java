package io.acko.adapters.simulation.operator;

import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import java.util.List;
import java.util.Optional;

/** A bug injected into the operator to verify that an oracle detects it. */
public interface InjectedBug {
  InjectedBug NONE = new InjectedBug() {};

  /** Returns the request to send instead. */
  default IoRequest onRequest(IoRequest call) {
    return call;
  }

  /** Returns a fake response, in which case the request is not sent. */
  default Optional<IoResponse> fakeResponse(IoRequest call) {
    return Optional.empty();
  }

  /** Returns additional requests to send after this one. */
  default List<IoRequest> extraRequests(IoRequest call) {
    return List.of();
  }

  /** Whether the operator stops writing when it loses the lease. */
  default boolean respectsLease() {
    return true;
  }

  /** Returns the response that the reconcile receives instead. */
  default IoResponse onResponse(IoRequest call, IoResponse response) {
    return response;
  }

  /** Returns the port with which the operator runs the Jobs of backups. */
  default JobRepository onJobs(JobRepository jobs) {
    return jobs;
  }
}
