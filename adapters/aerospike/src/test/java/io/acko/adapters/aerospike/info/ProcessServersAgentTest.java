package io.acko.adapters.aerospike.info;

import static org.awaitility.Awaitility.await;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.migration.ControlMigrations;
import io.acko.application.pod.migration.RequestHolds;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.migration.HoldDeadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the commands and statistics that {@link MigrationAgentTest} assumes on real servers. */
@Tag("full")
class ProcessServersAgentTest {
  private static final Duration LONGEST = Duration.ofMinutes(1);

  private final List<ControlMigrations> agents = new ArrayList<>();

  @Test
  void serversHoldUntilTheDeadlineAndThenMigrate(@TempDir Path folder) throws Exception {
    try (ProcessServers cluster = ProcessServers.start()) {
      List<AerospikeEndpoint> staying = cluster.addresses().subList(0, 2);
      awaitAll(cluster.addresses(), node -> !node.migrations().arePending());
      List<RealPod> pods = new ArrayList<>();
      for (AerospikeEndpoint server : cluster.addresses()) {
        pods.add(podOf(folder, server, cluster.addresses()));
      }
      pods.subList(0, 2).forEach(pod -> agents.add(new ControlMigrations(pod.ports())));
      RealPod.Job<Boolean> hook = pods.getLast().start(new RequestHolds(pods.getLast().ports()));
      while (hook.step().isEmpty()) {
        agents.forEach(ControlMigrations::step);
      }
      cluster.mute(cluster.addresses().getLast());
      awaitAll(staying, AerospikeNodeInfo::holdsMigrations);

      for (RealPod pod : pods) {
        pod.write(HoldDeadline.ANNOTATION_FILE, "1");
      }
      awaitAll(
          staying,
          node ->
              node.service().config().has(RunningConfig.SERVICE, MigrationRequest.INCOMING, "4")
                  && !node.migrations().arePending());
    }
  }

  private static RealPod podOf(Path folder, AerospikeEndpoint own, List<AerospikeEndpoint> all)
      throws IOException {
    RealPod pod =
        new RealPod(folder.resolve(own.pod()), own.pod(), own.port())
            .host(PodIdentity.LOOPBACK, own.host());
    StringBuilder seeds = new StringBuilder();
    for (AerospikeEndpoint server : all) {
      pod.host(server.pod() + ".demo", server.host());
      seeds.append("mesh-seed-address-port ").append(server.pod()).append(".demo 3002\n");
    }
    pod.write(PodPaths.RACK_CONF, seeds.toString());
    pod.write(HoldDeadline.ANNOTATION_FILE, "unlimited");
    return pod;
  }

  private void awaitAll(List<AerospikeEndpoint> servers, Predicate<AerospikeNodeInfo> condition) {
    await()
        .atMost(LONGEST)
        .until(
            () -> {
              agents.forEach(ControlMigrations::step);
              return new InfoProtocolReader()
                  .read(servers, LONGEST).values().stream()
                      .allMatch(reading -> reading.map(condition::test).is(true));
            });
  }
}
