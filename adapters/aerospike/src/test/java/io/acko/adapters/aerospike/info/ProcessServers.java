package io.acko.adapters.aerospike.info;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.acko.domain.observation.AerospikeEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Three processes of the Aerospike binary in {@code AEROSPIKE_SERVER}. */
final class ProcessServers implements ThreeNodeCluster {
  private static final String PROGRAM = "AEROSPIKE_SERVER";

  private final Path directory;
  private final List<AerospikeEndpoint> addresses = new ArrayList<>();
  private final Map<String, Process> processes = new LinkedHashMap<>();

  private ProcessServers(Path directory) {
    this.directory = directory;
  }

  /** Starts the processes, or skips the test if the variable is unset. */
  static ProcessServers start() {
    String program = System.getenv(PROGRAM);
    assumeTrue(program != null, PROGRAM + " is not set; skipping the test against real servers");
    try {
      ProcessServers servers = new ProcessServers(Files.createTempDirectory("acko-asd-"));
      try {
        servers.startAll(Objects.requireNonNull(program));
      } catch (IOException | RuntimeException failed) {
        servers.close();
        throw failed;
      }
      return servers;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void startAll(String program) throws IOException {
    for (String id : NODES) {
      InetSocketAddress address = Loopback.next();
      addresses.add(new AerospikeEndpoint("pod-" + id, address.getHostString(), address.getPort()));
    }
    List<String> hosts = addresses.stream().map(AerospikeEndpoint::host).toList();
    for (int i = 0; i < NODES.size(); i++) {
      processes.put(addresses.get(i).pod(), process(program, NODES.get(i), hosts.get(i), hosts));
    }
    ClusterFormationWait.await(addresses, this::log);
  }

  private Process process(String program, String id, String host, List<String> seeds)
      throws IOException {
    Path home = Files.createDirectories(directory.resolve(id));
    Files.createDirectories(home.resolve("smd"));
    Path scripts = Files.createDirectories(home.resolve("lua"));
    Path conf = home.resolve("aerospike.conf");
    Files.writeString(
        conf,
        ServerConfFile.of(
            id,
            "work-directory " + home,
            host,
            seeds,
            "mod-lua {\n  user-path " + scripts + "\n}\n"));
    return new ProcessBuilder(program, "--config-file", conf.toString(), "--foreground")
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(id + ".log").toFile())
        .start();
  }

  @Override
  public List<AerospikeEndpoint> addresses() {
    return List.copyOf(addresses);
  }

  /** Suspends the process. The kernel still accepts its connections. */
  @Override
  public void mute(AerospikeEndpoint server) {
    long pid = Objects.requireNonNull(processes.get(server.pod())).pid();
    try {
      new ProcessBuilder("kill", "-STOP", Long.toString(pid)).start().waitFor();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public Duration timeout() {
    return Duration.ofSeconds(3);
  }

  private String log() {
    StringBuilder text = new StringBuilder();
    for (String id : NODES) {
      try {
        text.append(Files.readString(directory.resolve(id + ".log")));
      } catch (IOException unreadable) {
        text.append(unreadable).append('\n');
      }
    }
    return text.toString();
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    try {
      for (Process process : processes.values()) {
        process.waitFor(10, TimeUnit.SECONDS);
      }
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
