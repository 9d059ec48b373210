package io.acko.adapters.aerospike.info;

import static io.acko.adapters.aerospike.info.ProbeScripts.SUCCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.observation.AerospikeEndpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the probe scripts report for the nodes of a cluster. */
abstract class ServerProbesContract<C extends ThreeNodeCluster> {
  private static final Duration LONGEST = Duration.ofMinutes(1);

  @TempDir Path folder = Path.of("");

  abstract C start();

  /** Makes the last node leave the cluster. */
  abstract void loseLastNode(C cluster);

  @Test
  void onlyTheFirstMigrationDelaysReadiness() throws Exception {
    try (C cluster = start()) {
      List<String> seeds = cluster.addresses().stream().map(AerospikeEndpoint::host).toList();
      List<AerospikeEndpoint> staying = cluster.addresses().subList(0, 2);
      ProbeScripts old = new ProbeScripts(staying.getFirst(), folder);
      ProbeScripts fresh = new ProbeScripts(staying.getLast(), folder);
      await().atMost(LONGEST).until(() -> old.readiness(seeds).equals(SUCCESS));

      setMigrateThreads(staying, 0);
      loseLastNode(cluster);
      await().atMost(LONGEST).until(() -> staying.stream().allMatch(this::isMigrating));

      assertThat(fresh.readiness(seeds)).isEqualTo("the first migration has not ended");
      assertThat(fresh.startup()).isEqualTo(SUCCESS);
      assertThat(fresh.liveness()).isEqualTo(SUCCESS);
      assertThat(old.readiness(seeds)).isEqualTo(SUCCESS);

      set(staying, "migrate-max-num-incoming=0");
      assertThat(
              new ProbeScripts(staying.getLast(), Files.createDirectory(folder.resolve("held")))
                  .readiness(seeds))
          .as("during a hold")
          .isEqualTo(SUCCESS);
      set(staying, "migrate-max-num-incoming=4");

      setMigrateThreads(staying, 8);
      await().atMost(LONGEST).until(() -> fresh.readiness(seeds).equals(SUCCESS));
    }
  }

  private boolean isMigrating(AerospikeEndpoint server) {
    return new InfoProtocolReader()
        .read(List.of(server), LONGEST).values().stream()
            .allMatch(
                reading ->
                    reading
                        .flatMap(node -> node.migrations().partitionsRemaining())
                        .map(left -> left > 0)
                        .is(true));
  }

  private static void setMigrateThreads(List<AerospikeEndpoint> servers, int threads) {
    set(servers, "migrate-threads=" + threads);
  }

  private static void set(List<AerospikeEndpoint> servers, String setting) {
    SetConfigCommand command =
        new SetConfigCommand(InfoText.of("set-config:context=service;" + setting));
    new InfoProtocolCommander().execute(servers, new AdminCommand.SetConfig(command), LONGEST);
  }
}
