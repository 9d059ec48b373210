package io.acko.adapters.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.TaskRun;
import io.acko.application.port.pod.DataStorage;
import io.acko.application.port.pod.PodClock;
import io.acko.application.port.pod.PodNetwork;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.PortState;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The files, the clock and the network of a pod whose agent a test steps and kills. */
final class InMemoryPod implements TextFiles, PodNetwork, PodClock {
  static final int SERVICE_PORT = 3000;
  static final int ADMIN_PORT = 3003;

  /** Ends the step of a killed agent. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  final Map<String, String> files = new TreeMap<>();
  final List<String> log = new ArrayList<>();

  /** The servers by address. Every other address refuses connections, unless its host is silent. */
  final Map<HostAndPort, UnaryOperator<String>> servers = new HashMap<>();

  final Set<String> silentHosts = new TreeSet<>();
  boolean isDiskFull;
  int openConnections;

  private final PodIdentity identity;
  private Duration elapsed = Duration.ZERO;
  private int actionsUntilKill = -1;

  InMemoryPod(String name, UnaryOperator<String> ownServer) {
    identity = new PodIdentity(name, SERVICE_PORT, Optional.of(ADMIN_PORT));
    servers.put(identity.ownServer(), ownServer);
    files.put(PodPaths.RACK_CONF, "");
    addSeed(name + ".demo");
  }

  void addSeed(String host) {
    files.merge(PodPaths.RACK_CONF, "mesh-seed-address-port " + host + " 3002\n", String::concat);
  }

  void addPeer(String host, int port, UnaryOperator<String> server) {
    addSeed(host);
    servers.put(new HostAndPort(host, port), server);
  }

  PodPorts ports() {
    DataStorage noStorage =
        (DataStorage)
            Proxy.newProxyInstance(
                DataStorage.class.getClassLoader(),
                new Class<?>[] {DataStorage.class},
                (_, method, _) -> {
                  throw new AssertionError("the task has used the storage: " + method);
                });
    return new PodPorts(identity, this, noStorage, this, this, log::add);
  }

  /** Lets this many changes of a file or a setting succeed, and kills the agent before the next. */
  void killAfter(int actions) {
    actionsUntilKill = actions;
  }

  private void beforeAction() {
    if (actionsUntilKill-- == 0) {
      throw new Killed();
    }
  }

  /** Runs a task to its end, and the action during each of its waits. */
  <R> R run(PodTask<R> task, Runnable meanwhile) {
    TaskRun<R> run = new TaskRun<>(task);
    PodTask.Next<R> next = run.step();
    while (next instanceof PodTask.Wait<R>(Duration time)) {
      elapsed = elapsed.plus(time);
      assertThat(elapsed).isLessThan(Duration.ofMinutes(1));
      meanwhile.run();
      next = run.step();
    }
    return ((PodTask.Done<R>) next).result();
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.ofNullable(files.get(path));
  }

  @Override
  public boolean exists(String path) {
    return files.containsKey(path);
  }

  @Override
  public boolean write(String path, String text) {
    return replace(path, "") && replace(path, text);
  }

  @Override
  public boolean replace(String path, String text) {
    beforeAction();
    if (!isDiskFull) {
      files.put(path, text);
    }
    return !isDiskFull;
  }

  @Override
  public boolean delete(String path) {
    beforeAction();
    files.remove(path);
    return true;
  }

  @Override
  public boolean sync(String path) {
    return true;
  }

  @Override
  public Connection connect(HostAndPort address, Duration within) {
    boolean isSilent = silentHosts.contains(address.host());
    if (isSilent) {
      elapsed = elapsed.plus(within);
    }
    Optional<UnaryOperator<String>> server = Optional.ofNullable(servers.get(address));
    openConnections++;
    return new Connection() {
      @Override
      public PortState state() {
        return server
            .map(_ -> PortState.OPEN)
            .orElse(isSilent ? PortState.SILENT : PortState.REFUSED);
      }

      @Override
      public InfoReply ask(String command, Duration timeout) {
        if (server.isEmpty()) {
          return new InfoReply.Closed();
        }
        if (command.startsWith("set-config:")) {
          beforeAction();
        }
        return new InfoReply.Response(server.get().apply(command));
      }

      @Override
      public void close() {
        openConnections--;
      }
    };
  }

  @Override
  public <T> List<T> inParallel(List<Supplier<T>> calls) {
    return calls.stream().map(Supplier::get).toList();
  }

  @Override
  public Instant wallTime() {
    return Instant.EPOCH.plus(elapsed);
  }

  @Override
  public Duration elapsed() {
    return elapsed;
  }

  void advance(Duration time) {
    elapsed = elapsed.plus(time);
  }
}
