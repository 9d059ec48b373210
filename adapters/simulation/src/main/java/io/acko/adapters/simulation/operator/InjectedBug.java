package io.acko.adapters.simulation.operator;

import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import java.util.List;
import java.util.Optional;

/** A bug injected into the operator to verify that an oracle detects it. */
public interface InjectedBug {
  InjectedBug NONE = new InjectedBug() {};

  /** Returns the request to send instead. */
  default PortRequest onRequest(PortRequest call) {
    return call;
  }

  /** Returns a fake response, in which case the request is not sent. */
  default Optional<PortResponse> fakeResponse(PortRequest call) {
    return Optional.empty();
  }

  /** Returns additional requests to send after this one. */
  default List<PortRequest> extraRequests(PortRequest call) {
    return List.of();
  }

  /** Whether the operator stops writing when it loses the lease. */
  default boolean respectsLease() {
    return true;
  }

  /** Returns the response that the reconcile receives instead. */
  default PortResponse onResponse(PortRequest call, PortResponse response) {
    return response;
  }
}
