package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterAnnotator;
import io.acko.application.port.kubernetes.ClusterAnnotatorContract;

class StoreClusterAnnotatorTest extends ClusterAnnotatorContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final ClusterAnnotator tested = world.process().annotator();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected ClusterAnnotator annotator() {
    return tested;
  }
}
