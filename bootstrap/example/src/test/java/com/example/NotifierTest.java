package com.example;

import io.acko.adapters.contracts.EventRecorderContract;
import io.acko.adapters.contracts.RecordedEvent;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class NotifierTest extends EventRecorderContract {
  final Map<ClusterKey, List<RecordedEvent>> received = new HashMap<>();
  final Notifier notifier = new Notifier(this::receive);

  void receive(ClusterKey cluster, ClusterEvent event) {
    events(cluster).add(new RecordedEvent(event.severity(), event.reason(), event.message()));
  }

  @Override
  protected EventRecorder recorder() {
    return notifier;
  }

  @Override
  protected List<RecordedEvent> events(ClusterKey cluster) {
    return received.computeIfAbsent(cluster, _ -> new ArrayList<>());
  }
}
