package io.acko.domain.aerospike.config;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ConfigDiff;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.aerospike.validation.EffectiveConfig;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The effective configuration of a rack's servers.
 *
 * @param document the cluster's configuration with the rack's laid over it; absent when neither
 *     gives one
 */
public record ServerConfig(Optional<JsonObject> document) {
  private static final int MOST_SEEDS = 8;

  public static ServerConfig of(ClusterSpec spec, Rack rack) {
    Optional<JsonObject> own = spec.aerospikeConfig();
    return rack.aerospikeConfig().isEmpty()
        ? new ServerConfig(own)
        : new ServerConfig(
            Optional.of(own.orElse(JsonObject.EMPTY).overlaidBy(rack.aerospikeConfig())));
  }

  /**
   * The digest by which a pod's configuration is known; the peer's, so that a running pod keeps its
   * annotation. Addresses and mesh seeds are not part of it: scaling restarts nobody.
   */
  public String hash() {
    return document.map(JsonDigest::of).orElse("");
  }

  /**
   * The number of a port that containers and Services name. It is the configured one, since a pod
   * tells by it where its server is asked; the peer's pods always say 3000 (F120).
   */
  public int number(ServerPort port) {
    return switch (port) {
      case SERVICE -> servicePort();
      case FABRIC -> fabricPort();
      case HEARTBEAT -> heartbeatPort();
    };
  }

  /** The names of the configured namespaces. */
  public List<String> namespaceNames() {
    return document.orElse(JsonObject.EMPTY).list("namespaces").maps().stream()
        .map(namespace -> namespace.text("name").orElse(""))
        .toList();
  }

  /** The port clients use. */
  public int servicePort() {
    return port("service", ServerPort.SERVICE);
  }

  /** The port by which nodes send one another records. */
  public int fabricPort() {
    return port("fabric", ServerPort.FABRIC);
  }

  public int heartbeatPort() {
    return port("heartbeat", ServerPort.HEARTBEAT);
  }

  /** As a server reads it: {@code 3K} is 3072, and of several the last one counts. */
  private int port(String section, ServerPort otherwise) {
    return document
        .flatMap(config -> config.at("network", section, "port"))
        .map(
            port ->
                port instanceof JsonArray(List<JsonValue> all) && !all.isEmpty()
                    ? all.getLast()
                    : port)
        .flatMap(JsonValue::asText)
        .flatMap(text -> ConfNumberParser.size(text.strip()))
        .filter(port -> port.bitLength() <= Short.SIZE)
        .map(BigInteger::intValueExact)
        .orElse(otherwise.number());
  }

  /** What it says and what is to be said of it, by the table of the image's server version. */
  public ConfigValidationResult review(ObjectNames names, ClusterSpec spec) {
    ParameterTable table = table(spec);
    return ConfigValidationResult.of(effective(names, table), spec.size(), table);
  }

  /** What servers with this configuration would have to do to have another. */
  public ConfigChangeSet changeTo(ServerConfig next, ObjectNames names, ClusterSpec spec) {
    return ConfigDiff.between(
        conf(names, spec, UnaryOperator.identity()),
        next.conf(names, spec, UnaryOperator.identity()),
        table(spec));
  }

  /**
   * The text of {@code aerospike.conf} with what only the operator knows: advertised addresses,
   * mesh seeds of every pod of every rack, and a place for the pod's node id.
   *
   * @param leaving pods that are to go and still run: without them those that take their place
   *     could form a cluster of their own
   * @param quorum how many servers have to be together before one takes clients; 0 for any
   */
  public String render(ObjectNames names, ClusterSpec spec, List<String> leaving, int quorum) {
    ConfFile conf = conf(names, spec, config -> withAddresses(config, spec));
    List<ConfSetting> seeds = seeds(names, spec, leaving);
    return conf.change(heartbeat -> heartbeat.with(seeds), "network", "heartbeat")
        .change(ServerConfig::withNodeId, "service")
        .change(service -> withQuorum(service, quorum), "service")
        .text();
  }

  private ConfFile conf(ObjectNames names, ClusterSpec spec, UnaryOperator<JsonObject> added) {
    ParameterTable table = table(spec);
    EffectiveConfig config = effective(names, table);
    return ConfigValidationResult.conf(
        new EffectiveConfig(added.apply(config.document()), config.findings()), table);
  }

  private EffectiveConfig effective(ObjectNames names, ParameterTable table) {
    return EffectiveConfig.of(document, names.cluster().name(), table);
  }

  private static ParameterTable table(ClusterSpec spec) {
    return ParameterTable.of(ServerVersion.ofImage(spec.image()));
  }

  private static ConfBlock withNodeId(ConfBlock service) {
    boolean told =
        service.values("node-id").isPresent() || service.values("node-id-interface").isPresent();
    return told
        ? service
        : service.with(List.of(new ConfSetting("node-id", AerospikeNodeId.PLACEHOLDER)));
  }

  /** Of several the last one counts. */
  private static ConfBlock withQuorum(ConfBlock service, int quorum) {
    return quorum <= 1
        ? service
        : service.with(
            List.of(new ConfSetting("min-cluster-size", List.of(String.valueOf(quorum)))));
  }

  /** The smallest cluster that its servers form; any unless it says so. */
  public int leastServers() {
    return document
        .flatMap(config -> config.at("service", "min-cluster-size"))
        .flatMap(JsonValue::asInteger)
        .orElse(1);
  }

  /**
   * One for each pod, as far as a server takes them; none for a cluster that is refused for having
   * more.
   */
  private List<ConfSetting> seeds(ObjectNames names, ClusterSpec spec, List<String> leaving) {
    if (spec.size() > MOST_SEEDS) {
      return List.of();
    }
    List<String> hosts = new ArrayList<>();
    for (int i = 0; i < spec.racks().size(); i++) {
      for (int ordinal = 0; ordinal < spec.rackSizes().get(i); ordinal++) {
        hosts.add(names.podAddress(spec.racks().get(i).id(), ordinal));
      }
    }
    leaving.forEach(pod -> hosts.add(names.podAddress(pod)));
    String port = String.valueOf(heartbeatPort());
    return hosts.stream()
        .limit(MOST_SEEDS)
        .map(host -> new ConfSetting("mesh-seed-address-port", List.of(host, port)))
        .toList();
  }

  /** What its servers tell clients and their pods do not know by themselves. */
  public List<AccessAddressSource> told(ClusterSpec spec) {
    return advertised(service(document.orElse(JsonObject.EMPTY)), spec)
        .filter(AccessAddressSource::isTold)
        .toList();
  }

  private static Optional<JsonObject> service(JsonObject config) {
    return config.at("network", "service").map(JsonValue::asMap);
  }

  /** Whoever writes an address into the configuration keeps it. */
  private static Stream<AccessAddressSource> advertised(
      Optional<JsonObject> service, ClusterSpec spec) {
    return spec.networking().advertised().stream()
        .filter(
            one ->
                service
                    .filter(has -> has.get(one.channel().addressSetting()).isEmpty())
                    .isPresent());
  }

  private static JsonObject withAddresses(JsonObject config, ClusterSpec spec) {
    Optional<JsonObject> service = service(config);
    JsonObject advertising = service.orElse(JsonObject.EMPTY);
    for (AccessAddressSource one : advertised(service, spec).toList()) {
      AccessAddressType channel = one.channel();
      advertising = advertising.with(channel.addressSetting(), JsonValue.of(one.address()));
      if (one.nodePort()) {
        advertising =
            advertising.with(channel.portSetting(), JsonValue.of(channel.portPlaceholder()));
      }
    }
    return service.isEmpty()
        ? config
        : config.with("network", config.map("network").with("service", advertising));
  }
}
