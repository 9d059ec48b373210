package com.example;

import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** Sends each event once to a channel, such as a chat. */
final class Notifier implements EventRecorder {
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private final BiConsumer<ClusterKey, ClusterEvent> channel;

  Notifier(BiConsumer<ClusterKey, ClusterEvent> channel) {
    this.channel = channel;
  }

  @Override
  public void record(ClusterResource cluster, ClusterEvent event) {
    if (sent.add(cluster.uid().text() + "/" + event.dedupKey())) {
      channel.accept(cluster.key(), event);
    }
  }
}
