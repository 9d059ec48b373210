package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.ResourceWriterContract;
import io.acko.application.port.kubernetes.ResourceWriter;

class StoreResourceWriterTest extends ResourceWriterContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final ResourceWriter tested = environment.process().writer();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ResourceWriter writer() {
    return tested;
  }
}
