package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Calls that go wrong for a while or so many times. */
final class CallFaults implements FaultInjectingApi.FaultSource {
  private int timeouts;
  private int resets;
  private boolean lateReset;
  private boolean forbidden;
  private boolean unreadable;
  private boolean cutOff;
  private final Map<String, ApiFault> byKind = new TreeMap<>();

  /** Lets so many of the next calls end at a gateway, after they took effect. */
  void gatewayTimeouts(int times) {
    timeouts = times;
  }

  /** Lets the connection end under so many of the next calls, before or after they took effect. */
  void resets(int times, boolean late) {
    resets = times;
    lateReset = late;
  }

  /** Takes the operator's rights away, until what is returned has run. */
  Runnable forbid() {
    forbidden = true;
    return () -> forbidden = false;
  }

  /** Every write of a kind is answered so, until what is returned has run. */
  Runnable refuse(String kind, ApiFault fault) {
    byKind.put(kind, fault);
    return () -> byKind.remove(kind);
  }

  /** No read is answered, until what is returned has run. */
  Runnable failReads() {
    unreadable = true;
    return () -> unreadable = false;
  }

  /** Nothing arrives, until what is returned has run. */
  Runnable cutOff() {
    cutOff = true;
    return () -> cutOff = false;
  }

  @Override
  public Optional<ApiFault> ofReads() {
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
      return Optional.of(ApiFault.gatewayTimeout().althoughApplied());
    }
    if (resets > 0) {
      resets--;
      return Optional.of(lateReset ? ApiFault.reset().althoughApplied() : ApiFault.reset());
    }
    return Optional.ofNullable(byKind.get(key.kind()));
  }
}
