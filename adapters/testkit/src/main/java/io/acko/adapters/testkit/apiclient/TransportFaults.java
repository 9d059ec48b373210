package io.acko.adapters.testkit.apiclient;

import io.acko.adapters.testkit.apiserver.Request;
import io.acko.adapters.testkit.apiserver.Response;
import java.util.Optional;

/** Injects faults between the client and the simulated API server. */
public interface TransportFaults {
  /** No faults. */
  TransportFaults NONE = _ -> Optional.empty();

  /** Returns the fault that replaces the response, if any. */
  Optional<Fault> faultFor(Request request);

  /** An injected fault. */
  sealed interface Fault {
    /** A proxy returns this response. */
    record Answer(Response response) implements Fault {}

    /** The connection breaks or times out. */
    record Loss(String message) implements Fault {}
  }
}
