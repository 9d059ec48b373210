package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.bootstrap.wiring.CommandLineModule;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs the common commands once, so that the JVM can list the classes that they load. The script
 * {@code class-archive} turns that list into a class archive.
 *
 * <p>The commands get no environment, and connect only to a port of this process, which hangs up.
 */
final class ClassArchiveTraining {
  private ClassArchiveTraining() {}

  /** Takes a directory for temporary files. */
  public static void main(String[] args) throws IOException {
    System.setProperty(Main.GUICE_CLASS_GENERATION, "DISABLED");
    run(Path.of(args[0]));
    System.exit(0);
  }

  /** Returns the exit code of each command. */
  static List<Integer> run(Path folder) throws IOException {
    String manifest = manifest();
    String current = Files.writeString(folder.resolve("current.yaml"), manifest).toString();
    // Less memory restarts the pods, so the plan also loads the classes of a restart.
    String edited = manifest.replace("memory: 2Gi", "memory: 1792Mi");
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofPlatform().daemon().start(() -> hangUp(server));
      Path kubeconfig = folder.resolve("kubeconfig");
      Files.writeString(
          kubeconfig,
          """
          current-context: training
          contexts: [{name: training, context: {cluster: training}}]
          clusters: [{name: training, cluster: {server: "https://127.0.0.1:%s"}}]
          """
              .formatted(server.getLocalPort()));
      return List.of(
          execute("", "--help"),
          execute("", "__complete", "--", "status", "--na"),
          execute("", "explain", "spec.size"),
          execute(edited, "validate", "-"),
          execute(edited, "render", "-"),
          execute(edited, "plan", "--from", current, "-"),
          execute("", "status", "demo", "--kubeconfig", kubeconfig.toString()));
    }
  }

  private static String manifest() throws IOException {
    try (InputStream in = ClassArchiveTraining.class.getResourceAsStream("training-cluster.yaml")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }

  private static void hangUp(ServerSocket server) {
    try {
      while (true) {
        server.accept().close();
      }
    } catch (IOException _) {
      // The training has ended.
    }
  }

  private static int execute(String input, String... args) {
    InputStream stdin = new ByteArrayInputStream(input.getBytes(UTF_8));
    return Main.commandLine(new CommandLineModule(Map.of(), stdin, new SystemTimeSource()), args)
        .setOut(new PrintWriter(Writer.nullWriter()))
        .setErr(new PrintWriter(Writer.nullWriter()))
        .execute(args);
  }
}
