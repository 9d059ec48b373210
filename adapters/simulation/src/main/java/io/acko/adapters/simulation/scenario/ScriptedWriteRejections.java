package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.util.Optional;

/** Fails a fixed number of writes of one kind. */
public final class ScriptedWriteRejections implements FaultInjectingApi.FaultSource {
  private String kind = "";
  private ApiFault fault = ApiFault.serverError();
  private int left;

  /** Fails the next {@code times} writes of a kind. */
  public void reject(String kindOfObject, ApiFault how, int times) {
    kind = kindOfObject;
    fault = how;
    left = times;
  }

  public void stop() {
    left = 0;
  }

  @Override
  public Optional<ApiFault> fault(FaultInjectingApi.Verb verb, ObjectKey key) {
    if (left > 0 && key.kind().equals(kind)) {
      left--;
      return Optional.of(fault);
    }
    return Optional.empty();
  }
}
