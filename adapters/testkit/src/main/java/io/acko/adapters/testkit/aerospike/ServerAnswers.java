package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import java.time.Duration;

/** The answers of a CE server of the model, at the time at which they are asked for. */
public final class ServerAnswers implements InfoAnswers {

  private final SimulatedFabric fabric;
  private final InfoHandler desk;

  /** Answers for one process; the traffic is that of the server in front of them. */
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
