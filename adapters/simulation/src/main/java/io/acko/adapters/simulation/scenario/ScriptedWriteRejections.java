package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.util.Optional;

/** A scripted fault: so many writes of one kind of object, or of its status, are refused. */
public final class ScriptedWriteRejections implements FaultInjectingApi.FaultSource {
  private String kind = "";
  private ApiFault fault = ApiFault.serverError();
  private int left;

  /** Lets the next {@code times} writes of a kind go wrong. */
  public void refuse(String kindOfObject, ApiFault how, int times) {
    kind = kindOfObject;
    fault = how;
    left = times;
  }

  /** Lets all go well again. */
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
