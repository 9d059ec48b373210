package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import java.time.Duration;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A controller's work queue, with deduplication and a random delay. */
final class ControllerQueue<T extends Comparable<T>> {
  private final SimulationEngine engine;
  private final RandomStream random;
  private final Duration longestWait;
  private final Consumer<T> handler;
  private final TreeSet<T> waiting = new TreeSet<>();

  ControllerQueue(
      SimulationEngine engine, String controller, Duration longestWait, Consumer<T> handler) {
    this.engine = engine;
    this.random = engine.seed().stream(controller);
    this.longestWait = longestWait;
    this.handler = handler;
  }

  void add(T key) {
    if (waiting.add(key)) {
      engine.after(
          random.between(Duration.ofMillis(5), longestWait),
          () -> {
            waiting.remove(key);
            handler.accept(key);
          });
    }
  }
}
