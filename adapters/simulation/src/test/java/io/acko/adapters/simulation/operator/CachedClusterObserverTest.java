package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.ClusterObserverContract;

class CachedClusterObserverTest extends ClusterObserverContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final ClusterObserver tested = world.process().observer();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected ClusterObserver observer() {
    return tested;
  }
}
