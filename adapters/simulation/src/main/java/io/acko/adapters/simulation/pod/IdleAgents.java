package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.ClusterView;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.domain.pod.migration.SpeedRules;
import java.util.ArrayList;
import java.util.List;

/**
 * Wakes an idle agent when its server reports something new. A real agent asks its server once a
 * second. To simulate each of those questions would take far longer than the rest of a run.
 */
final class IdleAgents {
  private static final long PERIOD_MILLIS = 1_000;

  private final Mesh mesh;
  private final List<Sleeper> sleepers = new ArrayList<>();
  private boolean isCheckDue;

  /** All that an agent can notice about a server. */
  record Signs(
      String key,
      int generation,
      boolean isOpen,
      boolean isMember,
      boolean isStable,
      boolean hasMigrationsLeft,
      boolean migratesManyRecords,
      long settings,
      long deleteTimeouts,
      List<Long> freeBlocks) {
    static Signs of(Server server) {
      ClusterView view = server.clusterView();
      return new Signs(
          view.key(),
          view.clusterGeneration(),
          server.isOpen(),
          view.isMember() && view.hasIntegrity() && view.migrateAllowed(),
          server.isStableMemberOf(view.size()),
          server.hasMigrationsLeft(),
          server.hasMigrationsLeft()
              && server.namespaces().stream().mapToLong(data -> data.objects().all()).sum()
                  >= SpeedRules.MIN_RECORDS,
          server.reconfigurations(),
          server.namespaces().stream().mapToLong(NodeNamespace::deleteTimeouts).sum(),
          server.mayRunOutOfBlocks()
              ? server.namespaces().stream()
                  .map(data -> StorageUsage.of(server, data).freeBlocks())
                  .toList()
              : List.of());
    }
  }

  private record Sleeper(Server server, Signs signs, Runnable wake) {}

  IdleAgents(Mesh mesh) {
    this.mesh = mesh;
    mesh.time().onActivity(this::checkSoon);
  }

  /** Runs the action within a second after the server's signs have come to differ from these. */
  void sleep(Server server, Signs signs, Runnable wake) {
    sleepers.add(new Sleeper(server, signs, wake));
    checkSoon();
  }

  private void checkSoon() {
    if (!isCheckDue && !sleepers.isEmpty()) {
      isCheckDue = true;
      long now = mesh.time().now();
      mesh.time().quietlyAt(now + PERIOD_MILLIS - now % PERIOD_MILLIS, this::check);
    }
  }

  private void check() {
    isCheckDue = false;
    sleepers.removeIf(one -> !one.server().isRunning());
    List<Sleeper> woken =
        sleepers.stream().filter(one -> !one.signs().equals(Signs.of(one.server()))).toList();
    sleepers.removeAll(woken);
    // Real agents do not ask in step with each other.
    woken.forEach(
        one -> mesh.time().at(mesh.time().now() + one.server().started() % 100, one.wake()));
  }
}
