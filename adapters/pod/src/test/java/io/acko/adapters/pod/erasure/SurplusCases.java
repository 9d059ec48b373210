package io.acko.adapters.pod.erasure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.manifest.DataFiles;
import io.acko.domain.manifest.LockHolder;
import io.acko.domain.manifest.ScriptedNode;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.witness.UnwatchedMark;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When a pod writes its witness, and when it discards its records. Three scripted servers share one
 * port on three loopback addresses, and the wall clock stands still.
 */
@Timeout(60)
abstract class SurplusCases {
  static final String POD = "demo-0-1";
  static final Instant NOW = Instant.ofEpochSecond(1000);
  static final String WITNESS = "test.dat.acko-witness";

  private static final String DATA = data("test", "A0");

  static final String WITHOUT_POD =
      "cluster_size=2;ns_cluster_size=2;cluster_key=B0;cluster_generation=8;migrate_fresh_partitions=0";

  private static final long BLOCK_SIZE = 8 << 20;

  /** Ten unused blocks precede this one. */
  private static final int UNREAD_BLOCK = 22;

  private static final List<Integer> USED_BLOCKS = List.of(0, 1, 11, UNREAD_BLOCK);

  /** The pod's ConfigMap and data files, and in {@code etc} its notes. */
  @TempDir Path directory;

  final List<ScriptedNode> nodes = new ArrayList<>();

  /** Whether the first cluster that a watch sees has formed long ago. */
  boolean isClusterOld;

  /** Whether the log may have the error messages of other programs. */
  private boolean expectsErrors;

  /** The tasks that run beside a server. */
  interface Watch extends AutoCloseable {
    void await(BooleanSupplier condition) throws InterruptedException;

    /** Lets this many further rounds begin. */
    void awaitRounds(int count) throws InterruptedException;

    @Override
    void close();
  }

  abstract Watch startWatch() throws IOException;

  /** Writes the witness once, as a pod does that stops. */
  abstract void recordWitness() throws Exception;

  abstract void checkLastDeletes() throws Exception;

  /** Lets a starting pod decide. Returns false if it is still waiting after that many rounds. */
  abstract boolean decidesWithin(int rounds) throws Exception;

  /** Lets a starting pod decide, with every time limit reached at once. */
  abstract void decideImpatiently() throws Exception;

  /** Lets a starting pod decide, and kills it just before it zeroes a device. */
  abstract void decideUntilZeroing() throws Exception;

  /** Returns what the tasks that have ended have logged. */
  abstract String log();

  @BeforeEach
  void createPod() throws IOException {
    nodes.add(new ScriptedNode(1, 0));
    nodes.add(new ScriptedNode(2, nodes.getFirst().port()));
    nodes.add(new ScriptedNode(3, nodes.getFirst().port()));
    Files.createDirectory(directory.resolve("etc"));
    write("etc/aerospike.conf", conf("file %1$s/test.dat %1$s/shadow.dat"));
    write(
        "aerospike.conf",
        """
        mesh-seed-address-port demo-0-1.demo 3002
        mesh-seed-address-port 127.0.0.2 3002
        mesh-seed-address-port 127.0.0.3 3002
        """);
    write("surplus-namespaces", "test\n");
    write("test.dat", DATA);
    write("shadow.dat", DATA);
  }

  @AfterEach
  void stopServers() throws IOException {
    for (ScriptedNode node : nodes) {
      node.close();
    }
    assertThat(log().lines())
        .allMatch(line -> expectsErrors || line.startsWith("aerospike-surplus: "));
  }

  @Test
  void emptiesEveryFileOnceTheOthersHoldAllReplicas() throws Exception {
    leave();

    assertThat(decide()).isEqualTo("empty");
    assertThat(directory.resolve("shadow.dat")).isEmptyFile();
    assertThat(directory.resolve("etc/emptied-namespaces")).hasContent("test");
    assertThat(directory.resolve(WITNESS)).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          waits | cluster_size=3;ns_cluster_size=3;cluster_key=A0;cluster_generation=7
          waits | cluster-stable=ERROR::unstable-cluster
          waits | migrate_tx_partitions_remaining=1
          waits | migrate_rx_partitions_remaining=1
          waits | ns_cluster_size=3
          waits | effective_replication_factor=1;replication-factor=1
          waits | replication-factor=1
          waits | migrate_fresh_partitions=1
          waits | namespaces=other
          waits | silent=true
          waits | cluster_generation=a[0]
          empty | data_used_pct=69
          keeps | cluster_generation=9
          keeps | cluster_generation=4294967304
          keeps | cluster_size=1
          keeps | cluster_size=3
          keeps | cluster_key=C0
          keeps | uptime=99
          keeps | uptime=200
          keeps | stop_writes=true
          keeps | hwm_breached=true
          keeps | migrate_tx_partitions_remaining=1;migrate-threads=0
          keeps | migrate_tx_partitions_remaining=1;data_used_pct=69
          keeps | migrate_tx_partitions_remaining=1;storage-engine.evict-used-pct=11
          keeps | migrate_tx_partitions_remaining=1;system_free_mem_pct=11
          """)
  void oneOtherServerDecides(String outcome, String state) throws Exception {
    leave();

    nodes.getLast().set(state);

    assertThat(decide()).isEqualTo(outcome);
    assertThat(Files.exists(directory.resolve(WITNESS))).isEqualTo(outcome.equals("waits"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | min-cluster-size=1
          0 | cluster-stable=ERROR::unstable-cluster
          0 | effective_replication_factor=1;replication-factor=1
          2 | effective_replication_factor=1
          2 | effective_replication_factor=3;replication-factor=3
          2 | namespaces=other
          2 | migrate_rx_partitions_remaining=1
          2 | stop_writes=true
          0 | write-commit-level-override=master
          0 | write-commit-level-override=off
          2 | write-commit-level-override=master
          2 | cluster_key=C0
          2 | node=A2
          2 | silent=true
          """)
  void keepsTheRecordsUnlessTheClusterWasStableWithAllReplicas(int node, String state)
      throws Exception {
    nodes.get(node).set(state);

    recordWitness();
    nodes.forEach(one -> one.values.clear());
    nodes.forEach(one -> one.set(ScriptedNode.STABLE + ";node=A1;" + WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void lostPartitionsOfAnotherNamespaceDoNotMatter() throws Exception {
    leave();

    for (ScriptedNode node : nodes) {
      String fields = node.respond("statistics");
      node.values.put("namespace/test", fields);
      node.values.put(
          "namespace/cache", fields.replace("fresh_partitions=0", "fresh_partitions=9"));
      node.values.put("namespaces", "cache;test");
    }

    assertThat(decide()).isEqualTo("empty");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data_avail_pct=0",
        // A small file is full although its reserved blocks count as available.
        "data_avail_pct=33;file[0].free_wblocks=20;file[1].free_wblocks=8",
        "file[0].read_errors=1",
        "file[0].write_q=64;file[1].write_q=64"
      })
  @Tag("full")
  void watchMarksAServerThatIsAboutToRejectWrites(String state) throws Exception {
    nodes.getFirst().set(state);

    awaitMark();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{cache} out of space\n{test} out of space\n", "arenax alloc failed\n"})
  @Tag("full")
  void watchMarksAServerThatHasLoggedARejectedWrite(String lines) throws Exception {
    write("etc/missed-writes", lines);

    awaitMark();
  }

  private void awaitMark() throws Exception {
    try (Watch watch = startWatch()) {
      watch.await(() -> !nodes.getFirst().changes.isEmpty());
    }
    assertThat(nodes.getFirst().changes.take())
        .startsWith("set-config:context=namespace;namespace=test;set=acko-missed-writes;");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keepsTheRecordsIfAnotherServerHasMissedWrites(boolean isPlanned) throws Exception {
    leave();
    if (isPlanned) {
      Files.delete(directory.resolve(WITNESS));
      writeRestartWitness("demo-0-1");
    }

    nodes.getLast().values.put("sets/test", "ns=test:set=acko-missed-writes:objects=0;");

    assertThat(decide()).isEqualTo("keeps");
  }

  @ParameterizedTest
  @CsvSource({"false, keeps", "true, empty"})
  void onlyTheOperatorCanVouchForAnUnwatchedPod(boolean isPlanned, String outcome)
      throws Exception {
    leave();
    write(StartupFiles.UNWATCHED_PODS, "demo-0-2\n");
    if (isPlanned) {
      writeRestartWitness("demo-0-1");
    }

    assertThat(decide()).isEqualTo(outcome);
  }

  @Test
  void keepsTheRecordsIfAnotherServerHasTheNamespaceOnlyInMemory() throws Exception {
    leave();

    nodes.getLast().values.remove("storage-engine.file[0]");

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void keepsAllFilesIfOneBelongsToAnotherNamespace() throws Exception {
    leave();
    write("shadow.dat", data("other", "A0"));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void ownWitnessCountsIfThatOfAStoppedOperatorIsOutdated() throws Exception {
    leave();
    writeRestartWitness("demo-0-1");
    String offered = Files.readString(directory.resolve(StartupFiles.RESTART_WITNESS));
    write(StartupFiles.RESTART_WITNESS, offered.replace(" A0 ", " 90 ").replace(" 7 ", " 3 "));

    assertThat(decide()).isEqualTo("empty");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "min-cluster-size=1",
        "cluster_key=C0;cluster_size=1",
        "write-commit-level-override=off"
      })
  @Tag("full")
  void watchRemovesTheWitnessOfAServerThatCanAcknowledgeWritesAlone(String state) throws Exception {
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getFirst().set(state);
      watch.await(() -> !hasWitness());
    }

    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  @Tag("full")
  void watchNotesTheMinimumForTheNextServer() throws Exception {
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
    }

    assertThat(directory.resolve("etc/last-minimum")).hasContent("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"client_delete_timeout=1", "client_write_timeout=2;deleted_last_bin=9"})
  @Tag("full")
  void keepsTheRecordsAfterALateDeleteWhoeverProvidesAWitness(String counter) throws Exception {
    setCounts(/* onReplica= */ 4);
    isClusterOld = true;
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getFirst().set(counter);
      watch.await(() -> !hasWitness());
      watch.awaitRounds(13);
      nodes.forEach(node -> node.set("cluster_key=A1"));
      watch.awaitRounds(2);
    }
    nodes.forEach(node -> node.set("cluster_key=A0"));
    write("etc/aerospike.conf", conf("file %1$s/shadow.dat %1$s/test.dat"));
    recordWitness();
    writeRestartWitness("demo-0-1");
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
    assertThat(storedWitness()).doesNotContain("late-deletes");
  }

  @Test
  @Tag("full")
  void keepsTheRecordsIfTheServerStopsRightAfterALateDelete() throws Exception {
    isClusterOld = true;
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getFirst().set("client_delete_timeout=1");
      watch.awaitRounds(2);
    }
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
  }

  @ParameterizedTest
  @CsvSource({"3, empty", "4, keeps"})
  @Tag("full")
  void lastCheckNotesATimeoutThatTheWatcherHasNotSeen(int timeouts, String outcome)
      throws Exception {
    nodes.getFirst().set("client_delete_timeout=3");
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
    }
    nodes.getFirst().set("client_delete_timeout=" + timeouts);

    checkLastDeletes();

    nodes.forEach(node -> node.set(WITHOUT_POD));
    assertThat(decide()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"migrate_fresh_partitions=1", "effective_replication_factor=1"})
  void stopsWaitingSoonIfTheOthersAreStableWithoutAllReplicas(String state) throws Exception {
    leave();
    nodes.forEach(node -> node.set(state));

    assertThat(decide(5)).isEqualTo("keeps");
  }

  @ParameterizedTest
  @CsvSource({"unwatched, keeps", "'', empty"})
  void markOfAnUnwatchedServerKeepsTheRecordsForOneStart(String mark, String outcome)
      throws Exception {
    leave();
    write("shadow.dat.acko-unwatched", mark + "\0\0");

    assertThat(decide()).isEqualTo(outcome);

    assertThat(directory.resolve("shadow.dat.acko-unwatched")).doesNotExist();
    assertThat(directory.resolve(WITNESS)).doesNotExist();
  }

  @Test
  void noteOfLateDeletesStaysUntilTheOthersHaveDroppedTheServer() throws Exception {
    write(WITNESS, "demo-0-1 A0 late-deletes\n");

    decideImpatiently();

    assertThat(directory.resolve("test.dat")).isNotEmptyFile();
    assertThat(storedWitness()).contains("late-deletes");

    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
    assertThat(storedWitness()).isEmpty();
  }

  @Test
  void silenceOfAllOtherServersDoesNotEndANoteOfLateDeletesAtOnce() throws Exception {
    write(WITNESS, "demo-0-1 A0 late-deletes\n");
    nodes.forEach(node -> node.set("silent=true"));

    assertThat(decide(9)).isEqualTo("waits");
    assertThat(storedWitness()).contains("late-deletes");
    assertThat(decide(12)).isEqualTo("keeps");
    assertThat(storedWitness()).isEmpty();
  }

  @Test
  @Tag("full")
  void deletesThatTimeOutAsTheServerIsCutOffLeaveItsWitness() throws Exception {
    isClusterOld = true;
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getLast().set("silent=true");
      nodes.getFirst().set("client_delete_timeout=1");
      watch.await(() -> !hasWitness());
      watch.awaitRounds(2);
      nodes.getFirst().set("cluster-stable=ERROR::unstable-cluster");
      watch.await(this::hasWitness);
    }
    nodes.getLast().values.remove("silent");
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("empty");
  }

  @ParameterizedTest
  @CsvSource({"4, true", "2, false"})
  @Tag("full")
  void onlyADepartureExplainsALateDelete(int size, boolean isNoted) throws Exception {
    isClusterOld = true;
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getLast().set("silent=true");
      nodes.getFirst().set("client_delete_timeout=1");
      watch.await(() -> !hasWitness());
      nodes.getFirst().set("cluster_size=" + size + ";cluster_key=B0");
      watch.awaitRounds(2);
    }

    assertThat(storedWitness().contains("late-deletes")).isEqualTo(isNoted);
  }

  /** Gives the pod's own server five records in one partition. */
  private void setCounts(int onReplica) {
    String counts = "namespace:partition:state:records;test:7:";
    nodes.getFirst().values.put("partition-info", counts + "S:5");
    nodes.get(1).values.put("partition-info", counts + "A:0");
    nodes.getLast().values.put("partition-info", counts + "S:" + onReplica);
  }

  private boolean hasWitness() {
    return storedWitness().contains("127.0.0.3");
  }

  private String storedWitness() {
    try {
      return Files.readString(directory.resolve(WITNESS));
    } catch (IOException absent) {
      return "";
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 40, waits", "2, 29, waits", "2, 32, keeps"})
  void waitsThirtySecondsIfNoServerResponds(int silent, int seconds, String outcome)
      throws Exception {
    leave();
    nodes.reversed().stream().limit(silent).forEach(node -> node.set("silent=true"));

    assertThat(decide(seconds)).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"A0, empty", "C0, keeps"})
  void unansweredWitnessServesUntilTheServerJoinsACluster(String keyInHeader, String outcome)
      throws Exception {
    leave();
    nodes.forEach(node -> node.set("silent=true"));
    assertThat(decide(32)).isEqualTo("keeps");

    nodes.forEach(node -> node.values.remove("silent"));
    write("test.dat", data("test", keyInHeader));

    assertThat(decide()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"5, empty", "4, keeps", "6, keeps"})
  void onlyEqualCountsRefuteALateDelete(int onReplica, String outcome) throws Exception {
    setCounts(onReplica);
    isClusterOld = true;
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getFirst().set("client_delete_timeout=1");
      watch.await(() -> !hasWitness());
      watch.awaitRounds(11);
      assertThat(hasWitness()).as("while the delete can still be on its way").isFalse();
      watch.awaitRounds(2);
    }
    checkLastDeletes();
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"9, empty", "10, keeps"})
  void podThatIsKilledWhileItIsFilledStartsEmptyAgain(int generation, String outcome)
      throws Exception {
    leave();
    assertThat(decide()).isEqualTo("empty");
    write("test.dat", data("test", "C0"));
    nodes.forEach(
        node ->
            node.set(
                "cluster_size=3;ns_cluster_size=3;cluster_key=C0;migrate_rx_partitions_remaining=9;cluster_generation="
                    + generation));
    nodes.getFirst().set("cluster_generation=1");
    nodes.getFirst().values.put("cluster-stable:ignore-migrations=false", "ERROR::unstable");
    try (Watch watch = startWatch()) {
      watch.awaitRounds(2);
    }

    nodes.forEach(
        node ->
            node.set(
                WITHOUT_POD
                    + ";cluster_key=D0;migrate_rx_partitions_remaining=0;cluster_generation="
                    + (generation + 1)));

    assertThat(decide()).isEqualTo(outcome);
  }

  @Test
  void keepsANamespaceThatTheOperatorDoesNotList() throws Exception {
    leave();
    write("surplus-namespaces", "tests\n");

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void keepsAFileThatAnotherServerUses() throws Exception {
    leave();

    try (var _ = new LockHolder(directory.resolve("shadow.dat"))) {
      assertThat(decide()).isEqualTo("keeps");
    }
  }

  @Test
  void emptiesTheOldFileWhenAnEditAddsAnother() throws Exception {
    leave();
    write("etc/aerospike.conf", conf("file %1$s/test.dat\nfile %1$s/added.dat"));

    assertThat(decide()).isEqualTo("empty");
    assertThat(directory.resolve("added.dat")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "demo-0-1, cluster_generation=8, empty",
    "demo-0-1, cluster_generation=9, keeps",
    "demo-0-2, cluster_generation=8, keeps"
  })
  void witnessOfTheOperatorServesItsPod(String pod, String state, String outcome) throws Exception {
    writeRestartWitness(pod);
    nodes.forEach(node -> node.set(WITHOUT_POD + ";min-cluster-size=1;" + state));

    assertThat(decide()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"4094, empty", "4095, keeps"})
  void keepsTheRecordsIfAnotherServerCannotStoreANewSet(int sets, String outcome) throws Exception {
    leave();

    nodes.getLast().values.put("sets/test", "ns=test:set=a b;".repeat(sets));

    assertThat(decide()).isEqualTo(outcome);
  }

  @Test
  void keepsTheRecordsIfAMigrationHasSkippedUnreadableOnes() throws Exception {
    leave();

    nodes.getLast().set("migrate_records_unreadable=1");

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void witnessOfTheOperatorServesOnlyOneStart() throws Exception {
    writeRestartWitness("demo-0-1");
    nodes.forEach(node -> node.set(WITHOUT_POD + ";stop_writes=true"));
    assertThat(decide()).isEqualTo("keeps");

    nodes.forEach(node -> node.set("stop_writes=false"));
    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  @Tag("full")
  void witnessOfTheOperatorEndsWhenTheServerFormsAnotherCluster() throws Exception {
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getFirst().set("min-cluster-size=1;cluster_key=C0;cluster_size=1");
      watch.await(() -> storedWitness().equals("demo-0-1 A0\n"));
    }
    writeRestartWitness("demo-0-1");
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void ownWitnessCountsIfTheOperatorsClockDiffers() throws Exception {
    leave();
    writeRestartWitness("demo-0-1");
    String offered = Files.readString(directory.resolve(StartupFiles.RESTART_WITNESS));
    write(StartupFiles.RESTART_WITNESS, offered.replace(" 1000", " 900"));

    assertThat(decide()).isEqualTo("empty");
  }

  @ParameterizedTest
  @CsvSource({"true, keeps", "false, empty"})
  void keepsTheRecordsIfAnEditAddsAFileWithData(boolean exists, String outcome) throws Exception {
    leave();
    write("etc/aerospike.conf", conf("file %1$s/test.dat %1$s/shadow.dat\nfile %1$s/added.dat"));
    if (exists) {
      write("added.dat", data("test", "90"));
    }

    assertThat(decide()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"90", "1A0", "A00"})
  void witnessOfTheOperatorDoesNotCoverAFileOfAnotherCluster(String key) throws Exception {
    writeRestartWitness("demo-0-1");
    nodes.forEach(node -> node.set(WITHOUT_POD));
    write("test.dat", data("test", key));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void listsANamespaceWithoutDataAsEmpty() throws Exception {
    write("etc/aerospike.conf", conf("file %1$s/new.dat"));

    assertThat(decide()).isEqualTo("keeps");
    assertThat(directory.resolve("etc/emptied-namespaces")).hasContent("test");
  }

  @Test
  void erasesOnlyTheBlocksOfARawDeviceThatAServerReads() throws Exception {
    leaveWithDevice("test");

    assertThat(decidesWithin(1)).isTrue();

    assertThat(usedBlocks()).containsExactly(UNREAD_BLOCK);
    assertThat(directory.resolve("etc/emptied-namespaces")).hasContent("test");
  }

  @Test
  void keepsARawDeviceWithTheMarkOfAnUnwatchedServer() throws Exception {
    leaveWithDevice("test");
    try (RandomAccessFile device = new RandomAccessFile(directory + "/test.raw", "rw")) {
      device.seek(UnwatchedMark.of("", /* isDevice= */ true).offset());
      device.writeBytes(UnwatchedMark.SET);
    }

    assertThat(decidesWithin(1)).isTrue();

    assertThat(usedBlocks()).isEqualTo(USED_BLOCKS);
  }

  @Test
  void keepsTheRawDeviceOfAnotherNamespace() throws Exception {
    leaveWithDevice("tests");

    assertThat(decidesWithin(1)).isTrue();

    assertThat(usedBlocks()).isEqualTo(USED_BLOCKS);
  }

  @Test
  void nextPodResumesAnInterruptedErasureWithoutAProof() throws Exception {
    leaveWithDevice("test");
    decideUntilZeroing();
    assertThat(usedBlocks()).isEqualTo(USED_BLOCKS);

    write("surplus-namespaces", "");
    nodes.forEach(node -> node.set("silent=true"));
    assertThat(decidesWithin(1)).isTrue();

    assertThat(usedBlocks()).containsExactly(UNREAD_BLOCK);
    assertThat(directory.resolve("etc/emptied-namespaces")).hasContent("test");
  }

  /** Uses a sparse file as the device. Its header names the given namespace. */
  private void leaveWithDevice(String namespace) throws Exception {
    try (RandomAccessFile device = new RandomAccessFile(directory + "/test.raw", "rw")) {
      device.setLength((UNREAD_BLOCK + 1) * BLOCK_SIZE);
      for (int block : USED_BLOCKS) {
        device.seek(block * BLOCK_SIZE);
        device.writeBytes(block == 0 ? data(namespace, "A0") : "record");
      }
    }
    write("etc/aerospike.conf", conf("device %1$s/test.raw"));
    recordWitness();
    nodes.forEach(node -> node.set(WITHOUT_POD));
  }

  private List<Integer> usedBlocks() throws IOException {
    List<Integer> used = new ArrayList<>();
    try (RandomAccessFile device = new RandomAccessFile(directory + "/test.raw", "r")) {
      for (int block = 0; block <= UNREAD_BLOCK; block++) {
        device.seek(block * BLOCK_SIZE);
        if (device.readLong() != 0) {
          used.add(block);
        }
      }
    }
    return used;
  }

  private void writeRestartWitness(String pod) throws IOException {
    List<RestartWitness.Member> others =
        Stream.of("127.0.0.2", "127.0.0.3")
            .map(host -> new RestartWitness.Member(host, 7, Duration.ofSeconds(100), NOW))
            .toList();
    SortedMap<String, Integer> factors = new TreeMap<>(Map.of("other", 3, "test", 2));
    write(StartupFiles.RESTART_WITNESS, new RestartWitness(pod, "A0", factors, others).text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo-0-1 ", "127.0.0.3 .*\n", " 7 "})
  void keepsTheRecordsIfTheWitnessIsDamaged(String missing) throws Exception {
    leave();
    write(WITNESS, Files.readString(directory.resolve(WITNESS)).replaceFirst(missing, ""));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void markerOfAnEarlierErasureErasesNothing() throws Exception {
    leave();
    assertThat(decide()).isEqualTo("empty");
    write("test.dat", DATA);

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void saysWhatItHasDecidedAndWhy() throws Exception {
    leave();
    decide();
    write("test.dat", DATA);
    decide();

    assertThat(log())
        .isEqualTo(
            """
            aerospike-surplus: waiting until the other servers have copied the records of \
            namespace test
            aerospike-surplus: namespace test starts empty, because the other servers hold every \
            replica
            aerospike-surplus: namespace test keeps its records: no witness shows that the cluster \
            was stable with this pod
            """);
  }

  /** A full disk leaves an empty file, and a power failure can leave zeros in place of text. */
  @ParameterizedTest(name = "{index}")
  @ValueSource(strings = {"", "\n", "\0\0\0\0", "demo-0-1 90 late-deletes\n\0"})
  void unfinishedWriteOfAWitnessEndsThatOfTheOperator(String content) throws Exception {
    writeRestartWitness(POD);
    nodes.forEach(node -> node.set(WITHOUT_POD));
    write(WITNESS, content);

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void keepsTheRecordsIfItCannotReadWhichPodsAreUnwatched() throws Exception {
    leave();
    Files.createDirectories(directory.resolve(StartupFiles.UNWATCHED_PODS + "/entry"));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void keepsTheRecordsIfLocksDoNotWork() throws Exception {
    leave();
    Files.createDirectory(directory.resolve("shadow.dat.acko-lock"));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void keepsTheRecordsIfItCannotMarkAFileAsEmptied() throws Exception {
    leave();
    Files.createDirectory(directory.resolve("shadow.dat" + PersistedKey.EMPTIED_DATA_FILE.key()));
    expectsErrors = true;

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void keepsTheOtherFilesWhileAnErasureCannotBeFinished() throws Exception {
    leave();
    write("etc/aerospike.conf", conf("file %1$s/test.dat\ndevice %1$s/test.raw"));
    // No range can be zeroed that ends before it begins.
    write("test.raw", "acko-erasing 1\0");
    expectsErrors = true;

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  @Tag("full")
  void watchRemovesTheWitnessIfTheServerDoesNotDescribeTheNamespace() throws Exception {
    try (Watch watch = startWatch()) {
      watch.await(this::hasWitness);
      nodes.getFirst().set("namespace/test=ERROR::namespace not found");
      watch.awaitRounds(3);
    }

    assertThat(hasWitness()).isFalse();
  }

  /** Records the stable cluster, and lets the other servers recover without the pod. */
  void leave() throws Exception {
    nodes.forEach(node -> node.set("migrate_fresh_partitions=4096"));
    recordWitness();
    assertThat(directory.resolve(WITNESS)).exists();
    nodes.forEach(node -> node.set(WITHOUT_POD));
  }

  String decide() throws Exception {
    return decide(1);
  }

  private String decide(int rounds) throws Exception {
    boolean hasDecided = decidesWithin(rounds);
    if (Files.size(directory.resolve("test.dat")) == 0) {
      return "empty";
    }
    return hasDecided ? "keeps" : "waits";
  }

  private String conf(String storage) {
    return ("logging {\nfile /log {\n}\n}\nnamespace test {\nstorage-engine device {\n"
            + storage
            + "\n}\n}\n")
        .formatted(directory);
  }

  void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text, ISO_8859_1);
  }

  private static String data(String namespace, String key) {
    return new String(DataFiles.header(namespace, key), ISO_8859_1);
  }
}
