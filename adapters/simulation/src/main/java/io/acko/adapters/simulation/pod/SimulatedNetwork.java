package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.observation.AgentState;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PortState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The connections of one container. A step of an agent happens in one simulated instant, so the
 * timeouts that it has waited for delay its next step.
 */
final class SimulatedNetwork implements PodNetwork {
  private final Mesh mesh;
  private final ObjectStore store;
  private final PodServers servers;
  private final AgentStates agents;
  private final StoredObject pod;
  private final Runnable beforeAction;
  private Duration waited = Duration.ZERO;

  SimulatedNetwork(
      Mesh mesh,
      ObjectStore store,
      PodServers servers,
      AgentStates agents,
      StoredObject pod,
      Runnable beforeAction) {
    this.mesh = mesh;
    this.store = store;
    this.servers = servers;
    this.agents = agents;
    this.pod = pod;
    this.beforeAction = beforeAction;
  }

  /** Returns the time that calls have waited since the last call of this method. */
  Duration takeWaitedTime() {
    Duration time = waited;
    waited = Duration.ZERO;
    return time;
  }

  @Override
  public <T> List<T> inParallel(List<Supplier<T>> calls) {
    Duration before = waited;
    Duration longest = waited;
    List<T> results = new ArrayList<>();
    for (Supplier<T> call : calls) {
      waited = before;
      results.add(call.get());
      longest = Collections.max(List.of(longest, waited));
    }
    waited = longest;
    return results;
  }

  @Override
  public Connection connect(HostAndPort address, Duration within) {
    String host = address.host();
    if (host.isEmpty()) {
      return new Attempt(PortState.UNRESOLVED, Optional.empty(), false);
    }
    boolean isLocal = host.equals(PodIdentity.LOOPBACK);
    boolean isName = !Character.isDigit(host.charAt(host.length() - 1)) || host.contains("-");
    if (isName && !mesh.resolvesNames()) {
      return new Attempt(PortState.UNRESOLVED, Optional.empty(), isLocal);
    }
    Optional<PortState> failure =
        mesh.disturbances().connectionFailureIn(waited).filter(_ -> !isLocal);
    if (failure.isPresent()) {
      waited = waited.plus(failure.get() == PortState.SILENT ? within : Duration.ZERO);
      return new Attempt(failure.get(), Optional.empty(), false);
    }
    Optional<StoredObject> agentsPod =
        podOf(host)
            .filter(
                one ->
                    new ServerPodSpec(store, one).agentPort().equals(Optional.of(address.port())));
    if (agentsPod.isPresent()) {
      return toAgent(agentsPod.get(), address.port(), within);
    }
    Optional<PodServers.Running> process =
        isLocal
            ? servers.of(pod)
            : servers.all().filter(one -> hasHost(one.server(), host)).findFirst();
    PortState state =
        process
            .map(PodServers.Running::server)
            .filter(Server::isRunning)
            .map(server -> stateOf(server, address.port(), isLocal))
            .orElseGet(() -> isLocal ? PortState.REFUSED : stateWithoutServer(host, isName));
    if (state == PortState.SILENT) {
      waited = waited.plus(within);
    }
    return new Attempt(state, process.filter(_ -> state == PortState.OPEN), isLocal);
  }

  private Optional<StoredObject> podOf(String host) {
    return store.get(pod.key().sibling(Kinds.POD, host.split("\\.", 2)[0]));
  }

  private Connection toAgent(StoredObject other, int port, Duration within) {
    if (agents.isSilent(other) || agents.isSilent(pod)) {
      waited = waited.plus(within);
      return new Attempt(PortState.SILENT, Optional.empty(), false);
    }
    return agents
        .response(other, port)
        .<Connection>map(AgentConnection::new)
        .orElseGet(() -> new Attempt(PortState.REFUSED, Optional.empty(), false));
  }

  private record AgentConnection(String response) implements Connection {
    @Override
    public PortState state() {
      return PortState.OPEN;
    }

    @Override
    public InfoReply ask(String command, Duration within) {
      return command.equals(AgentState.COMMAND)
          ? new InfoReply.Response(response)
          : new InfoReply.Closed();
    }

    @Override
    public void close() {}
  }

  private static boolean hasHost(Server server, String host) {
    return server.startParameters().names().contains(host);
  }

  private PortState stateOf(Server server, int port, boolean isLocal) {
    if (!isLocal && isSeparatedFrom(server)) {
      return PortState.SILENT;
    }
    ServerStartParameters start = server.startParameters();
    return server.isOpen() && (port == start.port() || port == start.conf().heartbeatPort())
        ? PortState.OPEN
        : PortState.REFUSED;
  }

  private boolean isSeparatedFrom(Server other) {
    return other.isCutOff()
        || servers
            .of(pod)
            .filter(own -> own.server().isRunning() && own.server().isCutOff())
            .isPresent();
  }

  /** A pod has a name from the time at which it has a machine. */
  private PortState stateWithoutServer(String host, boolean isName) {
    if (!isName) {
      return PortState.REFUSED;
    }
    return podOf(host)
        .map(StoredObject::pod)
        .filter(state -> !state.node().isEmpty())
        .map(
            state ->
                state.nodeUnreachable() && !state.address().isEmpty()
                    ? PortState.SILENT
                    : PortState.REFUSED)
        .orElse(PortState.UNRESOLVED);
  }

  private final class Attempt implements Connection {
    private final PortState state;
    private final boolean isLocal;
    private Optional<PodServers.Running> process;

    Attempt(PortState state, Optional<PodServers.Running> process, boolean isLocal) {
      this.state = state;
      this.process = process;
      this.isLocal = isLocal;
    }

    @Override
    public PortState state() {
      return state;
    }

    @Override
    public InfoReply ask(String command, Duration within) {
      if (process.isEmpty() || !process.get().server().isRunning()) {
        return new InfoReply.Closed();
      }
      Server server = process.get().server();
      Duration delay = mesh.disturbances().delayOf(server).minus(waited);
      if (servers.isSilent(server)
          || (!isLocal && isSeparatedFrom(server))
          || delay.compareTo(within) > 0) {
        waited = waited.plus(within);
        return new InfoReply.Silence();
      }
      waited = waited.plus(delay.isPositive() ? delay : Duration.ZERO);
      if (command.startsWith("set-config:")) {
        beforeAction.run();
      }
      return new InfoReply.Response(process.get().handler().answerNow(command));
    }

    @Override
    public void close() {
      process = Optional.empty();
    }
  }
}
