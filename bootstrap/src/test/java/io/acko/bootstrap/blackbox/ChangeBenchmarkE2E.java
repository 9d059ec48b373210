package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.aerospike.client.AerospikeClient;
import java.time.Duration;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Times changes of three real servers with data files, beside a client. It prints the figures, and
 * fails only if a record is lost.
 */
@EndToEnd
@Tag("nightly")
@EnabledIfSystemProperty(named = "bench.records", matches = "[0-9]+")
class ChangeBenchmarkE2E {
  private static final String SPEC =
      """
      size: 3
      storage:
        volumes:
          - name: data
            source: {persistentVolume: {size: %dMi}}
            aerospike: {path: /opt/aerospike/data}
      aerospikeConfig:
        namespaces:
          - name: test
            replication-factor: 2
            storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: %dM}
      """;

  private final int records = Integer.getInteger("bench.records");
  private final int kept = records * 3 / 4;
  private final PrimitiveIterator.OfInt toDelete = IntStream.range(kept, records).iterator();

  @Test
  void printsWhatEachChangeCosts(ClusterUnderTest cluster) throws InterruptedException {
    // Two pods must have room for every record, also in partly used blocks.
    long fileMebibytes = 512 + (long) records * TimedTraffic.RECORD_BYTES * 4 / (1 << 20);
    cluster.create(SPEC.formatted(2 * fileMebibytes, fileMebibytes));
    cluster.awaitCompleted();
    try (AerospikeClient client = cluster.connect()) {
      TimedTraffic.load(client, records);
      String[] steps =
          System.getProperty("bench.steps", "memory,crash,upgrade,Unchanged,crash,upgrade")
              .split(",", -1);
      for (int number = 0; number < steps.length; number++) {
        measure(cluster, client, steps[number], number);
      }
      assertThat(TimedTraffic.existing(client, IntStream.range(0, kept).boxed())).isEqualTo(kept);
    }
  }

  private void measure(ClusterUnderTest cluster, AerospikeClient client, String step, int number)
      throws InterruptedException {
    Set<String> before = uids(cluster);
    TimedTraffic traffic = new TimedTraffic(client, kept, toDelete);
    long start = System.nanoTime();
    switch (step) {
      case "memory" ->
          cluster.patch(
              "podSpec: {aerospikeContainer: {resources: {limits: {memory: %dGi}}}}"
                  .formatted(3 + number));
      case "crash" -> crash(cluster, before);
      // This restarts the pods as a new image would, and needs no second image.
      case "upgrade" ->
          cluster.patch("podSpec: {terminationGracePeriodSeconds: " + (70 + number) + "}");
      default -> cluster.patch("lifecycle: {migrationSpeed: " + step + "}");
    }
    cluster.awaitCompleted();
    long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
    String requests = traffic.stop();
    long restarted = uids(cluster).stream().filter(uid -> !before.contains(uid)).count();
    System.out.printf(
        "%s with %d records: %d s, %d new pods, %s%n", step, records, seconds, restarted, requests);
  }

  private static void crash(ClusterUnderTest cluster, Set<String> before) {
    cluster.pod("db-0-1").withGracePeriod(0).delete();
    Waits.await("a new pod").until(() -> !before.containsAll(uids(cluster)));
    Waits.await("a phase other than Completed")
        .until(() -> !"Completed".equals(cluster.status("phase")));
  }

  private static Set<String> uids(ClusterUnderTest cluster) {
    return cluster.databasePods().list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }
}
