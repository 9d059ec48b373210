package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** API faults that last for a number of calls, or until the returned callback runs. */
final class CallFaults implements FaultInjectingApi.FaultSource {
  private int timeouts;
  private int resets;
  private boolean lateReset;
  private boolean forbidden;
  private boolean unreadable;
  private boolean cutOff;
  private final Map<String, ApiFault> byKind = new TreeMap<>();

  /** Makes the next calls take effect but return 504. */
  void gatewayTimeouts(int times) {
    timeouts = times;
  }

  /** Resets the connection of the next calls, before or after they take effect. */
  void resets(int times, boolean late) {
    resets = times;
    lateReset = late;
  }

  /** Rejects all writes with 403. */
  Runnable forbid() {
    forbidden = true;
    return () -> forbidden = false;
  }

  /** Fails all writes of one kind. */
  Runnable reject(String kind, ApiFault fault) {
    byKind.put(kind, fault);
    return () -> byKind.remove(kind);
  }

  /** Makes reads time out. */
  Runnable failReads() {
    unreadable = true;
    return () -> unreadable = false;
  }

  /** Makes all calls time out. */
  Runnable cutOff() {
    cutOff = true;
    return () -> cutOff = false;
  }

  @Override
  public Optional<ApiFault> readFault() {
    return unreadable || cutOff ? Optional.of(ApiFault.timeout()) : Optional.empty();
  }

  void end() {
    unreadable = false;
    cutOff = false;
    byKind.clear();
    timeouts = 0;
    resets = 0;
    forbidden = false;
  }

  @Override
  public Optional<ApiFault> fault(FaultInjectingApi.Verb verb, ObjectKey key) {
    if (cutOff) {
      return Optional.of(ApiFault.timeout());
    }
    if (forbidden) {
      return Optional.of(ApiFault.forbidden());
    }
    if (timeouts > 0) {
      timeouts--;
      return Optional.of(ApiFault.gatewayTimeout().butApplied());
    }
    if (resets > 0) {
      resets--;
      return Optional.of(lateReset ? ApiFault.reset().butApplied() : ApiFault.reset());
    }
    return Optional.ofNullable(byKind.get(key.kind()));
  }
}
