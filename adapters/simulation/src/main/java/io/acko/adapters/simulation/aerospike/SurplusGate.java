package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.conf.ConfBlock;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.info.Connections;
import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.SurplusScript;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.state.topology.SurplusRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Simulates {@link SurplusScript}: a starting pod empties its data files if the running servers
 * hold every replica without it.
 *
 * <p>The real script writes its witness whenever the cluster has become stable. Only the last
 * witness matters, so the model writes it when the server stops or is cut off.
 */
final class SurplusGate implements MeshListener {
  private final Mesh mesh;
  private final HeaderKeys headers;

  /** The running servers whose pods have the script. */
  private final List<Server> watched = new ArrayList<>();

  /** The servers that have the mark of missed writes, because they have run out of blocks. */
  private final List<Server> marked = new ArrayList<>();

  /** The witness of each namespace, by the {@link #id} of its first file. */
  private final Map<String, WitnessFile> witnesses = new TreeMap<>();

  /** The emptied files that no server has opened since, by {@link #id}. */
  private final Set<String> emptied = new TreeSet<>();

  /**
   * The cluster key whose witness of the operator no longer counts, by the {@link #id} of a file.
   */
  private final Map<String, String> spentKeys = new TreeMap<>();

  /** The first file of each namespace whose next server finds no data, by {@link #id}. */
  private final Set<String> blank = new TreeSet<>();

  /** The {@code min-cluster-size} of each pod's last server with files, by pod UID. */
  private final Map<String, Integer> lastMinimums = new TreeMap<>();

  /** A server process with the number of clusters that it had seen. */
  private record Member(Server server, int generation) {
    static Member of(Server server) {
      return new Member(server, server.clusterView().clusterGeneration());
    }
  }

  private record Witness(String key, List<Member> others, long factor) {}

  /** What a server has written to its volume. */
  private record WitnessFile(Member own, Witness witness) {}

  private enum Proof {
    GIVEN,
    PENDING,
    SILENT,
    IMPOSSIBLE
  }

  SurplusGate(Mesh mesh, HeaderKeys headers) {
    this.mesh = mesh;
    this.headers = headers;
    mesh.listen(this);
  }

  /** Returns whether a file lacks its header because its records were surplus. */
  boolean hasEmptied(VolumeMounts mounts, String path) {
    return emptied.contains(id(mounts, path));
  }

  /** Returns the minimum that the task {@code watch} has noted in this pod. */
  Optional<Integer> lastMinimum(String podUid) {
    return Optional.ofNullable(lastMinimums.get(podUid));
  }

  /** Runs the task {@code watch} beside a new server, and marks the namespaces that start empty. */
  void watch(Server server) {
    watched.removeIf(one -> !one.isRunning());
    marked.retainAll(watched);
    watched.add(server);
    VolumeMounts mounts = server.startParameters().mounts();
    for (ConfBlock namespace : withFiles(server.startParameters().conf())) {
      List<String> files = paths(namespace).stream().map(path -> id(mounts, path)).toList();
      boolean wasEmptied = emptied.removeAll(files);
      if (blank.removeAll(files) || wasEmptied) {
        server
            .settings()
            .namespace(namespace.name())
            .ifPresent(settings -> settings.set("storage-engine." + SurplusRecords.MARKER, 1));
      }
    }
  }

  @Override
  public void full(Server server, StorageUsage usage) {
    if (usage.outOfBlocks() && watched.contains(server) && !marked.contains(server)) {
      marked.add(server);
    }
  }

  @Override
  public void beforeKill(Server server) {
    update(server);
  }

  @Override
  public void beforeCutOff(Server server) {
    update(server);
    if (watched.contains(server) && server.minClusterSize() < 2) {
      for (ConfBlock namespace : withFiles(server.startParameters().conf())) {
        String file = id(server.startParameters().mounts(), paths(namespace).getFirst());
        spentKeys.put(file, server.clusterView().key());
      }
    }
  }

  /** Brings the headers and witnesses of a server up to date. */
  void update(Server server) {
    headers.update(server);
    if (!watched.contains(server) || !server.isRunning()) {
      return;
    }
    List<Server> members =
        mesh.running().stream()
            .filter(one -> one.clusterView().key().equals(server.clusterView().key()))
            .toList();
    for (ConfBlock namespace : withFiles(server.startParameters().conf())) {
      String file = id(server.startParameters().mounts(), paths(namespace).getFirst());
      long factor = server.setting(namespace.name(), "replication-factor");
      lastMinimums.put(server.startParameters().podUid(), server.minClusterSize());
      WitnessFile earlier = witnesses.get(file);
      boolean mayRecord =
          server.minClusterSize() >= 2 && hasCommitLevel(server, namespace.name(), CommitLevel.ALL);
      // A server without a cluster accepts no writes, so its witness stays true.
      boolean hasOtherCluster =
          earlier != null
              && server.clusterView().isMember()
              && !earlier.own().equals(Member.of(server));
      if (!mayRecord || hasOtherCluster) {
        witnesses.remove(file);
      }
      if (mayRecord
          && members.size() > factor
          && members.stream()
              .allMatch(
                  one ->
                      !isFull(one)
                          && holdsReplicas(one, members.size(), namespace.name(), factor))) {
        List<Member> others =
            members.stream().filter(one -> !one.equals(server)).map(Member::of).toList();
        witnesses.put(
            file,
            new WitnessFile(
                Member.of(server), new Witness(server.clusterView().key(), others, factor)));
      }
    }
  }

  private boolean holdsReplicas(Server server, int size, String namespace, long factor) {
    return factor >= 2
        && server.isStableMemberOf(size)
        && report(server, namespace, "effective_replication_factor") == factor
        && server.setting(namespace, "replication-factor") == factor
        && !hasCommitLevel(server, namespace, CommitLevel.MASTER)
        && report(server, namespace, "ns_cluster_size") == size;
  }

  private static boolean hasCommitLevel(Server server, String namespace, String level) {
    return server
        .settings()
        .namespace(namespace)
        .flatMap(all -> all.get(CommitLevel.SETTING))
        .equals(Optional.of(level));
  }

  /** Starts one run of the task {@code decide}. */
  Decision decide(
      ServerConf conf, VolumeMounts mounts, int port, Optional<RestartWitness> ofOperator) {
    return new Decision(conf, mounts, port, ofOperator);
  }

  /** Returns the operator's witness for a namespace, if all its members are still running. */
  private Optional<Witness> resolve(RestartWitness witness, String namespace) {
    List<Member> others = witness.others().stream().flatMap(this::resolve).toList();
    return Optional.ofNullable(witness.factors().get(namespace))
        .filter(_ -> others.size() == witness.others().size())
        .map(factor -> new Witness(witness.clusterKey(), others, factor));
  }

  private Stream<Member> resolve(RestartWitness.Member member) {
    long start = member.time().minus(member.uptime()).toEpochMilli();
    return mesh.running().stream()
        .filter(server -> server.startParameters().names().contains(member.host()))
        .filter(server -> server.started() - start <= SurplusScript.LATER_START.toMillis())
        .filter(server -> start - server.started() <= SurplusScript.CLOCK_TOLERANCE.toMillis())
        .map(server -> new Member(server, member.generation()));
  }

  /** The decision of one start, about one namespace after the other. */
  final class Decision {
    private final VolumeMounts mounts;
    private final int port;
    private final Optional<RestartWitness> ofOperator;
    private final List<ConfBlock> undecided;
    private boolean wasProven;
    private int silentRounds;
    private long progressAt;

    private Decision(
        ServerConf conf, VolumeMounts mounts, int port, Optional<RestartWitness> ofOperator) {
      this.ofOperator = ofOperator;
      this.port = port;
      this.progressAt = mesh.time().now();
      this.mounts = mounts;
      this.undecided = new ArrayList<>(withFiles(conf));
    }

    /**
     * Does what the script does once a second, and returns whether the server may start.
     *
     * @param configMap the data of the pod's copy of the ConfigMap
     * @param isLocked whether another server has the lock of a path
     */
    boolean poll(JsonObject configMap, Predicate<String> isLocked) {
      List<String> allowed =
          configMap.text(StartupFiles.SURPLUS_NAMESPACES).orElse("").lines().toList();
      boolean areAllWatched = configMap.nonEmptyText(StartupFiles.UNWATCHED_PODS).isEmpty();
      while (!undecided.isEmpty()) {
        ConfBlock namespace = undecided.getFirst();
        String file = id(mounts, paths(namespace).getFirst());
        List<String> paths =
            paths(namespace).stream()
                .filter(path -> mesh.hasHeader(mounts.volume(path), path))
                .toList();
        Witness witness = select(file, namespace.name(), paths, areAllWatched).orElse(null);
        if (paths.isEmpty()) {
          blank.add(file);
        }
        boolean isPossible =
            witness != null
                && allowed.contains(namespace.name())
                && !paths.isEmpty()
                && witness.others().stream()
                    .allMatch(member -> member.server().startParameters().port() == port)
                && paths.stream().noneMatch(isLocked);
        Proof proof =
            witness != null && isPossible ? examine(witness, namespace.name()) : Proof.IMPOSSIBLE;
        if (proof == Proof.GIVEN && wasProven) {
          paths.forEach(path -> mesh.empty(mounts.volume(path), path));
          paths.forEach(path -> emptied.add(id(mounts, path)));
        } else if (witness != null && keepsWaiting(proof, witness)) {
          return false;
        }
        witnesses.remove(file);
        ofOperator.ifPresent(offered -> spentKeys.put(file, offered.clusterKey()));
        undecided.removeFirst();
        wasProven = false;
        silentRounds = 0;
        progressAt = mesh.time().now();
      }
      return true;
    }

    /** Takes the operator's witness if the pod's own one cannot give the proof. */
    private Optional<Witness> select(
        String file, String namespace, List<String> used, boolean areAllWatched) {
      return Optional.ofNullable(witnesses.get(file))
          .map(WitnessFile::witness)
          .filter(own -> covers(own, used))
          .filter(own -> areAllWatched && examine(own, namespace) != Proof.IMPOSSIBLE)
          .or(
              () ->
                  ofOperator
                      .filter(offered -> !offered.clusterKey().equals(spentKeys.get(file)))
                      .flatMap(offered -> resolve(offered, namespace))
                      .filter(offered -> covers(offered, used)));
    }

    private boolean covers(Witness witness, List<String> used) {
      return used.stream()
          .noneMatch(path -> headers.isOfAnotherCluster(mounts, path, witness.key()));
    }

    private boolean keepsWaiting(Proof proof, Witness witness) {
      silentRounds = proof == Proof.SILENT ? silentRounds + 1 : 0;
      if (proof == Proof.IMPOSSIBLE
          || silentRounds * witness.others().size() >= SurplusScript.MAX_SILENCES) {
        return false;
      }
      wasProven = proof == Proof.GIVEN;
      long now = mesh.time().now();
      // The script counts the records that were sent, but the model sends whole partitions at once.
      List<Server> others = witness.others().stream().map(Member::server).toList();
      if (others.stream().anyMatch(Server::hasMigrationsLeft)
          && others.stream().noneMatch(Server::losesLargePackets)) {
        progressAt = now;
      }
      return now - progressAt < SurplusScript.STALL_TIMEOUT.toMillis();
    }
  }

  private Proof examine(Witness witness, String namespace) {
    List<Proof> proofs =
        witness.others().stream().map(member -> examine(member, witness, namespace)).toList();
    Proof worst = Collections.max(proofs);
    // The script waits for a silent member as long as another one responds.
    return worst == Proof.SILENT && Collections.min(proofs) != Proof.SILENT ? Proof.PENDING : worst;
  }

  private Proof examine(Member member, Witness witness, String namespace) {
    Server server = member.server();
    if (!server.isRunning() && hasSuccessor(server) && mesh.resolvesNames()) {
      return Proof.IMPOSSIBLE;
    }
    if (!server.isRunning() || server.isCutOff() || !mesh.resolvesNames()) {
      return Proof.SILENT;
    }
    if (withFiles(server.startParameters().conf()).stream()
        .noneMatch(stored -> stored.name().equals(namespace))) {
      return Proof.IMPOSSIBLE;
    }
    int size = witness.others().size();
    boolean isStable = server.isStableMemberOf(server.clusterView().size());
    if (marked.contains(server)
        || isFull(server)
        || (!isStable && (server.migrateThreads() == 0 || isCrowded(server)))) {
      return Proof.IMPOSSIBLE;
    }
    if (server.clusterView().size() == size + 1 && Member.of(server).equals(member)) {
      return Proof.PENDING;
    }
    if (server.clusterView().size() != size
        || Member.of(server).generation() != member.generation() + 1) {
      return Proof.IMPOSSIBLE;
    }
    if (!isStable) {
      return Proof.PENDING;
    }
    return holdsReplicas(server, size, namespace, witness.factor())
            && report(server, namespace, "migrate_fresh_partitions") == 0
        ? Proof.GIVEN
        : Proof.IMPOSSIBLE;
  }

  /** The script asks the pod, and sees from the uptime that another server responds. */
  private boolean hasSuccessor(Server stopped) {
    return mesh.running().stream()
        .filter(one -> one.isOpen() && !one.isCutOff())
        .anyMatch(
            one ->
                !Collections.disjoint(
                    one.startParameters().names(), stopped.startParameters().names()));
  }

  private static boolean isFull(Server server) {
    return server.namespaces().stream().anyMatch(data -> server.stopsWrites(data.namespace()));
  }

  private boolean isCrowded(Server server) {
    return server.namespaces().stream()
        .map(NodeNamespace::namespace)
        .anyMatch(
            name ->
                Stream.of("stop-writes-used-pct", "evict-used-pct")
                    .map(limit -> server.setting(name, "storage-engine." + limit))
                    .anyMatch(
                        limit ->
                            limit > 0
                                && report(server, name, "data_used_pct")
                                        + SurplusScript.MARGIN_PERCENT
                                    >= limit));
  }

  /** Returns a statistic of a namespace, as the script reads it. */
  private long report(Server server, String namespace, String statistic) {
    String response =
        new InfoHandler(mesh, server, Connections.NONE)
            .answerLate("namespace/" + namespace, mesh.time().now(), Duration.ZERO);
    return InfoFields.read(response, ';').flatMap(all -> all.count(statistic)).known().orElse(-1L);
  }

  /** Leaves out the namespaces that are only in memory. */
  private static List<ConfBlock> withFiles(ServerConf conf) {
    return conf.namespaces().stream().filter(namespace -> !paths(namespace).isEmpty()).toList();
  }

  /** Returns the files or devices that a cold start reads. */
  private static List<String> paths(ConfBlock namespace) {
    return Stream.of("file", "device")
        .flatMap(key -> namespace.block("storage-engine").values(key).stream())
        .map(value -> value.substring(value.lastIndexOf(' ') + 1))
        .toList();
  }

  private static String id(VolumeMounts mounts, String path) {
    return mounts.volume(path) + ":" + path;
  }
}
