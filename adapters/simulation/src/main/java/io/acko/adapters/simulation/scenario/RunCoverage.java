package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts how often situations such as an operator crash occurred in a run. Tests use the counts to
 * detect runs that pass only because nothing happened.
 */
final class RunCoverage
    implements StoreChange.Listener, FaultInjectingApi.Observer, OperatorListener, MeshListener {
  private static final String RESET = "CircuitBreakerReset";

  private final TreeMap<String, Integer> counts = new TreeMap<>();

  /** The volumes that were erased with data on them. */
  private final Set<String> erased = new TreeSet<>();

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
  public void erased(String volume, List<NodeNamespace> data) {
    if (!data.isEmpty()) {
      erased.add(volume);
    }
  }

  @Override
  public void started(Server server) {
    if (erased.removeAll(server.startParameters().mounts().volumes().values())) {
      count("refills");
    } else if (server.namespaces().stream().anyMatch(one -> one.objects().all() > 0)) {
      count("cold starts with records");
    }
  }

  @Override
  public void reconfigured(Server server, String parameter) {
    if (parameter.equals(MigrationRequest.INCOMING) && server.holdsMigrations()) {
      count("migration holds");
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
