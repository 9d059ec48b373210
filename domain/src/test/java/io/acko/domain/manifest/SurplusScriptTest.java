package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script in bash. Three scripted servers share one port on three loopback addresses. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class SurplusScriptTest {
  private static final int WAITS = 75;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final String WITNESS = "test.dat.acko-witness";

  private static final String DATA = data("test", "A0");

  private static final String WITHOUT_POD =
      "cluster_size=2;ns_cluster_size=2;cluster_key=B0;cluster_generation=8;migrate_fresh_partitions=0";

  private static final long BLOCK_SIZE = 8 << 20;

  /** Ten unused blocks precede this one. */
  private static final int UNREAD_BLOCK = 22;

  private static final List<Integer> USED_BLOCKS = List.of(0, 1, 11, UNREAD_BLOCK);

  /** Saves the wait until the first cluster is no longer a recent change. */
  private static final UnaryOperator<String> WITHOUT_RECENT_CHANGE =
      script -> script.replace("is_recent \"$changed_at\"", "false");

  @TempDir Path directory;
  private UnaryOperator<String> edit = UnaryOperator.identity();
  private final List<ScriptedNode> nodes = new ArrayList<>();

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

    run("record");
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
    Process watch = start("watch");
    try {
      assertThat(nodes.getFirst().changes.take())
          .startsWith("set-config:context=namespace;namespace=test;set=acko-missed-writes;");
    } finally {
      stop(watch);
    }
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
    Process watch = start("watch");
    try {
      awaitWitness(true);
      nodes.getFirst().set(state);
      awaitWitness(false);
    } finally {
      stop(watch);
    }

    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  @Tag("full")
  void watchNotesTheMinimumForTheNextServer() throws Exception {
    Process watch = start("watch");
    try {
      awaitWitness(true);
    } finally {
      stop(watch);
    }

    assertThat(directory.resolve("etc/last-minimum")).hasContent("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"client_delete_timeout=1", "client_write_timeout=2;deleted_last_bin=9"})
  @Tag("full")
  void keepsTheRecordsAfterALateDeleteWhoeverProvidesAWitness(String counter) throws Exception {
    edit = WITHOUT_RECENT_CHANGE;
    Process watch = start("watch");
    try {
      awaitWitness(true);
      nodes.getFirst().set(counter);
      awaitWitness(false);
      nodes.getFirst().awaitRounds(3);
      nodes.forEach(node -> node.set("cluster_key=A1"));
      nodes.getFirst().awaitRounds(2);
    } finally {
      stop(watch);
    }
    nodes.forEach(node -> node.set("cluster_key=A0"));
    write("etc/aerospike.conf", conf("file %1$s/shadow.dat %1$s/test.dat"));
    run("record");
    writeRestartWitness("demo-0-1");
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
    assertThat(storedWitness()).doesNotContain("late-deletes");
  }

  @Test
  @Tag("full")
  void keepsTheRecordsIfTheServerStopsRightAfterALateDelete() throws Exception {
    edit = WITHOUT_RECENT_CHANGE;
    Process watch = start("watch");
    try {
      awaitWitness(true);
      nodes.getFirst().set("client_delete_timeout=1");
      nodes.getFirst().awaitRounds(2);
    } finally {
      stop(watch);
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
    Process watch = start("watch");
    try {
      awaitWitness(true);
    } finally {
      stop(watch);
    }
    nodes.getFirst().set("client_delete_timeout=" + timeouts);

    run("last-check");

    nodes.forEach(node -> node.set(WITHOUT_POD));
    assertThat(decide()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"migrate_fresh_partitions=1", "effective_replication_factor=1"})
  void stopsWaitingSoonIfTheOthersAreStableWithoutAllReplicas(String state) throws Exception {
    leave();
    nodes.forEach(node -> node.set(state));
    edit = script -> script.replace("else sleep 1", "elif ((++rounds == 5)); then exit " + WAITS);

    assertThat(decide()).isEqualTo("keeps");
  }

  @Test
  void noteOfLateDeletesStaysUntilTheOthersHaveDroppedTheServer() throws Exception {
    write(WITNESS, "demo-0-1 A0 late-deletes\n");
    edit = script -> script.replace("SECONDS - since < 60", "0");

    assertThat(decide()).isEqualTo("keeps");
    assertThat(storedWitness()).contains("late-deletes");

    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
    assertThat(storedWitness()).isEmpty();
  }

  @Test
  @Tag("full")
  void watchWritesTheFilesToDiskOnceTheClusterIsStable() throws Exception {
    nodes.getFirst().set("min-cluster-size=1");
    edit = script -> "sync() { echo \"$1\"; }\n" + script;
    Process watch = start("watch");
    try {
      assertThat(watch.inputReader(ISO_8859_1).lines().limit(2).toList())
          .containsExactly(directory + "/test.dat", directory + "/shadow.dat");
    } finally {
      stop(watch);
    }
  }

  @Test
  @Tag("full")
  void deletesThatTimeOutAsTheServerIsCutOffLeaveItsWitness() throws Exception {
    edit = WITHOUT_RECENT_CHANGE;
    Process watch = start("watch");
    try {
      awaitWitness(true);
      nodes.getLast().set("silent=true");
      nodes.getFirst().set("client_delete_timeout=1");
      awaitWitness(false);
      nodes.getFirst().awaitRounds(2);
      nodes.getFirst().set("cluster-stable=ERROR::unstable-cluster");
      awaitWitness(true);
    } finally {
      stop(watch);
    }
    nodes.getLast().values.remove("silent");
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("empty");
  }

  @Test
  @Tag("full")
  void lateDeleteJustBeforeTheServerIsCutOffKeepsItsNote() throws Exception {
    // Without a quiet round, only the responses of the others show that the cut came later.
    edit = script -> WITHOUT_RECENT_CHANGE.apply(script).replace("is_quiet=1", "is_quiet=");
    Process watch = start("watch");
    try {
      awaitWitness(true);
      nodes.getFirst().set("client_delete_timeout=1");
      awaitWitness(false);
      nodes.getFirst().awaitRounds(2);
      nodes.getFirst().set("cluster-stable=ERROR::unstable-cluster");
      nodes.getFirst().awaitRounds(2);
    } finally {
      stop(watch);
    }
    nodes.forEach(node -> node.set(WITHOUT_POD));

    assertThat(decide()).isEqualTo("keeps");
  }

  @ParameterizedTest
  @CsvSource({"4, true", "2, false"})
  @Tag("full")
  void onlyADepartureExplainsALateDelete(int size, boolean isNoted) throws Exception {
    edit = WITHOUT_RECENT_CHANGE;
    Process watch = start("watch");
    try {
      awaitWitness(true);
      nodes.getLast().set("silent=true");
      nodes.getFirst().set("client_delete_timeout=1");
      awaitWitness(false);
      nodes.getFirst().set("cluster_size=" + size + ";cluster_key=B0");
      nodes.getFirst().awaitRounds(2);
    } finally {
      stop(watch);
    }

    assertThat(storedWitness().contains("late-deletes")).isEqualTo(isNoted);
  }

  private void awaitWitness(boolean exists) throws InterruptedException {
    while (storedWitness().contains("127.0.0.3") != exists) {
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private String storedWitness() {
    try {
      return Files.readString(directory.resolve(WITNESS));
    } catch (IOException absent) {
      return "";
    }
  }

  private static void stop(Process watch) throws InterruptedException {
    watch.descendants().forEach(ProcessHandle::destroyForcibly);
    watch.destroyForcibly().waitFor();
  }

  @ParameterizedTest
  @CsvSource({"1, waits", "2, keeps"})
  void waitsForASilentServerOnlyWhileAnotherOneResponds(int silent, String outcome)
      throws Exception {
    leave();
    nodes.reversed().stream().limit(silent).forEach(node -> node.set("silent=true"));
    edit = script -> script.replace("else sleep 1", "elif ((++rounds == 5)); then exit " + WAITS);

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
    // A busy machine needs longer than the script's limits to read that response.
    edit = script -> script.replaceAll("timeout[ =][45]", "$0\\0");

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
    Process watch = start("watch");
    try {
      awaitWitness(true);
      nodes.getFirst().set("min-cluster-size=1;cluster_key=C0;cluster_size=1");
      while (!storedWitness().equals("demo-0-1 A0\n")) {
        Thread.sleep(POLL_INTERVAL);
      }
    } finally {
      stop(watch);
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

    assertThat(run("decide")).isZero();

    assertThat(usedBlocks()).containsExactly(UNREAD_BLOCK);
    assertThat(directory.resolve("etc/emptied-namespaces")).hasContent("test");
  }

  @Test
  void keepsTheRawDeviceOfAnotherNamespace() throws Exception {
    leaveWithDevice("tests");

    assertThat(run("decide")).isZero();

    assertThat(usedBlocks()).isEqualTo(USED_BLOCKS);
  }

  @Test
  void nextPodResumesAnInterruptedErasureWithoutAProof() throws Exception {
    leaveWithDevice("test");
    edit = script -> script.replace("zero \"$1\" 4096", "exit " + WAITS + "; zero \"$1\" 4096");
    assertThat(run("decide")).isEqualTo(WAITS);
    assertThat(usedBlocks()).isEqualTo(USED_BLOCKS);

    edit = UnaryOperator.identity();
    write("surplus-namespaces", "");
    nodes.forEach(node -> node.set("silent=true"));
    assertThat(run("decide")).isZero();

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
    run("record");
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
            .map(
                host ->
                    new RestartWitness.Member(
                        host, 7, Duration.ofSeconds(100), Instant.ofEpochSecond(1000)))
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
  void containsNothingThatTheKubeletExpands() {
    assertThat(SurplusScript.TEXT).doesNotContain("$$").doesNotContainPattern("\\$\\(\\w+\\)");
  }

  /** Records the stable cluster, and lets the other servers recover without the pod. */
  private void leave() throws Exception {
    nodes.forEach(node -> node.set("migrate_fresh_partitions=4096"));
    run("record");
    assertThat(directory.resolve(WITNESS)).exists();
    nodes.forEach(node -> node.set(WITHOUT_POD));
  }

  private String decide() throws Exception {
    int code = run("decide");
    String data = Files.readString(directory.resolve("test.dat"), ISO_8859_1);
    if (data.isEmpty()) {
      return "empty";
    }
    return code == WAITS ? "waits" : "keeps";
  }

  private int run(String task) throws IOException, InterruptedException {
    Process process = start(task);
    String output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
    assertThat(process.waitFor()).as(output).isIn(0, WAITS);
    assertThat(output.lines()).allMatch(line -> line.startsWith("aerospike-surplus: "));
    return process.exitValue();
  }

  /** The script ends with {@link #WAITS} where it would wait for the other servers. */
  private Process start(String task) throws IOException {
    String script =
        edit.apply(SurplusScript.TEXT)
            .replace("[ -b \"$1\" ]", "[[ $1 == *.raw ]]")
            .replace("blockdev --getsize64", "stat -c %s")
            .replace("/etc/aerospike", directory + "/etc")
            .replace("/configmap/", directory + "/")
            .replace("$EPOCHSECONDS", "1000")
            .replace("EPOCHSECONDS", "1000")
            .replace("sleep 0.2", "true")
            .replace("else sleep 1", "else exit " + WAITS);
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", script, task).redirectErrorStream(true);
    builder.environment().put("POD_NAME", "demo-0-1");
    builder.environment().put(SurplusScript.VARIABLE, script);
    builder
        .environment()
        .put(MigrationAgent.PORT_VARIABLE, String.valueOf(nodes.getFirst().port()));
    return builder.start();
  }

  private String conf(String storage) {
    return ("logging {\nfile /log {\n}\n}\nnamespace test {\nstorage-engine device {\n"
            + storage
            + "\n}\n}\n")
        .formatted(directory);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text, ISO_8859_1);
  }

  private static String data(String namespace, String key) {
    return new String(DataFiles.header(namespace, key), ISO_8859_1);
  }
}
