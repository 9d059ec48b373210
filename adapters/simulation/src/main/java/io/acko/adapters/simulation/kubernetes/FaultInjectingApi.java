package io.acko.adapters.simulation.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts the operator's API calls and injects faults into them. */
public final class FaultInjectingApi {
  private final ObjectStore store;
  private final List<FaultSource> sources = new ArrayList<>();
  private final List<Observer> observers = new ArrayList<>();
  private long calls;
  private long injectedFaults;

  FaultInjectingApi(ObjectStore store) {
    this.store = store;
  }

  public ObjectStore store() {
    return store;
  }

  /** Adds a fault source. The first source that returns a fault wins. */
  public void add(FaultSource source) {
    sources.add(source);
  }

  /** Adds an observer of all calls, including failed ones. */
  public void observe(Observer observer) {
    observers.add(observer);
  }

  /** Returns the number of writes received. */
  public long calls() {
    return calls;
  }

  /** Returns the number of reads and writes into which a fault was injected. */
  public long injectedFaults() {
    return injectedFaults;
  }

  /** Returns the injected error for an uncached read, if any. */
  public Optional<WriteResponse> failedRead() {
    Optional<ApiFault> fault =
        sources.stream().flatMap(source -> source.readFault().stream()).findFirst();
    fault.ifPresent(_ -> injectedFaults++);
    return fault.map(ApiFault::response);
  }

  /** Performs a write without preconditions, unless a fault prevents it. */
  public WriteResponse write(Verb verb, ObjectKey key, Supplier<WriteResponse> effect) {
    return write(verb, key, WriteCondition.ANY, effect);
  }

  /** Performs a write with preconditions, unless a fault prevents it. */
  public WriteResponse write(
      Verb verb, ObjectKey key, WriteCondition expected, Supplier<WriteResponse> effect) {
    calls++;
    observers.forEach(observer -> observer.onRequest(verb, key, expected));
    Optional<ApiFault> fault =
        sources.stream().flatMap(source -> source.fault(verb, key).stream()).findFirst();
    fault.ifPresent(_ -> injectedFaults++);
    Optional<WriteResponse> actual =
        fault.map(ApiFault::applied).orElse(true) ? Optional.of(effect.get()) : Optional.empty();
    WriteResponse response = fault.map(ApiFault::response).or(() -> actual).orElseThrow();
    observers.forEach(observer -> observer.onResponse(verb, key, response));
    return response;
  }

  /** The type of a write. */
  public enum Verb {
    CREATE,
    APPLY,
    PATCH,
    DELETE,
    STATUS
  }

  /** Decides which calls fail. */
  public interface FaultSource {
    Optional<ApiFault> fault(Verb verb, ObjectKey key);

    default Optional<ApiFault> readFault() {
      return Optional.empty();
    }
  }

  /** Observes every write and its response. */
  public interface Observer {
    /** Called before a write, with its preconditions. */
    default void onRequest(Verb verb, ObjectKey key, WriteCondition expected) {}

    void onResponse(Verb verb, ObjectKey key, WriteResponse response);
  }
}
