package io.acko.adapters.aerospike.info;

import static org.awaitility.Awaitility.await;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the commands and statistics that {@link MigrationAgentTest} assumes on real servers. */
@Tag("full")
class ProcessServersAgentTest {
  private static final Duration LONGEST = Duration.ofMinutes(1);

  @Test
  void serversHoldUntilTheDeadlineAndThenMigrate(@TempDir Path folder) throws Exception {
    try (ProcessServers cluster = ProcessServers.start();
        AgentScripts scripts = new AgentScripts(folder, cluster.addresses())) {
      List<AerospikeEndpoint> staying = cluster.addresses().subList(0, 2);
      awaitAll(cluster.addresses(), node -> !node.migrations().arePending());
      scripts.annotate("unlimited");
      for (AerospikeEndpoint server : staying) {
        scripts.startAgent(server);
      }

      scripts.leave(cluster.addresses().getLast());
      cluster.mute(cluster.addresses().getLast());
      awaitAll(staying, AerospikeNodeInfo::holdsMigrations);

      scripts.annotate("1");
      awaitAll(
          staying,
          node ->
              node.service().config().has(RunningConfig.SERVICE, MigrationRequest.INCOMING, "4")
                  && !node.migrations().arePending());
    }
  }

  private static void awaitAll(
      List<AerospikeEndpoint> servers, Predicate<AerospikeNodeInfo> condition) {
    await()
        .atMost(LONGEST)
        .until(
            () ->
                new InfoProtocolReader()
                    .read(servers, LONGEST).values().stream()
                        .allMatch(reading -> reading.map(condition::test).is(true)));
  }
}
