package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import java.time.Duration;

/** Answers info commands from the current state of a simulated Aerospike node. */
public final class ServerAnswers implements InfoAnswers {

  private final SimulatedFabric fabric;
  private final InfoHandler desk;

  public ServerAnswers(Membership membership, Traffic traffic) {
    this.fabric = membership.fabric();
    this.desk = fabric.desk(membership, traffic);
  }

  @Override
  public String answer(String command) {
    return answerLate(command, Duration.ZERO);
  }

  @Override
  public String answerLate(String command, Duration waited) {
    return fabric.answer(desk, command, waited);
  }
}
