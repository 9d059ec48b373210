package com.example;

import io.acko.application.port.runtime.ReconcileListener;
import io.acko.domain.spec.ClusterKey;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

final class Reports implements ReconcileListener {
  final Queue<ReconcileReport> all = new ConcurrentLinkedQueue<>();

  @Override
  public void onReconciled(ReconcileReport report) {
    all.add(report);
  }

  @Override
  public void onRemoved(ClusterKey key) {
    all.removeIf(report -> report.key().equals(key));
  }
}
