package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.acko.domain.aerospike.conffile.ConfParser;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script in a shell against two scripted nodes, with a file in place of a device. */
class RefillScriptTest {
  private static final Path SHELL = Path.of("/bin/bash");
  private static final int WAITS = 75;
  private static final int DEVICE_SIZE = 12 * 1024 * 1024;

  @TempDir Path directory;
  private final List<Node> nodes = new ArrayList<>();
  private UnaryOperator<String> edit = UnaryOperator.identity();

  /** Responds to the info commands of the script. */
  private static final class Node {
    private final ServerSocket socket = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    private volatile int size = 2;
    private volatile String key = "B0B";
    private volatile boolean migrating;

    Node() throws IOException {
      Thread.ofVirtual().start(this::serve);
    }

    private void serve() {
      while (!socket.isClosed()) {
        try (Socket client = socket.accept()) {
          DataInputStream in = new DataInputStream(client.getInputStream());
          while (true) {
            String request = new String(in.readNBytes((int) in.readLong()), ISO_8859_1).strip();
            client
                .getOutputStream()
                .write(
                    ("\2\1\0\0\0\0\0\0" + request + "\t" + respond(request) + "\n")
                        .getBytes(ISO_8859_1));
          }
        } catch (IOException closed) {
          // The script has disconnected, or the test has ended.
        }
      }
    }

    private String respond(String request) {
      if (request.equals("statistics")) {
        return "cluster_size=" + size + ";cluster_key=" + key + ";uptime=9";
      }
      boolean stable =
          request.contains("size=" + size + ";") && (!migrating || request.endsWith("=true"));
      return stable ? key : "ERROR::unstable cluster";
    }
  }

  @BeforeEach
  void createFiles() throws IOException {
    assumeTrue(Files.isExecutable(SHELL), "no bash here");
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
  void rerunInTheSamePodEmptiesNothing() throws Exception {
    run();
    write("test.dat", "records");

    assertThat(run()).isEqualTo("emptied");
    assertKept();
  }

  @Test
  void rerunIgnoresAnAuthorizationThatArrivedAfterTheStart() throws Exception {
    write("command", "");
    edit = script -> script.replace("operator_timeout=300", "operator_timeout=0");
    assertThat(run()).contains("no valid authorization");

    authorize(false);

    assertThat(run()).contains("no valid authorization");
    assertKept();
  }

  @Test
  void rerunCompletesAnInterruptedZeroingWithoutTheOtherNodes() throws Exception {
    edit = script -> script.replace("say \"zeroing $end bytes of $1\"", "exit " + WAITS);
    assertThat(run()).isEqualTo("waits");
    assertThat(isDeviceZeroed()).isFalse();
    edit = UnaryOperator.identity();
    stopNodes();

    assertThat(run()).isEqualTo("emptied");
    assertThat(isDeviceZeroed()).isTrue();
  }

  @Test
  void podThatIsDeletedBeforeTheWipeKeepsItsRecords() throws Exception {
    // Like process 1 of a container, this shell survives a signal that the script does not handle.
    edit =
        script ->
            "trap : TERM\n"
                + script
                    .replace("exit 143", "exit " + WAITS)
                    .replace("words=()", "words=(); kill $BASHPID");

    assertThat(run()).isEqualTo("waits");
    assertKept();
  }

  @Test
  void podThatIsDeletedDuringTheWipeCompletesIt() throws Exception {
    edit = script -> script.replace("say \"zeroing $end bytes of $1\"", "kill $BASHPID");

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

    edit = script -> script.replace("peer_timeout=30", "peer_timeout=0");
    assertThat(run()).contains("did not respond");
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

  @Test
  void containsNothingThatTheKubeletExpands() {
    assertThat(RefillScript.TEXT).doesNotContain("$$").doesNotContainPattern("\\$\\(\\w+\\)");
  }

  private void assertKept() {
    assertThat(directory.resolve("test.dat")).hasContent("records");
  }

  private boolean isDeviceZeroed() throws IOException {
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

  /** Returns the termination message, or "waits" if the script would poll again. */
  private String run() throws IOException, InterruptedException {
    String conf =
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
    String[] command =
        RefillScript.command(
            ConfParser.parse(conf).known().orElseThrow(), List.of("test", "other"));
    command[2] =
        edit.apply(command[2])
            .replace("/refill-command/", "")
            .replace("/configmap/", "")
            .replace("/etc/aerospike", "etc")
            .replace("/dev/termination-log", "report")
            .replace("[ -b \"$1\" ]", "[[ $1 == *.raw ]]")
            .replace("blockdev --getsize64", "stat -c %s")
            .replace("sleep \"$pause\"", "exit " + WAITS);
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue())
        .as(new String(process.getInputStream().readAllBytes(), ISO_8859_1))
        .isIn(0, WAITS);
    return process.exitValue() == WAITS ? "waits" : Files.readString(directory.resolve("report"));
  }
}
