package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.ResourceWriterContract;

class StoreResourceWriterTest extends ResourceWriterContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final ResourceWriter tested = world.process().writer();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected ResourceWriter writer() {
    return tested;
  }
}
