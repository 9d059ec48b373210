package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import java.time.Duration;

/** Answers info commands from the current state of a simulated Aerospike node. */
public final class ModelInfoResponder implements InfoResponder {

  private final SharedClusterModel model;
  private final InfoHandler handler;

  public ModelInfoResponder(AerospikeNodeHandle membership, ConnectionCounters traffic) {
    this.model = membership.model();
    this.handler = model.handler(membership, traffic);
  }

  @Override
  public String answer(String command) {
    return answerLate(command, Duration.ZERO);
  }

  @Override
  public String answerLate(String command, Duration waited) {
    return model.answer(handler, command, waited);
  }
}
