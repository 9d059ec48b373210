package com.example;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import io.acko.adapters.wiring.BuiltIn;
import io.acko.application.port.kubernetes.EventRecorder;

final class AlsoRecordTo extends AbstractModule {
  private final EventRecorder other;

  AlsoRecordTo(EventRecorder other) {
    this.other = other;
  }

  @Provides
  EventRecorder events(@BuiltIn EventRecorder kubernetes) {
    return (cluster, event) -> {
      kubernetes.record(cluster, event);
      other.record(cluster, event);
    };
  }
}
