package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the situations that a run exercised, so that tests can detect vacuous runs. */
final class RunCoverage
    implements StoreChange.Listener, FaultInjectingApi.Observer, OperatorListener {
  private static final String RESET = "CircuitBreakerReset";

  private final TreeMap<String, Integer> counts = new TreeMap<>();

  SortedMap<String, Integer> counts(SimulationEnvironment env) {
    counts.put("dropped watches", env.kubernetes().watches().drops());
    counts.put("clock changes", env.operator().clock().changeCount());
    counts.values().removeIf(times -> times == 0);
    return counts;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.EVENT) && change.kind() == StoreChange.Kind.ADDED) {
      String reason = change.after().written().text("reason").orElse("");
      String message = change.after().written().text("message").orElse("");
      count(reason.equals(RESET) ? "closed: " + message.replaceAll(":.*", "") : "event: " + reason);
    } else if (change.isOf(Kinds.CLUSTER) && change.kind() == StoreChange.Kind.DELETED) {
      count("deleted clusters");
    }
  }

  @Override
  public void onResponse(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse response) {
    switch (response) {
      case WriteResponse.Accepted _ -> {}
      case WriteResponse.Rejected rejected -> count("response: " + rejected.code());
      case WriteResponse.NoResponse _ -> count("response: none");
    }
  }

  @Override
  public void onCrash() {
    count("operator crashes");
  }

  @Override
  public void onDelayedWriteStart(ClusterKey key) {
    count("delayed writes");
  }

  @Override
  public void upgradedFrom(String version) {
    count("upgrades");
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.VersionsRead(LiveVersionReader.Failed _)) {
      count("failed reads");
    } else if (call instanceof IoRequest.Write(var _, WriteStep.Annotate note) && note.isFence()) {
      count("fencing writes");
    }
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }
}
