package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ClusterObserverContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterObserver;

class CachedClusterObserverTest extends ClusterObserverContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final ClusterObserver tested = environment.process().observer();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ClusterObserver observer() {
    return tested;
  }
}
