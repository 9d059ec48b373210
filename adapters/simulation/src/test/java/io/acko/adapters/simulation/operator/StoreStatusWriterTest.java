package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.StatusWriterContract;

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
