package io.acko.adapters.simulation.scenario.timeline;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Actor;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Records every pod change and samples the Aerospike nodes about every two seconds. */
public final class TimelineRecorder implements StoreChange.Listener, OperatorListener {
  private static final Duration EVERY = Duration.ofSeconds(2);

  private final SimulationEnvironment env;
  private final EventLogRecorder recorder;
  private final TreeMap<String, PodSnapshot> now = new TreeMap<>();
  private final TreeMap<String, List<PodInterval>> past = new TreeMap<>();
  private final List<ClusterSample> levels = new ArrayList<>();
  private final List<StatusSample> statuses = new ArrayList<>();

  /** The server of each pod at the last sample. */
  private final TreeMap<String, Server> sampled = new TreeMap<>();

  private Duration begin = Duration.ZERO;
  private long callsBefore;

  /** The last observed state of a pod. */
  private record PodSnapshot(
      Duration since, StoredObject pod, PodDisplayState look, boolean restarted) {}

  public TimelineRecorder(SimulationEnvironment env, ClusterKey cluster) {
    this.env = env;
    recorder = new EventLogRecorder(env.engine(), env.kubernetes().store(), cluster);
    env.kubernetes().store().listen(recorder);
    env.kubernetes().store().listen(this);
    env.operator().addListener(recorder);
    env.operator().addListener(this);
    sample();
    env.engine().afterEachEvent(this::sampleIfDue);
  }

  /**
   * Returns the reconciles so far whose failure the breaker counted, and the reconciles that ended
   * a series of failures. Their times count from the start of the simulation.
   */
  public List<Attempt> attempts() {
    return List.copyOf(recorder.attempts());
  }

  /** Adds a timeline entry. */
  public void add(Actor actor, String text) {
    recorder.add(actor, text);
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOfDatabasePod()) {
      pod(change);
    } else if (change.isOf(Kinds.CLUSTER) && change.kind() == StoreChange.Kind.MODIFIED) {
      statuses.add(new StatusSample(elapsed(), change.after().clusterStatus()));
      plan(change.before().clusterStatus(), change.after().clusterStatus());
    }
  }

  /**
   * Adds a timeline entry if the status has a new {@code phaseReason} but the same phase. {@link
   * EventLogRecorder} records the changes of the phase.
   */
  private void plan(ClusterStatus before, ClusterStatus after) {
    boolean another = !before.phaseReason().equals(after.phaseReason());
    if (another && before.phase().equals(after.phase())) {
      recorder.add(Actor.OPERATOR, "plan: " + after.phaseReason());
    }
  }

  private void pod(StoreChange change) {
    String name = change.key().name();
    PodSnapshot before = now.get(name);
    if (change.kind() == StoreChange.Kind.DELETED) {
      end(name, before);
      now.remove(name);
      return;
    }
    StoredObject pod = change.after();
    PodDisplayState look = PodDisplayState.of(pod);
    boolean same =
        before != null
            && before.look() == look
            && before.pod().uid().equals(pod.uid())
            && before.pod().pod().node().equals(pod.pod().node());
    if (!same) {
      end(name, before);
      boolean restarted = change.kind() == StoreChange.Kind.ADDED && past.containsKey(name);
      now.put(name, new PodSnapshot(elapsed(), pod, look, restarted));
    }
    if (!same && change.before().pod().node().isEmpty() && !pod.pod().node().isEmpty()) {
      recorder.add(Actor.KUBERNETES, "pod " + name + " is scheduled on " + pod.pod().node());
    }
  }

  @Override
  public void onCrash() {
    recorder.add(Actor.FAULT, "the operator crashes and restarts");
  }

  /** Discards what was recorded so far. Times and writes count from now. */
  public void restart() {
    begin = elapsed();
    callsBefore = env.kubernetes().api().calls();
    // The recording needs the state before its first action, which may stop a server at once.
    sample();
    env.user()
        .cluster()
        .ifPresent(cluster -> statuses.add(new StatusSample(begin, cluster.clusterStatus())));
  }

  /** Returns the time since the recording started. */
  public Duration sinceBegin() {
    return elapsed().minus(begin);
  }

  /** Finishes the recording and returns it. */
  public RunRecording finish(String title, List<ObservedProblem> problems) {
    now.forEach(this::end);
    now.clear();
    Duration end = elapsed();
    List<PodTimeline> podTimelines = new ArrayList<>();
    past.forEach((pod, stays) -> podTimelines.add(new PodTimeline(pod, stays)));
    EventLog timeline =
        new EventLog(
            recorder.entries().stream()
                .filter(entry -> entry.at().compareTo(begin) >= 0)
                .map(entry -> entry.since(begin))
                .toList(),
            env.kubernetes().api().calls() - callsBefore,
            end.minus(begin));
    return new RunRecording(
        title,
        env.engine().seed().value(),
        timeline,
        new ClusterTimeline(podTimelines, levels, recorder.attempts(), statuses).within(begin, end),
        problems);
  }

  private void end(String name, @Nullable PodSnapshot snapshot) {
    if (snapshot != null) {
      past.computeIfAbsent(name, _ -> new ArrayList<>())
          .add(
              new PodInterval(
                  snapshot.since(),
                  elapsed(),
                  snapshot.look(),
                  snapshot.pod().pod().node(),
                  snapshot.restarted()));
    }
  }

  private Duration elapsed() {
    return env.engine().clock().elapsed();
  }

  private void sampleIfDue() {
    if (elapsed().minus(levels.getLast().at()).compareTo(EVERY) >= 0) {
      sample();
    }
  }

  /** Adds an entry if the pod has restarted, and its new server has loaded no records. */
  private void noteEmptyStart(String pod, Server server) {
    Server earlier = sampled.put(pod, server);
    if (earlier == null || earlier.equals(server)) {
      return;
    }
    List<String> emptied =
        server.namespaces().stream()
            .map(NodeNamespace::namespace)
            .filter(name -> server.setting(name, "storage-engine." + SurplusRecords.MARKER) == 1)
            .toList();
    if (!emptied.isEmpty()) {
      recorder.add(
          Actor.AEROSPIKE,
          "pod %s starts empty in namespace %s".formatted(pod, String.join(", ", emptied)));
    }
  }

  private void sample() {
    List<Server> servers = new ArrayList<>();
    for (StoredObject pod : env.user().pods()) {
      Optional<Server> server = env.aerospike().server(pod.key());
      server.ifPresent(servers::add);
      server.ifPresent(one -> noteEmptyStart(pod.key().name(), one));
    }
    List<ClientLoad> loads = env.loads();
    int desired = env.user().cluster().flatMap(this::size).orElse(0);
    int serving = (int) servers.stream().filter(TimelineRecorder::serves).count();
    ClusterSample level =
        new ClusterSample(
            elapsed(),
            desired,
            serving,
            servers.stream().mapToInt(TimelineRecorder::migrating).sum(),
            loads.stream().mapToLong(ClientLoad::attempted).sum(),
            loads.stream().mapToLong(ClientLoad::acknowledged).sum(),
            missing(desired > 0 && serving == 0),
            loads.stream().mapToLong(ClientLoad::deleted).sum(),
            loads.stream().mapToLong(ClientLoad::returned).sum());
    compare(levels.isEmpty() ? level : levels.getLast(), level);
    levels.add(level);
  }

  /**
   * Counts the acknowledged records that cannot be found. While no Aerospike node can be read
   * ({@code outOfReach}), returns the count of the previous sample.
   */
  private long missing(boolean outOfReach) {
    return outOfReach && !levels.isEmpty()
        ? levels.getLast().missing()
        : env.loads().stream().mapToLong(ClientLoad::missing).sum();
  }

  private void compare(ClusterSample before, ClusterSample after) {
    if (before.migrating() == 0 && after.migrating() > 0) {
      recorder.add(Actor.AEROSPIKE, "migrations started");
    } else if (before.migrating() > 0 && after.migrating() == 0) {
      recorder.add(Actor.AEROSPIKE, "migrations finished");
    }
    if (before.missing() == 0 && after.missing() > 0) {
      recorder.add(Actor.FAULT, after.missing() + " acknowledged records are missing");
    } else if (before.missing() > 0 && after.missing() == 0) {
      recorder.add(Actor.AEROSPIKE, "all acknowledged records are readable again");
    }
  }

  /** A cluster with the default size of 0 inherits its size from its template. */
  private Optional<Integer> size(StoredObject cluster) {
    return cluster
        .spec()
        .get("size")
        .filter(size -> size.asInteger().orElse(0) > 0)
        .or(() -> cluster.spec().map("overrides").get("size"))
        .or(() -> template(cluster).flatMap(template -> template.spec().get("size")))
        .flatMap(JsonValue::asInteger);
  }

  private Optional<StoredObject> template(StoredObject cluster) {
    return cluster
        .spec()
        .text("templateRef", "name")
        .flatMap(name -> env.kubernetes().store().get(new ObjectKey(Kinds.TEMPLATE, "", name)));
  }

  private static boolean serves(Server server) {
    return server.isOpen() && server.clusterView().partitionGeneration() >= 0;
  }

  private static int migrating(Server server) {
    return server.isRunning()
        ? server.namespaces().stream()
            .mapToInt(nodeNamespace -> nodeNamespace.counters().remaining())
            .sum()
        : 0;
  }
}
