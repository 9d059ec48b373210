package io.acko.adapters.simulation.api;

import com.google.inject.Module;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.OracleSet;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.script.ScriptActionExecutor;
import io.acko.adapters.simulation.scenario.timeline.EventLogRecorder;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The running simulation behind a {@link SimulatedCluster}: the model, its log, and its oracles,
 * which each check one safety rule.
 */
final class ClusterSimulation {
  private static final int TRACE_KEPT = 300;

  final SimulationEnvironment env;
  final OracleSet oracles;
  final ScriptActionExecutor actions;
  final EventLogRecorder log;
  final List<Event> events = new ArrayList<>();

  private final ClusterKey key;
  private final Settings settings;
  private final Map<String, ClientLoad> clients = new TreeMap<>();

  /** The namespaces whose loss the test has accepted, by the generation of the spec. */
  private final Map<Long, Set<String>> consents = new TreeMap<>();

  /** What a test can choose before its simulation exists. */
  static final class Settings {
    long seed = 1;
    int nodes = ClusterSpec.MAX_SIZE + 1;
    MeshSettings servers = MeshSettings.fast();
    int trafficKeys = 100;
    Duration trafficPause = Duration.ofSeconds(1);

    /**
     * Whether the test has backups. If so, the oracles that check the reconciles of a cluster are
     * left out, because they would treat a backup's API writes as writes of such a reconcile.
     */
    boolean hasBackups;

    final List<Module> modules = new ArrayList<>();
  }

  ClusterSimulation(ClusterKey key, Settings settings) {
    this.key = key;
    this.settings = settings;
    env = new SimulationEnvironment(new Seed(settings.seed), TRACE_KEPT, key, settings.servers);
    oracles = new OracleSet(env, !settings.hasBackups);
    log = new EventLogRecorder(env.engine(), store(), key);
    actions = new ScriptActionExecutor(env, key, settings.nodes, log::add);
    store().listen(log);
    store().listen(this::recordEvent);
    env.operator().addListener(log);
    settings.modules.forEach(env.operator()::override);
  }

  private void recordEvent(StoreChange change) {
    if (change.isOf(Kinds.EVENT)
        && change.kind() == StoreChange.Kind.ADDED
        && change.by() == StoreWriter.OPERATOR) {
      JsonObject event = change.after().written();
      events.add(
          new Event(
              env.engine().clock().elapsed(),
              event.text("type").orElse(""),
              event.text("reason").orElse(""),
              event.text("message").orElse("")));
    }
  }

  /** Creates or updates the cluster and its templates. */
  void apply(ClusterManifest manifest, boolean webhook) {
    JsonObject cluster =
        manifest.admit(env.user().cluster().map(ClusterSimulation::withStatus), webhook);
    if (!manifest.isEdit()) {
      manifest
          .templates()
          .forEach(
              (name, spec) -> {
                ObjectKey template = new ObjectKey(Kinds.TEMPLATE, "", name);
                put(template, template.with(spec), /* isEdit= */ false);
              });
    }
    addClients(cluster.map("spec"));
    put(ObjectKey.of(key), cluster, manifest.isEdit());
  }

  private static JsonObject withStatus(StoredObject cluster) {
    return cluster.body().with("status", StatusMapping.write(cluster.clusterStatus()));
  }

  private void put(ObjectKey at, JsonObject object, boolean isEdit) {
    WriteResponse response =
        store().get(at).isEmpty()
            ? store().create(StoreWriter.USER, at, object)
            : store()
                .edit(
                    StoreWriter.USER,
                    at,
                    WriteCondition.ANY,
                    stored -> isEdit ? object : updated(stored, object));
    if (!(response instanceof WriteResponse.Accepted)) {
      throw new IllegalArgumentException("the API server rejected " + at + ": " + response);
    }
  }

  /** Keeps the metadata that others have set, such as the operator's finalizer. */
  private static JsonObject updated(JsonObject stored, JsonObject object) {
    return stored
        .with("metadata", stored.map("metadata").overlaidBy(object.map("metadata")))
        .with("spec", object.map("spec"));
  }

  /**
   * Creates a client and its oracles for each Aerospike namespace that has none yet. Call this
   * before the spec is stored, because the oracles must observe the write that adds their
   * namespace.
   */
  void addClients(JsonObject spec) {
    ServerConfig.namespaceNames(ClusterSpec.read(spec)).forEach(this::client);
  }

  /** Adds namespaces to the consent for the current change. */
  void consentToLossOf(List<String> namespaces) {
    long generation = env.user().cluster().map(StoredObject::generation).orElse(0L);
    Set<String> accepted = consents.computeIfAbsent(generation, _ -> new TreeSet<>());
    accepted.addAll(namespaces);
    env.user().allowDataLoss(List.copyOf(accepted));
  }

  ClientLoad client(String namespace) {
    return clients.computeIfAbsent(namespace, this::newClient);
  }

  private ClientLoad newClient(String namespace) {
    ClientLoad load =
        new ClientLoad(env, namespace, settings.trafficKeys, settings.trafficPause, "load");
    oracles.checkDurability(env, load.client());
    return load;
  }

  Collection<ClientLoad> clients() {
    return clients.values();
  }

  private ObjectStore store() {
    return env.kubernetes().store();
  }
}
