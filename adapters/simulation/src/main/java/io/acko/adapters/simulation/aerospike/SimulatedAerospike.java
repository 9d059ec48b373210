package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.PodNotes;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.conf.StartupError;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.info.Connections;
import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ContainerExit;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.adapters.simulation.kubernetes.RefillContainer;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.PodServers;
import io.acko.adapters.simulation.pod.PodServers.Running;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.erasure.DiscardSurplus;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.manifest.SurplusScript;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.SurplusRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Runs a simulated Aerospike server in each pod of the simulated Kubernetes cluster. */
public final class SimulatedAerospike implements StoreChange.Listener {
  private static final Duration FASTEST_STOP = Duration.ofMillis(100);
  private static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);
  private static final Duration SLOWEST_STOP = Duration.ofMillis(300);

  private static final Duration INIT_CONTAINER_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration MEMBER_POLL_INTERVAL = Duration.ofSeconds(2);

  private static final Pattern SEED = Pattern.compile("\\smesh-seed-address-port ([^. ]+)");

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final RandomStream random;
  private final Mesh mesh;
  private final ProjectedFiles files;

  private final PodServers servers = new PodServers();
  private final SimulatedAgents agents;
  private final MigrationAgents migrations;

  /**
   * The pods whose start script waits for the members, by UID. The value is the IP that identifies
   * the run of the container, or empty if the script was killed.
   */
  private final TreeMap<String, String> waiting = new TreeMap<>();

  /** The file or device that a pod has started without and is still filling, by pod UID. */
  private final TreeMap<String, String> unfilled = new TreeMap<>();

  /** The data files that have the marker of an unfinished fill, as named by {@link #fileId}. */
  private final Set<String> partlyFilledFiles = new TreeSet<>();

  /** The UIDs of the pods whose marker an orderly shutdown removes. */
  private final Set<String> markedForCrash = new TreeSet<>();

  /** The files whose server was killed while it was filled, as named by {@link #fileId}. */
  private final Set<String> interruptedFills = new TreeSet<>();

  private final HeaderKeys headers;
  private final WitnessKeepers witnesses;

  /** The pods whose start script is deciding about surplus records, by UID. */
  private final Map<String, Object> decisions = new TreeMap<>();

  private final InProcessAerospikeNodes nodes = new InProcessAerospikeNodes(this::reach);

  private Function<StoredObject, Duration> queue = _ -> Duration.ZERO;
  private Function<String, HostEnvironment> setHosts = _ -> HostEnvironment.GOOD;
  private long delayedQueries;
  private BiConsumer<StoredObject, ContainerExit> failStart = (_, _) -> {};

  /** Creates a simulation with few partitions, for speed. */
  public SimulatedAerospike(SimulationEngine engine, ObjectStore store) {
    this(engine, store, MeshSettings.fast());
  }

  public SimulatedAerospike(SimulationEngine engine, ObjectStore store, MeshSettings settings) {
    this.engine = engine;
    this.store = store;
    this.random = engine.seed().stream("fabric");
    this.mesh = new Mesh(settings, engine.seed().stream("mesh"));
    this.headers = new HeaderKeys(mesh);
    this.files = new ProjectedFiles(engine);
    this.agents = new SimulatedAgents(engine, store, mesh, servers, files);
    this.migrations = new MigrationAgents(engine, mesh, files, agents);
    this.witnesses = new WitnessKeepers(store, agents);
    store.listen(files);
    store.listen(this);
  }

  /** Lets a locked data file stop the init containers and the start script of another pod. */
  public void lockDataFiles(SimulatedKubernetes kubernetes) {
    kubernetes.setFileLocks(locks());
    failStart = kubernetes::failStart;
  }

  private DataFileLocks locks() {
    return new DataFileLocks(store, servers::lockHolders, headers);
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
    setHosts = byNode;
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
    return missingDataReport(pod).or(() -> serverFailure(pod));
  }

  private Optional<ContainerExit> serverFailure(StoredObject pod) {
    ServerConf.ParseResult parsed = parseConf(pod);
    Optional<StartupError> rejection =
        parsed
            .accepted()
            .flatMap(conf -> mesh.damagedPath(conf, new ServerPodSpec(store, pod).mounts()))
            .map(StartupError::damagedHeader)
            .or(parsed::rejected);
    rejection.ifPresent(
        output -> engine.addTrace("server", "refused", pod.key().name() + " " + output.text()));
    return rejection.map(
        output ->
            new ContainerExit(
                StartupError.IN_A_CONTAINER, StartupError.terminationMessage(output.text())));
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

  /**
   * Returns whether the init container lets a pod start. The ConfigMap can list the members, which
   * are the pods that hold records. A pod that is not listed must first reach enough of them.
   * Without a minimum, every pod also looks for its peers.
   */
  public boolean reachesCluster(StoredObject pod) {
    JsonObject configMap = PodFiles.of(store, pod);
    return (isMember(pod, configMap) || reachesMembers(pod, configMap))
        && hasFoundPeers(pod, PodFiles.inConfigMap(store, pod));
  }

  /** Returns false while a server without a minimum could form a cluster beside the real one. */
  private boolean hasFoundPeers(StoredObject pod, JsonObject configMap) {
    if (!StartupFiles.looksForPeers(configMap)
        || !configMap.has(StartupFiles.KUBERNETES_NAMESPACE)) {
      return true;
    }
    List<ObjectKey> peers =
        SEED.matcher(configMap.text("aerospike.conf").orElse(""))
            .results()
            .map(seed -> pod.key().sibling(Kinds.POD, seed.group(1)))
            .filter(peer -> !peer.equals(pod.key()))
            .toList();
    List<String> lost = configMap.text(StartupFiles.LOST_PODS).orElse("").lines().toList();
    boolean reachesOne =
        peers.stream()
            .flatMap(peer -> server(peer).stream())
            .anyMatch(server -> server.isOpen() && !server.isCutOff());
    boolean noneRuns =
        peers.stream().allMatch(peer -> lost.contains(peer.name()) || !timesOut(peer));
    return peers.isEmpty() || (mesh.resolvesNames() && (reachesOne || noneRuns));
  }

  /** Returns whether the pod has an address at which connections time out. */
  private boolean timesOut(ObjectKey pod) {
    return server(pod).filter(server -> server.isRunning() && server.isCutOff()).isPresent()
        || store
            .get(pod)
            .filter(found -> found.pod().nodeUnreachable() && !found.pod().address().isEmpty())
            .isPresent();
  }

  private static boolean isMember(StoredObject pod, JsonObject configMap) {
    return StartupFiles.members(configMap).contains(pod.key().name());
  }

  private boolean reachesMembers(StoredObject pod, JsonObject configMap) {
    if (configMap.text(StartupFiles.MEMBERS).isEmpty()) {
      return true;
    }
    List<String> members = StartupFiles.members(configMap);
    long reached = members.stream().filter(member -> reaches(pod, member)).count();
    int required = StartupFiles.number(configMap, StartupFiles.REQUIRED_MEMBERS).orElse(1);
    int others = members.size() - 1;
    return reached
        >= (isMember(pod, configMap) && others > 0 ? Math.min(required, others) : required);
  }

  private boolean reachesAllOtherMembers(StoredObject pod, JsonObject configMap) {
    return !configMap.has(StartupFiles.REQUIRED_MEMBERS)
        || StartupFiles.members(configMap).stream()
            .allMatch(member -> member.equals(pod.key().name()) || reaches(pod, member));
  }

  private boolean reaches(StoredObject pod, String member) {
    return server(pod.key().sibling(Kinds.POD, member))
        .filter(server -> server.isOpen() && !server.isCutOff() && mesh.resolvesNames())
        .isPresent();
  }

  /** Returns a file or device that the start script requires and does not find. */
  private Optional<String> missingPath(StoredObject pod) {
    VolumeMounts mounts = new ServerPodSpec(store, pod).mounts();
    return requiredPath(
        pod,
        path ->
            !mesh.hasHeader(mounts.volume(path), path)
                && !mesh.files()
                    .texts()
                    .containsKey(
                        VolumeFiles.id(mounts, path + PersistedKey.EMPTIED_DATA_FILE.key())));
  }

  private String fileId(StoredObject pod, String path) {
    return new ServerPodSpec(store, pod).mounts().volume(path) + ":" + path;
  }

  private Optional<String> requiredPath(StoredObject pod, Predicate<String> selected) {
    return mountedConfigMap(pod).text(StartupFiles.MEMBERS_HAVE_DATA).stream()
        .flatMap(String::lines)
        .filter(path -> path.startsWith("/") && hasStartScript(pod))
        .filter(selected)
        .filter(path -> conf(pod).orElse("").contains(" " + path + "\n"))
        .findFirst();
  }

  /** Returns how the start script ends to report that a member has lost its data. */
  private Optional<ContainerExit> missingDataReport(StoredObject pod) {
    boolean wasRefilled =
        pod.pod().lastTermination().isEmpty()
            && pod.pod().refillReport().equals(Optional.of(ObservedRefill.EMPTIED));
    return missingPath(pod)
        .filter(_ -> !pod.pod().reportedMissingData() && !wasRefilled)
        .filter(_ -> isMember(pod, mountedConfigMap(pod)))
        .map(path -> new ContainerExit(0, PodProblem.DATA_MISSING + " " + path));
  }

  private ServerConf.ParseResult parseConf(StoredObject pod) {
    return ServerConf.open(conf(pod), machine(pod));
  }

  /** Returns the {@code aerospike.conf} with which the pod's server would start now. */
  public Optional<String> conf(StoredObject pod) {
    return conf(pod, unfilled.containsKey(pod.uid().text()));
  }

  private Optional<String> conf(StoredObject pod, boolean isUnfilled) {
    return new ServerPodSpec(store, pod)
        .conf(
            mountedConfigMap(pod),
            files.appliedSettings(pod),
            new PodNotes(
                isUnfilled,
                notes(pod)
                    .read(PersistedKey.LAST_MINIMUM.key())
                    .map(String::strip)
                    .filter(text -> !text.isEmpty())
                    .map(Integer::valueOf)));
  }

  /**
   * Returns why a server would refuse the configuration of this pod's successor, even on a flawless
   * machine. A configuration is not judged while it needs an access address that the pod lacks.
   */
  public Optional<String> rejectionOfNextConf(StoredObject pod) {
    return new ServerPodSpec(store, pod)
        .nextConf()
        .filter(conf -> !conf.contains(" MY_"))
        .flatMap(conf -> ServerConf.open(Optional.of(conf), HostEnvironment.GOOD).rejected())
        .map(StartupError::text);
  }

  private JsonObject mountedConfigMap(StoredObject pod) {
    return files.atServerStart(pod, PodFiles.inConfigMap(store, pod));
  }

  /** Returns false for a pod from the Go operator, whose container runs the server directly. */
  public boolean hasStartScript(StoredObject pod) {
    return new ServerPodSpec(store, pod).hasMigrationAgent();
  }

  private HostEnvironment machine(StoredObject pod) {
    return setHosts.apply(pod.pod().node());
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

  /**
   * Sends an init container's info command to the server at {@code HOST:PORT}, and returns the
   * response.
   */
  public Optional<String> infoAt(String address, String command) {
    String[] parts = address.split(":", 2);
    return reach(
            new AerospikeEndpoint("", parts[0], Integer.parseInt(parts[1])), INIT_CONTAINER_TIMEOUT)
        .known()
        .map(server -> server.apply(command));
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
    emptied(change).forEach(mesh::wipe);
    if (change.before().pod().refillReport().isEmpty()
        && pod.pod().refillReport().equals(Optional.of(ObservedRefill.EMPTIED))) {
      VolumeMounts mounts = new ServerPodSpec(store, pod).mounts();
      RefillContainer.of(pod)
          .orElseThrow()
          .authorizedPaths()
          .forEach(path -> mesh.empty(mounts.volume(path), path));
    }
    boolean runs = pod.pod().running() && change.kind() != StoreChange.Kind.DELETED;
    if (!runs) {
      stop(pod);
      if (change.kind() == StoreChange.Kind.DELETED) {
        mesh.wipe(pod.uid().text());
      }
    } else if (pod.terminating()) {
      if (!change.before().terminating()) {
        terminate(pod);
      }
    } else if (servers.of(pod).isEmpty() && !waiting.containsKey(pod.uid().text())) {
      runStartScript(pod);
    }
  }

  /**
   * Starts the server. If the pod lacks its data or is not a member, it first waits for enough
   * members. Without a minimum, it looks for its peers.
   */
  private void runStartScript(StoredObject pod) {
    runStartScript(pod, engine.now().plus(StartupFiles.LONGEST_DELAY));
  }

  private void runStartScript(StoredObject pod, Instant endOfWaitForAll) {
    String uid = pod.uid().text();
    JsonObject configMap = mountedConfigMap(pod);
    boolean lacksData = missingPath(pod).isPresent();
    missingPath(pod)
        .or(() -> requiredPath(pod, path -> partlyFilledFiles.contains(fileId(pod, path))))
        .ifPresent(path -> markUnfilled(pod, path));
    boolean waits =
        isMember(pod, configMap)
            ? configMap.has(StartupFiles.REQUIRED_MEMBERS) && lacksData
            : hasStartScript(pod);
    boolean waitsForAll =
        interruptedFills.contains(unfilled.getOrDefault(uid, ""))
            && !lacksData
            && engine.now().isBefore(endOfWaitForAll);
    boolean hasWaited =
        (!waitsForAll || reachesAllOtherMembers(pod, configMap))
            && (!waits || reachesMembers(pod, configMap))
            && (!hasStartScript(pod) || hasFoundPeers(pod, configMap));
    if (hasWaited) {
      waiting.put(uid, pod.pod().address());
      discardSurplus(pod);
      return;
    }
    String run = pod.pod().address();
    waiting.put(uid, run);
    engine.after(
        MEMBER_POLL_INTERVAL,
        () ->
            store
                .get(pod.key())
                .filter(now -> run.equals(waiting.get(uid)) && !now.terminating())
                .ifPresent(now -> runStartScript(now, endOfWaitForAll)));
  }

  private TextFiles notes(StoredObject pod) {
    return agents.ports(pod, ObjectNames.SERVER_CONTAINER).files();
  }

  private void discardSurplus(StoredObject pod) {
    String uid = pod.uid().text();
    Object run = new Object();
    decisions.put(uid, run);
    notes(pod).write(PodPaths.OWN_CONF, conf(pod).orElse(""));
    boolean decides = new ServerPodSpec(store, pod).hasVariable(SurplusScript.VARIABLE);
    agents.run(
        pod,
        ObjectNames.SERVER_CONTAINER,
        ports -> decides ? new DiscardSurplus(ports) : PodTask.of(List.<String>of()),
        () ->
            run.equals(decisions.get(uid))
                && pod.pod().address().equals(waiting.get(uid))
                && store.get(pod.key()).filter(now -> !now.terminating()).isPresent(),
        emptied -> {
          waiting.remove(uid);
          start(store.get(pod.key()).orElseThrow(), emptied);
        });
  }

  /** Returns the PVCs that the pod's init container has just cleared. */
  private List<String> emptied(StoreChange change) {
    StoredObject pod = change.after();
    boolean now = pod.pod().volumesInitialized() && !change.before().pod().volumesInitialized();
    return now ? new ServerPodSpec(store, pod).volumesToErase() : List.of();
  }

  private void start(StoredObject pod, List<String> emptied) {
    Optional<ServerConf> conf = parseConf(pod).accepted();
    if (conf.isPresent()) {
      ServerStartParameters order = new ServerPodSpec(store, pod).order(conf.get(), machine(pod));
      Optional<String> inUse =
          locks().conflict(order).filter(_ -> new ServerPodSpec(store, pod).hasMigrationAgent());
      if (inUse.isPresent()) {
        String message = StartFailures.FILE_IN_USE + " " + inUse.get();
        engine.addTrace("server", "refused", pod.key().name() + " " + message);
        engine.after(Duration.ZERO, () -> failStart.accept(pod, new ContainerExit(1, message)));
        return;
      }
      boolean startsUnfilled = unfilled.containsKey(pod.uid().text());
      // The minimum in the order is not raised. The marker is for the server after this one.
      VolumeMounts mounts = new ServerPodSpec(store, pod).mounts();
      requiredPath(pod, path -> !mesh.hasHeader(mounts.volume(path), path))
          .filter(_ -> !unfilled.containsKey(pod.uid().text()))
          .filter(_ -> new ServerPodSpec(store, pod).hasVariable(SurplusScript.VARIABLE))
          .ifPresent(
              path -> {
                markUnfilled(pod, path);
                markedForCrash.add(pod.uid().text());
              });
      Server server = mesh.start(order, now());
      InfoHandler handler = new InfoHandler(mesh, server, Connections.NONE);
      servers.add(pod, new Running(pod.key(), server, handler));
      emptied.stream()
          .flatMap(namespace -> server.settings().namespace(namespace).stream())
          .forEach(settings -> settings.set("storage-engine." + SurplusRecords.MARKER, 1));
      witnesses.watch(pod, server);
      if (servers.waitsSilently(server) && new ServerPodSpec(store, pod).awaitsResponse()) {
        awaitResponse(pod, server, new SettingsWatch(conf.get()), startsUnfilled);
      }
      if (new ServerPodSpec(store, pod).hasMigrationAgent()) {
        servers.lockFilesOf(server);
        migrations.watch(pod, server);
        if (unfilled.containsKey(pod.uid().text())) {
          awaitFill(pod, new MeshAgentServer(mesh, server));
        }
      }
    }
  }

  /** Runs the start script again if the silent server has outdated settings. */
  private void awaitResponse(
      StoredObject pod, Server server, SettingsWatch watch, boolean isUnfilled) {
    engine.after(
        WaitingServers.RESPONSE_TIMEOUT,
        () -> {
          boolean awaitsCluster =
              server(pod.key()).equals(Optional.of(server))
                  && server.isRunning()
                  && server.clusterView().clusterGeneration() == 0;
          if (!awaitsCluster) {
            return;
          }
          StoredObject now = store.get(pod.key()).orElseThrow();
          if (now.terminating()) {
            return;
          }
          if (server.isOpen()
              && watch.requiresRestart(
                  ServerConf.open(conf(now, isUnfilled), machine(now)).accepted())) {
            engine.addTrace("server", "restarted", pod.key().name() + " with new settings");
            stop(now, /* isOrderly= */ true);
            runStartScript(now);
          } else {
            awaitResponse(now, server, watch, isUnfilled);
          }
        });
  }

  private void markUnfilled(StoredObject pod, String path) {
    unfilled.put(pod.uid().text(), fileId(pod, path));
    if (!conf(pod).orElse("").contains("\tdevice " + path + "\n")) {
      partlyFilledFiles.add(fileId(pod, path));
    }
  }

  private void awaitFill(StoredObject pod, MeshAgentServer server) {
    Supplier<Optional<Integer>> normalMinimum =
        () -> StartupFiles.number(mountedConfigMap(pod), StartupFiles.MIN_CLUSTER_SIZE);
    FillWatch watch = new FillWatch(server, isMember(pod, mountedConfigMap(pod)), normalMinimum);
    server.everySecondUntil(watch::poll, () -> unmark(pod));
  }

  private void noteStopDuringFill(StoredObject pod, boolean isOrderly) {
    String uid = pod.uid().text();
    Optional.ofNullable(unfilled.get(uid))
        .ifPresent(isOrderly ? interruptedFills::remove : interruptedFills::add);
    if (markedForCrash.remove(uid) && isOrderly) {
      unmark(pod);
    }
  }

  private void unmark(StoredObject pod) {
    String file = unfilled.remove(pod.uid().text());
    if (file != null) {
      partlyFilledFiles.remove(file);
      interruptedFills.remove(file);
    }
  }

  private void terminate(StoredObject pod) {
    Runnable sigterm =
        () -> {
          servers.of(pod).ifPresent(process -> witnesses.beforeStop(pod, process.server()));
          engine.after(random.between(FASTEST_STOP, SLOWEST_STOP), () -> stop(pod));
        };
    servers.of(pod).ifPresent(process -> witnesses.leave(pod, process.server()));
    servers
        .of(pod)
        .filter(_ -> hasStartScript(pod))
        .ifPresentOrElse(process -> migrations.leave(pod, process.server(), sigterm), sigterm);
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
    store.get(pod).ifPresent(found -> waiting.replace(found.uid().text(), ""));
    store
        .get(pod)
        .flatMap(servers::of)
        .ifPresent(found -> mesh.stop(found.server(), /* cleanly= */ false, now()));
  }

  /** Keeps a pod's server running for this long, even if the pod is deleted. */
  public void outlive(StoredObject pod, Duration time) {
    Running left = servers.remove(pod).orElse(null);
    if (left != null) {
      engine.after(
          time,
          () -> {
            mesh.advance(now());
            headers.update(left.server());
            mesh.stop(left.server(), /* cleanly= */ true, now());
          });
    }
  }

  /** Stops a pod's server. The server flushes its write buffers only if the pod is terminating. */
  private void stop(StoredObject pod) {
    stop(pod, pod.terminating());
  }

  private void stop(StoredObject pod, boolean isOrderly) {
    waiting.remove(pod.uid().text());
    decisions.remove(pod.uid().text());
    Running ended = servers.remove(pod).orElse(null);
    if (ended != null) {
      mesh.advance(now());
      headers.update(ended.server());
      noteStopDuringFill(pod, isOrderly && ended.server().isRunning());
      mesh.stop(ended.server(), isOrderly, now());
    }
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
