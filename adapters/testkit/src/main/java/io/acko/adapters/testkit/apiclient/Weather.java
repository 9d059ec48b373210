package io.acko.adapters.testkit.apiclient;

import io.acko.adapters.testkit.apiserver.Request;
import io.acko.adapters.testkit.apiserver.Response;
import java.util.Optional;

/** Injects faults between the client and the simulated API server. */
public interface Weather {
  /** No faults. */
  Weather CLEAR = _ -> Optional.empty();

  /** Returns the fault that replaces the response, if any. */
  Optional<Trouble> met(Request request);

  /** An injected fault. */
  sealed interface Trouble {
    /** A proxy returns this response. */
    record Answer(Response response) implements Trouble {}

    /** The connection breaks or times out. */
    record Loss(String message) implements Trouble {}
  }
}
