package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.acko.bootstrap.docs.DocPages;
import io.acko.bootstrap.packaging.Shell;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs of the connection guide through one forwarded port of three nodes. */
@EndToEnd
@Tag("full")
class ClientProgramsE2E {
  private static final String LOCALHOST = "127.0.0.1";

  @TempDir private Path folder;

  @Test
  void javaProgramReadsItsRecord(ClusterUnderTest cluster) throws Exception {
    Files.writeString(folder.resolve("Hello.java"), DocPages.clientProgram("java"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    String output = run(cluster, java, "-cp", System.getProperty("java.class.path"), "Hello.java");

    assertThat(output.lines()).contains("{name=Ada Lovelace}");
  }

  @Test
  void pythonProgramReadsItsRecord(ClusterUnderTest cluster) throws Exception {
    assumeTrue(
        System.getenv("CI") != null || hasPythonClient(), "python3 lacks the package aerospike");
    Files.writeString(folder.resolve("hello.py"), DocPages.clientProgram("python"));

    String output = run(cluster, "python3", "hello.py");

    assertThat(output.lines()).contains("{'name': 'Grace Hopper'}");
  }

  private boolean hasPythonClient() throws IOException, InterruptedException {
    return new Shell(folder).run("env", "python3", "-c", "import aerospike").code() == 0;
  }

  /** Creates the cluster, and runs a program with the forwarded address as its last arguments. */
  private String run(ClusterUnderTest cluster, String... program)
      throws IOException, InterruptedException {
    cluster.create("size: 3");
    cluster.awaitCompleted();
    try (LocalPortForward forward =
        cluster
            .pod("db-0-0")
            .portForward(Records.SERVICE_PORT, InetAddress.getByName(LOCALHOST), 0)) {
      List<String> command = new ArrayList<>(List.of(program));
      command.addAll(List.of(LOCALHOST, String.valueOf(forward.getLocalPort())));
      Shell.Result result = new Shell(folder).run(command.toArray(String[]::new));
      assertThat(result.code()).as(result.out()).isZero();
      return result.out();
    }
  }
}
