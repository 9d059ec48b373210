package io.acko.adapters.testkit.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The operator running in a separate JVM. */
final class MeasuredOperator implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final long LEAVING_SECONDS = 20;
  private static final int FINE = 200;
  private static final long KIB = 1024;

  private final Process process;
  private final int port;
  private final HttpClient http;
  private final long startedNanos;

  private MeasuredOperator(Process process, int port, long startedNanos) {
    this.process = process;
    this.port = port;
    this.startedNanos = startedNanos;
    this.http = HttpClient.newHttpClient();
  }

  /** Starts the process with the given JVM options and returns immediately. */
  static MeasuredOperator start(Path kubeconfig, String namespace, List<String> options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.acko.bootstrap.Main"));
    return start(command, kubeconfig, namespace);
  }

  /**
   * Starts the operator with a command that runs the CLI in its own process, as a launcher does.
   */
  static MeasuredOperator start(List<String> cli, Path kubeconfig, String namespace) {
    int port = freePort();
    List<String> command = new ArrayList<>(cli);
    command.addAll(
        List.of(
            "run",
            "--kubeconfig=" + kubeconfig,
            "--namespace=" + namespace,
            "--lease-namespace=" + namespace,
            "--telemetry-port=" + port,
            "--log-level=error"));
    try {
      long started = System.nanoTime();
      return new MeasuredOperator(new ProcessBuilder(command).inheritIO().start(), port, started);
    } catch (IOException unstartable) {
      throw new UncheckedIOException(unstartable);
    }
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    } catch (IOException none) {
      throw new UncheckedIOException(none);
    }
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - startedNanos);
  }

  void awaitMetrics() {
    BenchmarkEnvironment.await("the operator's metrics", TIMEOUT, this::answers);
  }

  private boolean answers() {
    if (!process.isAlive()) {
      throw new IllegalStateException("the operator exited with code " + process.exitValue());
    }
    try {
      return get("/healthz").statusCode() == FINE;
    } catch (IOException notYet) {
      return false;
    }
  }

  Scrape scrape() {
    return scrape("");
  }

  /** Returns the number of series of a gauge, without the cost of a complete scrape. */
  long count(String gauge) {
    return scrape("?name%5B%5D=" + gauge).count(gauge);
  }

  private Scrape scrape(String query) {
    try {
      return Scrape.read(get("/metrics" + query).body());
    } catch (IOException gone) {
      throw new UncheckedIOException("the operator's metrics cannot be read", gone);
    }
  }

  ResourceUsage cost() {
    return ResourceUsage.of(scrape(), process.info().totalCpuDuration().orElse(Duration.ZERO));
  }

  /** Runs a full garbage collection and returns the used heap in bytes. */
  long heapAfterGc() {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    ProcessBuilder gc = new ProcessBuilder(jcmd, Long.toString(process.pid()), "GC.run");
    try {
      if (gc.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().onExit().join().exitValue()
          != 0) {
        throw new IllegalStateException("jcmd could not run a garbage collection");
      }
    } catch (IOException unstartable) {
      throw new UncheckedIOException(unstartable);
    }
    return (long) scrape().sum("jvm_memory_pool_collection_used_bytes");
  }

  /** Returns the resident memory in bytes, or empty if the system is not Linux. */
  OptionalLong residentBytes() {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    if (!Files.isReadable(status)) {
      return OptionalLong.empty();
    }
    try {
      return Files.readAllLines(status).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * KIB)
          .findFirst();
    } catch (IOException gone) {
      return OptionalLong.empty();
    }
  }

  private HttpResponse<String> get(String path) throws IOException {
    try {
      return http.send(
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", ended);
    }
  }

  /** Sends SIGTERM, and SIGKILL if the process does not exit. */
  @Override
  public void close() {
    http.close();
    process.destroy();
    try {
      if (!process.waitFor(LEAVING_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      process.destroyForcibly();
    }
  }
}
