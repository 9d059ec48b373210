package io.acko.domain.aerospike.config;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ConfigDiff;
import io.acko.domain.aerospike.diff.ExpectedConfig;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.aerospike.validation.EffectiveConfig;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Memo;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.spec.NamespaceSections;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.SpecFunction;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The effective Aerospike configuration of a rack.
 *
 * <p>Racks with the same settings share one instance, which parses and hashes its document once.
 */
public final class ServerConfig {
  /** The service parameter that sets how many Aerospike nodes are needed to form a cluster. */
  public static final String MIN_CLUSTER_SIZE = "min-cluster-size";

  private static final int MAX_SEEDS = 8;

  /**
   * A value in milliseconds is ignored if it needs more bits than this. The limit is enough for
   * 600000, the longest heartbeat interval that the server accepts.
   */
  private static final int MAX_MILLIS_BITS = 20;

  private static final SpecFunction<JsonObject, ServerConfig> WITH_OVERRIDES =
      new SpecFunction<>((spec, overrides) -> overlaid(spec.aerospikeConfig(), overrides));

  /** What the parsed form depends on, besides the document. */
  private record Cluster(ObjectNames names, ClusterSpec spec) {}

  private record Change(ServerConfig next, Cluster cluster, boolean addsConsoleLog) {}

  private final Optional<JsonObject> document;
  private final JsonObject network;
  private final Memo<ClusterDefaults, String> hashes = new Memo<>();
  private final Memo<Cluster, List<ParsedConfigSection>> namespaces = new Memo<>();
  private final Memo<Cluster, ConfFile> files = new Memo<>();
  private final Memo<Cluster, ExpectedConfig> expectations = new Memo<>();
  private final Memo<Change, ConfigChangeSet> changes = new Memo<>();

  /** Creates a configuration from its {@link #document}. */
  public ServerConfig(Optional<JsonObject> document) {
    this.document = document;
    this.network = EffectiveConfig.networkOf(document);
  }

  public static ServerConfig of(ClusterSpec spec, Rack rack) {
    return WITH_OVERRIDES.apply(spec, rack.aerospikeConfig());
  }

  /** Returns a cluster's configuration overlaid with the rack's. */
  public static ServerConfig of(Optional<JsonObject> own, Rack rack) {
    return overlaid(own, rack.aerospikeConfig());
  }

  private static ServerConfig overlaid(Optional<JsonObject> own, JsonObject overrides) {
    return new ServerConfig(
        overrides.isEmpty()
            ? own
            : Optional.of(own.orElse(JsonObject.EMPTY).overlaidBy(overrides)));
  }

  /** Returns the cluster's configuration overlaid with the rack's; empty if neither is set. */
  public Optional<JsonObject> document() {
    return document;
  }

  /** Returns the configuration of each rack of the spec. */
  public static Stream<ServerConfig> ofRacks(ClusterSpec spec) {
    return spec.racks().stream().map(rack -> of(spec, rack));
  }

  /**
   * Returns the configuration hash. It equals the hash that the Go operator computes, so that
   * running pods keep their annotation. The addresses and mesh seeds that the operator adds are
   * excluded, so scaling restarts no pod.
   *
   * <p>{@code min-cluster-size} is excluded too, because the user edits it to end an outage, and
   * that edit must not restart any pod. A cluster from the Go operator keeps it in the hash, which
   * its pods already have.
   */
  public String hash(ObjectNames names) {
    return hashes.get(names.defaults(), this::digest);
  }

  private String digest(ClusterDefaults defaults) {
    return document
        .map(config -> defaults.isFromGoOperator() ? config : withoutMinClusterSize(config))
        .map(JsonDigest::of)
        .orElse("");
  }

  /** Returns whether the configurations are equal apart from {@code min-cluster-size}. */
  public boolean differsOnlyInMinimumFrom(ServerConfig other) {
    return withoutMinClusterSize(document.orElse(JsonObject.EMPTY))
        .equals(withoutMinClusterSize(other.document.orElse(JsonObject.EMPTY)));
  }

  private static JsonObject withoutMinClusterSize(JsonObject config) {
    JsonObject service = config.map("service").without(MIN_CLUSTER_SIZE);
    return service.isEmpty() ? config.without("service") : config.with("service", service);
  }

  /**
   * Returns the configured number of a port, for containers and Services.
   *
   * <p>To connect to a running server, the operator instead uses the number that the pod declares.
   * The two can differ: the Go operator's pods always declare the default ports (F120 in
   * faults-of-other-operators.md).
   */
  public int number(ServerPort port) {
    return networkNumber(port.text(), "port", Short.SIZE).orElse(port.number());
  }

  /** Returns whether the server derives its node ID from the MAC address of a network interface. */
  boolean derivesNodeId() {
    return document.filter(config -> config.map("service").has("node-id-interface")).isPresent();
  }

  /** Returns the names of the namespaces that the racks of a spec run. */
  public static List<String> namespaceNames(ClusterSpec spec) {
    return ofRacks(spec)
        .flatMap(config -> config.document.stream())
        .flatMap(NamespaceSections::in)
        .map(namespace -> namespace.text("name").orElse(""))
        .distinct()
        .toList();
  }

  /**
   * Returns a parameter of a section as the server reads it from the rendered file. The user may
   * write the value with spaces around it, or as a list. Of a list, the server uses the last item.
   */
  public static Optional<JsonValue> parameter(JsonObject section, String name) {
    return section
        .get(name)
        .map(
            value ->
                value instanceof JsonArray(List<JsonValue> all) && !all.isEmpty()
                    ? all.getLast()
                    : value)
        .map(
            value -> value instanceof JsonString(String text) ? JsonValue.of(text.strip()) : value);
  }

  /** Returns this configuration with other replication factors for some namespaces. */
  public ServerConfig withFactors(Map<String, Integer> factors) {
    if (factors.isEmpty() || document.isEmpty()) {
      return this;
    }
    return new ServerConfig(
        Optional.of(
            NamespaceSections.change(document.get(), namespace -> withFactor(namespace, factors))));
  }

  private static JsonObject withFactor(JsonObject namespace, Map<String, Integer> factors) {
    Integer factor = factors.get(namespace.text("name").orElse(""));
    return factor == null ? namespace : namespace.with("replication-factor", JsonValue.of(factor));
  }

  /** Returns whether the server can have an admin port, based on the version in the image tag. */
  public static boolean supportsAdminPort(ClusterSpec spec) {
    return ServerVersion.ofImage(spec.image()).compareTo(new ServerVersion(8, 1, 0)) >= 0;
  }

  /** Returns the admin port, if the spec configures one. */
  public Optional<Integer> adminPort() {
    return networkNumber("admin", "port", Short.SIZE);
  }

  /** Returns the client port. */
  public int servicePort() {
    return number(ServerPort.SERVICE);
  }

  /** Returns the port for replication and migration between Aerospike nodes. */
  public int fabricPort() {
    return number(ServerPort.FABRIC);
  }

  public int heartbeatPort() {
    return number(ServerPort.HEARTBEAT);
  }

  /** Returns the configured heartbeat timing, with the server's defaults for the rest. */
  public HeartbeatTiming heartbeatTiming() {
    HeartbeatTiming defaults = HeartbeatTiming.DEFAULT;
    return new HeartbeatTiming(
        millis("heartbeat", "interval").orElse(defaults.interval()),
        networkNumber("heartbeat", "timeout", Integer.SIZE - 1)
            .map(Integer::longValue)
            .orElse(defaults.timeout()),
        millis("fabric", "latency-max-ms").orElse(defaults.latency()));
  }

  private Optional<Duration> millis(String section, String name) {
    return networkNumber(section, name, MAX_MILLIS_BITS).map(Duration::ofMillis);
  }

  /**
   * Reads a number from a subsection of {@code network} as the server does: {@code 3K} is 3072, and
   * the last of several values is used. The result is empty if the number is missing, is malformed
   * or needs more than {@code bits} bits.
   */
  private Optional<Integer> networkNumber(String section, String name, int bits) {
    return parameter(network().map(section), name)
        .flatMap(JsonValue::asText)
        .flatMap(ConfNumberParser::size)
        .filter(number -> number.bitLength() <= bits)
        .map(BigInteger::intValueExact);
  }

  /** Parses and validates this configuration for the image's server version. */
  public ConfigValidationResult validate(ObjectNames names, ClusterSpec spec) {
    ParameterTable table = table(spec);
    EffectiveConfig config = effective(names, table);
    JsonObject defaulted = NamespaceDefaults.addTo(config.document(), names.defaults());
    return ConfigValidationResult.of(
        new EffectiveConfig(defaulted, config.findings()), spec.size(), table);
  }

  /** Parses the namespaces as {@link #validate} does, at a fraction of its cost. */
  public List<ParsedConfigSection> namespaces(ObjectNames names, ClusterSpec spec) {
    return namespaces.get(
        new Cluster(names, spec),
        _ -> {
          ParameterTable table = table(spec);
          return ConfigValidationResult.namespaces(effective(names, table), table);
        });
  }

  /** Returns the values that a server should report when it runs with this configuration. */
  public ExpectedConfig expected(ObjectNames names, ClusterSpec spec) {
    return expectations.get(
        new Cluster(names, spec),
        _ -> new ExpectedConfig(conf(names, spec, UnaryOperator.identity()), table(spec)));
  }

  /** Returns the changes from this configuration to the next one. */
  public ConfigChangeSet changeTo(ServerConfig next, ObjectNames names, ClusterSpec spec) {
    return changeTo(next, names, spec, /* addsConsoleLog= */ true);
  }

  /**
   * Returns the changes for a running server.
   *
   * @param addsConsoleLog whether the server's configuration file has the console log that this
   *     operator adds by default
   */
  public ConfigChangeSet changeTo(
      ServerConfig next, ObjectNames names, ClusterSpec spec, boolean addsConsoleLog) {
    return changes.get(
        new Change(next, new Cluster(names, spec), addsConsoleLog),
        _ -> diff(next, names, spec, addsConsoleLog));
  }

  private ConfigChangeSet diff(
      ServerConfig next, ObjectNames names, ClusterSpec spec, boolean addsConsoleLog) {
    UnaryOperator<ConfFile> rendered =
        addsConsoleLog ? ServerConfig::withConsoleLog : UnaryOperator.identity();
    UnaryOperator<JsonObject> inPod = config -> LuaSandbox.addTo(config, names.defaults());
    return ConfigDiff.between(
        rendered.apply(conf(names, spec, inPod)),
        rendered.apply(next.conf(names, spec, inPod)),
        table(spec));
  }

  /**
   * Renders {@code aerospike.conf}, adding the access addresses, the mesh seeds of all pods, the
   * node id placeholder and a console log.
   *
   * @param existing the current pods of the StatefulSets. They must be seeds too, because otherwise
   *     a new node would form a separate cluster
   */
  public String render(ObjectNames names, ClusterSpec spec, List<String> existing) {
    ConfFile conf = withoutSeeds(names, spec);
    List<ConfSetting> seeds = seeds(names, spec, existing);
    return conf.change(heartbeat -> heartbeat.with(seeds), "network", "heartbeat")
        .change(ServerConfig::withNodeId, "service")
        .text();
  }

  /**
   * Returns the configuration with the access addresses and a console log, but without added seeds
   * or node id.
   */
  public ConfFile withoutSeeds(ObjectNames names, ClusterSpec spec) {
    UnaryOperator<JsonObject> added =
        config -> withOneHostAddress(withAddresses(config, spec), names, spec);
    return files.get(new Cluster(names, spec), _ -> withConsoleLog(conf(names, spec, added)));
  }

  /**
   * Makes a server on the host network advertise only its pod IP, unless the user has set an
   * address. The server would otherwise advertise every interface, including a bridge that all
   * machines have.
   */
  private static JsonObject withOneHostAddress(
      JsonObject config, ObjectNames names, ClusterSpec spec) {
    if (!spec.pod().hostNetwork() || !names.defaults().protectsPods()) {
      return config;
    }
    JsonObject network = config.map("network");
    for (ServerPort port : ServerPort.values()) {
      JsonObject section = network.map(port.text());
      // Clients may still connect to any address.
      String setting = port == ServerPort.SERVICE ? "access-address" : "address";
      if (Stream.of("address", setting)
          .allMatch(name -> section.has(name, "any") || section.get(name).isEmpty())) {
        network = network.with(port.text(), section.with(setting, JsonValue.of("MY_POD_IP")));
      }
    }
    return config.with("network", network);
  }

  private ConfFile conf(ObjectNames names, ClusterSpec spec, UnaryOperator<JsonObject> added) {
    ParameterTable table = table(spec);
    EffectiveConfig config = effective(names, table);
    JsonObject defaulted = NamespaceDefaults.addTo(config.document(), names.defaults());
    return ConfigValidationResult.conf(
        new EffectiveConfig(added.apply(defaulted), config.findings()), table);
  }

  private EffectiveConfig effective(ObjectNames names, ParameterTable table) {
    return EffectiveConfig.of(document, names.defaults().clusterName(), table);
  }

  private static ParameterTable table(ClusterSpec spec) {
    return ParameterTable.of(ServerVersion.ofImage(spec.image()));
  }

  /**
   * Adds logging to the console, unless the user has configured a console sink. Without a console
   * sink, the container log does not even say why the server failed.
   */
  private static ConfFile withConsoleLog(ConfFile conf) {
    if (conf.blocks("logging").stream().anyMatch(sinks -> sinks.block("console").isPresent())) {
      return conf;
    }
    List<ConfItem> console =
        List.of(
            new ConfBlock(
                "console", List.of(), List.of(new ConfSetting("context", List.of("any", "info")))));
    if (conf.block("logging").isPresent()) {
      return conf.change(sinks -> sinks.with(console), "logging");
    }
    List<ConfItem> items = new ArrayList<>(conf.items());
    items.add(new ConfBlock("logging", List.of(), console));
    return new ConfFile(items);
  }

  private static ConfBlock withNodeId(ConfBlock service) {
    boolean configured =
        service.values("node-id").isPresent() || service.values("node-id-interface").isPresent();
    return configured
        ? service
        : service.with(List.of(new ConfSetting("node-id", AerospikeNodeId.PLACEHOLDER)));
  }

  /** Returns whether the user has chosen a speed for migrations. */
  private boolean setsMigrationSpeed() {
    JsonObject config = document.orElse(JsonObject.EMPTY);
    return Stream.concat(Stream.of(config.map("service")), NamespaceSections.in(config))
        .anyMatch(section -> MigrationRequest.PARAMETERS.stream().anyMatch(section::has));
  }

  /** Returns how far the pods may raise the speed. A speed in any rack's configuration wins. */
  public static MigrationSettings.Speed migrationSpeed(ClusterSpec spec) {
    return ofRacks(spec).anyMatch(ServerConfig::setsMigrationSpeed)
        ? MigrationSettings.Speed.UNCHANGED
        : spec.lifecycle().migrations().speed();
  }

  /** Returns the highest {@code min-cluster-size} of any rack; empty if the spec sets none. */
  public static Optional<Integer> minClusterSize(ClusterSpec spec) {
    return ofRacks(spec)
        .flatMap(config -> config.document.stream())
        .flatMap(config -> parameter(config.map("service"), MIN_CLUSTER_SIZE).stream())
        .flatMap(value -> value.asInteger().stream())
        .max(Integer::compare);
  }

  /**
   * Returns one seed per desired or existing pod. If there are more seeds than the server allows,
   * pods that do not exist yet are left out. The list is empty if {@code spec.size} is above the
   * limit; validation rejects such a spec.
   */
  private List<ConfSetting> seeds(ObjectNames names, ClusterSpec spec, List<String> existing) {
    if (spec.size() > MAX_SEEDS) {
      return List.of();
    }
    List<String> hosts = new ArrayList<>(names.pods(spec));
    hosts.replaceAll(names::podAddress);
    List<String> members = existing.stream().map(names::podAddress).toList();
    members.stream().filter(host -> !hosts.contains(host)).forEach(hosts::add);
    List<String> kept =
        Stream.concat(members.stream(), hosts.stream()).distinct().limit(MAX_SEEDS).toList();
    String port = String.valueOf(heartbeatPort());
    return hosts.stream()
        .filter(kept::contains)
        .map(host -> new ConfSetting("mesh-seed-address-port", List.of(host, port)))
        .toList();
  }

  /**
   * Returns the access addresses that the operator must pass to the pods, because a pod cannot
   * determine these addresses by itself.
   */
  public List<AccessAddressSource> injectedAddresses(ClusterSpec spec) {
    return advertised(spec).filter(AccessAddressSource::isInjected).toList();
  }

  /**
   * Returns the access addresses that the operator adds. If the user has configured an address of
   * the same type, the user's address is used instead.
   */
  private Stream<AccessAddressSource> advertised(ClusterSpec spec) {
    return spec.networking().advertised().stream()
        .filter(one -> network().at("service", one.type().addressSetting()).isEmpty());
  }

  /**
   * Returns the {@code network} section. The configuration file, the pod and the Services all take
   * their ports and addresses from this section.
   */
  private JsonObject network() {
    return network;
  }

  private JsonObject withAddresses(JsonObject config, ClusterSpec spec) {
    JsonObject advertising = config.map("network").map("service");
    for (AccessAddressSource one : advertised(spec).toList()) {
      AccessAddressType accessType = one.type();
      advertising = advertising.with(accessType.addressSetting(), JsonValue.of(one.address()));
      if (one.nodePort()) {
        advertising =
            advertising.with(accessType.portSetting(), JsonValue.of(accessType.portPlaceholder()));
      }
    }
    return config.with("network", config.map("network").with("service", advertising));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ServerConfig config && document.equals(config.document);
  }

  @Override
  public int hashCode() {
    return document.hashCode();
  }

  @Override
  public String toString() {
    return "ServerConfig[document=" + document + "]";
  }
}
