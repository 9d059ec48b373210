package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.StatusWriterContract;

class StoreStatusWriterTest extends StatusWriterContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final StatusWriter tested = world.process().statusWriter();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected StatusWriter writer() {
    return tested;
  }
}
