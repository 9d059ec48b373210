package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.util.Optional;

/** Makes a fixed number of API writes fail, for one Kubernetes kind such as StatefulSet. */
public final class ScriptedWriteRejections implements FaultInjectingApi.FaultSource {
  private String kind = "";
  private ApiFault fault = ApiFault.serverError();
  private int left;

  /**
   * Makes the next {@code times} writes to objects of this kind fail. Replaces any earlier call.
   */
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
