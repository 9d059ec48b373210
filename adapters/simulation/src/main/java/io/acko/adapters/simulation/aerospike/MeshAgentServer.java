package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Connects the migration agent and its preStop hook to a simulated Aerospike server. */
final class MeshAgentServer implements AgentServer {
  private static final long POLL_MILLIS = 1_000;

  private final Mesh mesh;
  private final Server server;

  MeshAgentServer(Mesh mesh, Server server) {
    this.mesh = mesh;
    this.server = server;
  }

  /** Tests a condition once a second while the server runs, and does something once it holds. */
  void everySecondUntil(BooleanSupplier condition, Runnable then) {
    mesh.time()
        .at(
            mesh.time().now() + POLL_MILLIS,
            () -> {
              if (!server.isRunning()) {
                return;
              }
              if (condition.getAsBoolean()) {
                then.run();
              } else {
                everySecondUntil(condition, then);
              }
            });
  }

  @Override
  public int get(Setting setting) {
    return (int) context(setting).number(setting.name());
  }

  @Override
  public void set(Setting setting, int value) {
    context(setting).set(setting.name(), value);
    mesh.settingChanged(server, setting.name());
  }

  private KeyValues context(Setting setting) {
    return setting
        .namespace()
        .map(name -> server.settings().namespace(name).orElseThrow())
        .orElseGet(() -> server.settings().service());
  }

  @Override
  public List<String> namespaces() {
    return server.namespaces().stream().map(NodeNamespace::namespace).toList();
  }

  @Override
  public Statistics statistics() {
    return new Statistics(
        server.clusterView().size(),
        server.clusterView().key(),
        server.hasMigrationsLeft(),
        Duration.ofMillis(mesh.time().now() - server.started()));
  }

  @Override
  public boolean isStable() {
    return server.isStableMemberOf(server.clusterView().size());
  }

  @Override
  public boolean isRunning() {
    return server.isRunning();
  }
}
