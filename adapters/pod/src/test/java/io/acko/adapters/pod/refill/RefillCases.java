package io.acko.adapters.pod.refill;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.manifest.DataFiles;
import io.acko.domain.manifest.LockHolder;
import io.acko.domain.manifest.ScriptedNode;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.pod.refill.RefillWait;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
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

/** A refill beside two scripted nodes, with a file in place of a device. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
abstract class RefillCases {
  private static final String CONF =
      """
      namespace test {
        storage-engine device {
          file test.dat shadow.dat
          file new.dat
          device test.raw
        }
      }
      namespace other {
        storage-engine memory {
          file other.dat
        }
      }
      """;

  /** The arguments of the container. The paths are relative to {@link #directory}. */
  static final List<String> PLACES =
      RefillStorage.in(ConfParser.parse(CONF).known().orElseThrow(), List.of("test", "other"))
          .places();

  private static final int DEVICE_SIZE = 12 * 1024 * 1024;

  @TempDir Path directory;
  private final List<Node> nodes = new ArrayList<>();

  /** Responds to the info commands of the pod. */
  private static final class Node {
    private final ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private volatile int size = 2;
    private volatile String key = "B0B";
    private volatile boolean migrating;
    private volatile int unreadable;

    Node() throws IOException {
      Thread.ofVirtual().start(this::serve);
    }

    private void serve() {
      while (!socket.isClosed()) {
        try (Socket client = socket.accept()) {
          DataInputStream in = new DataInputStream(client.getInputStream());
          while (true) {
            String request = new String(in.readNBytes((int) in.readLong()), ISO_8859_1).strip();
            client.getOutputStream().write(ScriptedNode.message(request, respond(request)));
          }
        } catch (IOException closed) {
          // The pod has disconnected, or the test has ended.
        }
      }
    }

    private String respond(String request) {
      if (request.equals("statistics")) {
        return "cluster_size=" + size + ";cluster_key=" + key + ";uptime=9";
      }
      if (request.startsWith("namespace/")) {
        return "objects=5;migrate_records_unreadable=" + unreadable;
      }
      boolean stable =
          request.contains("size=" + size + ";") && (!migrating || request.endsWith("=true"));
      return stable ? key : "ERROR::unstable cluster";
    }
  }

  @BeforeEach
  void createFiles() throws IOException {
    nodes.addAll(List.of(new Node(), new Node()));
    Files.createDirectory(directory.resolve("etc"));
    for (String name : List.of("test.dat", "shadow.dat", "other.dat", "sindex.smd", "refill-due")) {
      write(name, "records");
    }
    write("test.raw", "r".repeat(DEVICE_SIZE));
    authorize(false);
  }

  @AfterEach
  void stopNodes() throws IOException {
    for (Node node : nodes) {
      node.socket.close();
    }
  }

  @Test
  void emptiesOnlyTheFilesAndDevicesOfTheAuthorizedNamespaces() throws Exception {
    assertThat(run()).isEqualTo("emptied");

    assertThat(directory.resolve("test.dat")).isEmptyFile();
    assertThat(directory.resolve("shadow.dat")).isEmptyFile();
    assertThat(isDeviceZeroed()).isTrue();
    assertThat(directory.resolve("other.dat")).hasContent("records");
    assertThat(directory.resolve("sindex.smd")).hasContent("records");
  }

  @Test
  @Tag("full")
  void emptiesNothingIfAnotherServerUsesOneOfTheFiles() throws Exception {
    try (var _ = new LockHolder(directory.resolve("shadow.dat"))) {
      assertThat(run()).isEqualTo("another server uses the data file shadow.dat");
    }
    assertKept();
    assertThat(directory.resolve("shadow.dat")).hasContent("records");
  }

  @ParameterizedTest
  @CsvSource({
    "A0, '', emptied",
    "90, '', the last server did not use shadow.dat",
    "A0, demo-0-1 A0 late-deletes, a late delete may have removed a newer record from a replica"
  })
  void plannedRefillEmptiesOnlyWhatTheOtherNodesHold(String key, String note, String report)
      throws Exception {
    Files.write(directory.resolve("test.dat"), DataFiles.header("test", "A0"));
    Files.write(directory.resolve("test.raw"), DataFiles.header("test", "A0"));
    Files.write(directory.resolve("shadow.dat"), DataFiles.header("test", key));
    write("shadow.dat.acko-witness", note);
    write("command", Files.readString(directory.resolve("command")) + "\nA0");

    assertThat(run()).isEqualTo(report);
    assertThat(Files.size(directory.resolve("test.dat")) == 0).isEqualTo(report.equals("emptied"));
  }

  @Test
  void plannedRefillKeepsTheFilesIfAMigrationHasSkippedRecords() throws Exception {
    nodes.getLast().unreadable = 1;
    write("command", Files.readString(directory.resolve("command")) + "\nA0");

    assertThat(run()).contains("has skipped unreadable records");
    assertKept();
  }

  @Test
  void rerunInTheSamePodEmptiesNothing() throws Exception {
    run();
    write("test.dat", "records");

    assertThat(run()).isEqualTo("emptied");
    assertKept();
  }

  @Test
  void rerunIgnoresAnAuthorizationThatArrivedAfterTheStart() throws Exception {
    write("command", "");
    assertThat(run(StartupFiles.REFILL_TIMEOUT)).contains("no valid authorization");

    authorize(false);

    assertThat(run()).contains("no valid authorization");
    assertKept();
  }

  @Test
  void rerunCompletesAnInterruptedZeroingWithoutTheOtherNodes() throws Exception {
    killBeforeZeroing();
    assertThat(isDeviceZeroed()).isFalse();
    stopNodes();

    assertThat(run()).isEqualTo("emptied");
    assertThat(isDeviceZeroed()).isTrue();
  }

  @Test
  void waitsForMigrationsUnlessToldOtherwise() throws Exception {
    nodes.getLast().migrating = true;
    assertThat(run()).isEqualTo("waits");
    assertKept();

    authorize(true);
    assertThat(run()).isEqualTo("emptied");
  }

  @Test
  void keepsTheRecordsWhenANodeHasLeft() throws Exception {
    nodes.getLast().size = 1;

    assertThat(run()).contains("has left");
    assertKept();
  }

  @Test
  void authorizationForAnotherClusterKeyEmptiesNothing() throws Exception {
    nodes.getLast().key = "C0C";

    assertThat(run()).isEqualTo("waits");
    assertKept();
  }

  @Test
  void keepsTheRecordsWhenANodeDoesNotRespond() throws Exception {
    nodes.getLast().socket.close();
    assertThat(run()).isEqualTo("waits");

    assertThat(run(RefillWait.PEER_TIMEOUT)).contains("did not respond");
    assertKept();
  }

  @ParameterizedTest
  @ValueSource(strings = {"keep", "garbage", "refill", "refill B0B false test"})
  void anyOtherCommandKeepsTheRecords(String command) throws Exception {
    write("command", command);

    assertThat(run()).contains("did not authorize");
    assertKept();
  }

  @Test
  void waitsForTheOperatorOnlyWhileARefillIsDue() throws Exception {
    write("command", "");
    assertThat(run()).isEqualTo("waits");

    Files.delete(directory.resolve("refill-due"));
    assertThat(run()).contains("no refill was due");
    assertKept();
  }

  void assertKept() {
    assertThat(directory.resolve("test.dat")).hasContent("records");
  }

  boolean isDeviceZeroed() throws IOException {
    return Arrays.equals(Files.readAllBytes(directory.resolve("test.raw")), new byte[DEVICE_SIZE]);
  }

  private void authorize(boolean ignoreMigrations) throws IOException {
    write(
        "command",
        "refill B0B "
            + ignoreMigrations
            + " test"
            + nodes.stream()
                .map(node -> " 127.0.0.1:" + node.socket.getLocalPort())
                .collect(Collectors.joining()));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }

  /** Lets the lock of a data file fail, because its lock file cannot be opened. */
  void breakLock() throws IOException {
    Files.createDirectory(directory.resolve("shadow.dat.acko-lock"));
  }

  void useHeaderOfAnotherNamespace() throws IOException {
    Files.write(directory.resolve("shadow.dat"), DataFiles.header("other", "A0"));
  }

  String run() throws Exception {
    return run(Duration.ZERO);
  }

  /**
   * Returns the termination message, or "waits" if the container would poll again.
   *
   * @param waited how long the container has run when it reads the command
   */
  abstract String run(Duration waited) throws Exception;

  /** Runs the container, and kills it when it is about to write zeros. */
  abstract void killBeforeZeroing() throws Exception;
}
