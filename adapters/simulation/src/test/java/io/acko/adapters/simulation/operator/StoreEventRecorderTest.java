package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.EventRecorderContract;
import io.acko.adapters.contracts.RecordedEvent;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterKey;
import java.util.List;

class StoreEventRecorderTest extends EventRecorderContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final EventRecorder tested = environment.process().eventRecorder();

  @Override
  protected ClusterResource createCluster() {
    return environment.createCluster();
  }

  @Override
  protected List<RecordedEvent> events(ClusterKey cluster) {
    return environment.events(cluster);
  }

  @Override
  protected EventRecorder recorder() {
    return tested;
  }
}
