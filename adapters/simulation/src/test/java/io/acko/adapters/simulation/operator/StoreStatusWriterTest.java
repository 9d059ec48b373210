package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.StatusWriterContract;
import io.acko.application.port.kubernetes.StatusWriter;

class StoreStatusWriterTest extends StatusWriterContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final StatusWriter tested = environment.process().statusWriter();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected StatusWriter writer() {
    return tested;
  }
}
