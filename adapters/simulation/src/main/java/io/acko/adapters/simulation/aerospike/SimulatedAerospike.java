package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.conf.StartupError;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ContainerExit;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.InitialConf;
import io.acko.adapters.simulation.pod.PodServers;
import io.acko.adapters.simulation.pod.PodServers.Running;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import io.acko.adapters.simulation.pod.SimulatedInitContainers;
import io.acko.domain.failure.Reading;
import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.pod.conf.OwnConf;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Runs a simulated Aerospike server in each pod of the simulated Kubernetes cluster. */
public final class SimulatedAerospike implements StoreChange.Listener {
  private static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final Mesh mesh;

  private final PodServers servers = new PodServers();
  private final SimulatedAgents agents;
  private final MigrationAgents migrations;
  private final ServerContainers containers;

  private final InProcessAerospikeNodes nodes =
      new InProcessAerospikeNodes(this::reach, this::askAgent);

  private Function<StoredObject, Duration> queue = _ -> Duration.ZERO;
  private long delayedQueries;

  /** Creates a simulation with few partitions, for speed. */
  public SimulatedAerospike(SimulationEngine engine, ObjectStore store) {
    this(engine, store, MeshSettings.fast());
  }

  public SimulatedAerospike(SimulationEngine engine, ObjectStore store, MeshSettings settings) {
    this.engine = engine;
    this.store = store;
    this.mesh = new Mesh(settings, engine.seed().stream("mesh"));
    ProjectedFiles files = new ProjectedFiles(engine);
    this.agents = new SimulatedAgents(engine, store, mesh, servers, files);
    this.migrations = new MigrationAgents(agents);
    this.containers = new ServerContainers(engine, store, mesh, servers, agents, migrations);
    store.listen(files);
    store.listen(this);
  }

  /** Lets the kubelet run the init containers, and notice a container that gives up. */
  public void runIn(SimulatedKubernetes kubernetes) {
    kubernetes.setInitProcesses(new SimulatedInitContainers(store, mesh, servers, agents));
    containers.reportEndsTo(kubernetes::failStart);
  }

  /** Returns the agents of all pods. */
  public SimulatedAgents agents() {
    return agents;
  }

  /** Selects the servers that accept connections but never respond. */
  public void mute(Predicate<StoredObject> which) {
    queue = pod -> which.test(pod) ? FOR_EVER : Duration.ZERO;
  }

  /** Lets every server wait silently as version 8.2 does, whatever version its image names. */
  public void waitSilently() {
    servers.waitSilently();
  }

  /** Returns whether the pod's server listens, but is one of the {@link WaitingServers}. */
  public boolean isSilent(StoredObject pod) {
    return server(pod.key()).filter(servers::isSilent).isPresent();
  }

  /** Sets how long requests to each pod's server are queued. */
  public void queue(Function<StoredObject, Duration> waiting) {
    queue = waiting;
  }

  /** Returns how many queries {@link #mute} and {@link #queue} have delayed or left unanswered. */
  public long delayedQueries() {
    return delayedQueries;
  }

  /** Sets the host properties by Kubernetes node name. */
  public void setHosts(Function<String, HostEnvironment> byNode) {
    containers.setHosts(byNode);
  }

  /** Returns how long a query to these nodes takes, at most {@code within}. */
  public Duration queryDuration(List<AerospikeEndpoint> nodes, Duration within) {
    return nodes.stream()
        .flatMap(node -> listening(node).stream())
        .map(pod -> isSilent(pod) ? FOR_EVER : queue.apply(pod))
        .map(waits -> waits.compareTo(within) > 0 ? within : waits)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Returns how the server container would exit if the server cannot start in this pod. */
  public Optional<ContainerExit> startupFailure(StoredObject pod) {
    return containers.serverFailure(pod);
  }

  /**
   * Returns whether a newly started server passes its readiness probe. The probes of pods from the
   * Go operator or from an older pod template do not wait for the cluster.
   */
  public boolean passesReadinessProbe(StoredObject pod) {
    boolean waitsForCluster =
        pod.spec().list("containers").maps().stream()
            .flatMap(one -> one.map("readinessProbe").map("exec").list("command").texts().stream())
            .anyMatch(ServerProbes.JOINED_FILE::equals);
    return !waitsForCluster || server(pod.key()).filter(mesh::hasJoined).isPresent();
  }

  /** Returns whether the preStop hook of a terminating pod waits for the end of a doubt. */
  public boolean isHookWaiting(StoredObject pod) {
    return containers.isHookWaiting(pod);
  }

  /** Returns the {@code aerospike.conf} with which the pod's server would start now. */
  public Optional<String> conf(StoredObject pod) {
    return containers.conf(pod);
  }

  /**
   * Returns why a server would refuse the configuration of this pod's successor, even on a flawless
   * machine. A configuration is not judged while it needs an access address that the pod lacks.
   */
  public Optional<String> rejectionOfNextConf(StoredObject pod) {
    return new InitialConf(store, pod)
        .ofRack()
        .map(OwnConf::text)
        .filter(conf -> !conf.contains(" MY_"))
        .flatMap(conf -> ServerConf.open(Optional.of(conf), HostEnvironment.GOOD).rejected())
        .map(StartupError::text);
  }

  /** Returns false for a pod from the Go operator, whose container runs the server directly. */
  public boolean hasStartScript(StoredObject pod) {
    return new ServerPodSpec(store, pod).hasMigrationAgent();
  }

  public Optional<Server> server(ObjectKey pod) {
    return process(pod).map(Running::server);
  }

  /**
   * Returns whether the pod's server listens on another port than the pod declares. This happens if
   * the service port is edited between the creation of the pod and the start of its server.
   */
  public boolean listensOnAnotherPort(StoredObject pod) {
    return server(pod.key())
        .filter(Server::isOpen)
        .filter(server -> server.startParameters().port() != new ServerPodSpec(store, pod).port())
        .isPresent();
  }

  private Optional<Running> process(ObjectKey pod) {
    mesh.advance(now());
    return store.get(pod).flatMap(servers::of);
  }

  /** Returns client access through a pod's server, or empty if it accepts no clients. */
  public Optional<DataPath> through(ObjectKey pod, String namespace) {
    return server(pod).flatMap(server -> mesh.through(server, namespace, now()));
  }

  /** Returns the response to an info command, or empty if the server does not respond. */
  public Optional<String> info(ObjectKey pod, String command) {
    Optional<Running> open =
        process(pod).filter(found -> found.server().isOpen() && !servers.isSilent(found.server()));
    return store
        .get(pod)
        .map(queue)
        .filter(waits -> !waits.equals(FOR_EVER))
        .flatMap(waits -> open.map(found -> found.handler().answerLate(command, now(), waits)));
  }

  /** Returns all simulated servers and their storage, advanced to the current time. */
  public Mesh mesh() {
    mesh.advance(now());
    return mesh;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.PVC) && change.kind() == StoreChange.Kind.DELETED) {
      mesh.wipe(change.after().uid().text());
    }
    if (!change.isOfDatabasePod()) {
      return;
    }
    StoredObject pod = change.after();
    boolean runs = pod.pod().running() && change.kind() != StoreChange.Kind.DELETED;
    if (!runs) {
      containers.stop(pod);
      if (change.kind() == StoreChange.Kind.DELETED) {
        mesh.wipe(pod.uid().text());
      }
    } else if (pod.terminating()) {
      if (!change.before().terminating()) {
        containers.terminate(pod);
      }
    } else {
      containers.start(pod);
    }
  }

  /**
   * Returns how long a server's agent may hold (pause) migrations. Zero forbids holds, and empty
   * means no deadline.
   */
  public Optional<Duration> maxHold(Server server) {
    return migrations.maxHold(server);
  }

  /** Kills a pod's server without updating the pod. */
  public void kill(ObjectKey pod) {
    store.get(pod).ifPresent(containers::kill);
  }

  /** Lets no agent watch the pod's present server any more. */
  public void freezeAgent(ObjectKey pod) {
    store.get(pod).ifPresent(containers::freezeAgent);
  }

  /** Keeps a pod's server running for this long, even if the pod is deleted. */
  public void outlive(StoredObject pod, Duration time) {
    containers.outlive(pod, time);
  }

  /** Returns the adapter through which the operator sends info commands to these servers. */
  public InProcessAerospikeNodes nodes() {
    return nodes;
  }

  private Reading<UnaryOperator<String>> reach(AerospikeEndpoint node, Duration within) {
    Optional<StoredObject> pod = listening(node);
    if (pod.isEmpty()) {
      return new Reading.Unknown<>(AerospikeEndpoint.CONNECTION_REFUSED);
    }
    Running asked = servers.of(pod.get()).orElse(null);
    Duration waits = queue.apply(pod.get());
    if (waits.isPositive()) {
      delayedQueries++;
    }
    return asked == null || servers.isSilent(asked.server()) || waits.compareTo(within) > 0
        ? new Reading.Unknown<>(AerospikeEndpoint.timeout(within))
        : new Reading.Known<>(command -> asked.handler().answerLate(command, now(), waits));
  }

  private Reading<String> askAgent(AerospikeEndpoint agent) {
    mesh.advance(now());
    return podAt(agent)
        .filter(pod -> !queue.apply(pod).equals(FOR_EVER))
        .flatMap(pod -> agents.states().response(pod, agent.port()))
        .<Reading<String>>map(Reading.Known::new)
        .orElse(new Reading.Unknown<>("no response"));
  }

  /** Returns how long a query to these agents takes, at most {@code within}. */
  public Duration agentQueryDuration(List<AerospikeEndpoint> endpoints, Duration within) {
    return endpoints.stream()
            .flatMap(one -> podAt(one).stream())
            .anyMatch(agents.states()::isSilent)
        ? within
        : Duration.ZERO;
  }

  private Optional<StoredObject> podAt(AerospikeEndpoint endpoint) {
    return store.list(Kinds.POD).stream()
        .filter(pod -> pod.pod().address().equals(endpoint.host()))
        .findFirst();
  }

  /** Returns the pod at an address if its server is listening. */
  private Optional<StoredObject> listening(AerospikeEndpoint node) {
    mesh.advance(now());
    for (Running process : servers.all().toList()) {
      ServerStartParameters order = process.server().startParameters();
      if (order.address().equals(node.host())
          && order.port() == node.port()
          && process.server().isOpen()) {
        return store.get(process.pod()).filter(pod -> pod.pod().running());
      }
    }
    return Optional.empty();
  }

  private long now() {
    return engine.now().toEpochMilli();
  }
}
