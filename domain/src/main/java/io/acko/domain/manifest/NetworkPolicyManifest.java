package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.OperatorLocation;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds the NetworkPolicy or CiliumNetworkPolicy of a cluster. Only the cluster's own pods may
 * reach the fabric and heartbeat ports. Only the allowed clients may reach the service port. Only
 * the operator and the cluster's pods may reach the admin port and the {@link AgentPort}. The
 * metrics port is open to all, unless another policy decides who is admitted (see {@link
 * AdmittedClients}).
 */
public final class NetworkPolicyManifest {
  private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");
  private static final int MAX_PORT = 65_535;

  /** Stands for all Kubernetes nodes among the peers. Only Cilium can select them. */
  private static final JsonObject NODES =
      JsonObject.of("fromEntities", ManifestFragments.strings("host", "remote-node"));

  /**
   * A set of ports, and the NetworkPolicy peers that may reach them. Without peers, the ports are
   * open to all.
   */
  private record Rule(SortedSet<Integer> ports, List<JsonObject> peers) {}

  private NetworkPolicyManifest() {}

  /** The policy of the given kind, with the ports of all racks that still have pods. */
  public static Manifest of(ObservedCluster observed, ObjectKind kind) {
    ClusterSpec spec = observed.spec();
    ObjectRef ref = observed.names().networkPolicy(kind);
    JsonObject pods = ManifestFragments.podSelector(observed.names());
    ClusterDefaults defaults = observed.resource().defaults();
    OperatorLocation location = operator(observed, ref);
    List<JsonObject> operator = operatorPeers(location, kind);
    AdmittedClients admitted = AdmittedClients.of(observed, observed.object(ref));
    boolean restricted =
        spec.networking().allowedClients().isPresent() || defaults.restrictsClients();
    Rule internal = new Rule(new TreeSet<>(), List.of(JsonObject.of("podSelector", pods)));
    Rule clients = new Rule(new TreeSet<>(), clients(admitted, pods, operator));
    Rule admin =
        new Rule(
            new TreeSet<>(), Stream.concat(internal.peers().stream(), operator.stream()).toList());
    Rule open = new Rule(new TreeSet<>(), List.of());
    Set<Integer> servicePorts = (restricted ? clients : open).ports();
    for (Rack rack : RemovedRacks.withDesired(observed)) {
      ServerConfig config = ServerConfig.of(spec, rack);
      internal.ports().addAll(List.of(config.fabricPort(), config.heartbeatPort()));
      servicePorts.add(config.servicePort());
      AdminPort.of(spec, config, defaults).ifPresent(port -> admin.ports().add(port));
    }
    admin.ports().add(AgentPort.of(spec, spec.racks().getFirst()));
    internal.ports().addAll(earlierInternalPorts(observed, ref));
    // The operator must still reach pods that run with an earlier configuration.
    observed.pods().forEach(pod -> servicePorts.add(pod.network().servicePort()));
    observed
        .pods()
        .forEach(pod -> pod.network().adminPort().ifPresent(port -> admin.ports().add(port)));
    if (spec.monitoring().isEnabled() && admitted.otherPolicy().isEmpty()) {
      open.ports().add(spec.monitoring().port());
    }
    if (defaults.hasNetworkPolicy()) {
      sidecarPorts(spec)
          .filter(port -> !internal.ports().contains(port) && !admin.ports().contains(port))
          .forEach(port -> clients.ports().add(port));
    }
    Stream<Rule> rules =
        Stream.of(internal, admin, clients, open).filter(one -> !one.ports().isEmpty());
    JsonObject annotations =
        restricted || !admin.ports().isEmpty() ? location.annotations() : JsonObject.EMPTY;
    if (defaults.hasNetworkPolicy()) {
      annotations = annotations.overlaidBy(admitted.annotations());
    }
    return ManifestFragments.owned(
        observed.resource(),
        ref,
        CustomMetadata.read(JsonObject.of("annotations", annotations)),
        kind == ObjectKind.CILIUM_NETWORK_POLICY
            ? JsonObject.build()
                .put("endpointSelector", pods)
                .put("ingress", JsonArray.of(rules.flatMap(NetworkPolicyManifest::cilium).toList()))
            : JsonObject.build()
                .put("podSelector", pods)
                .put("policyTypes", ManifestFragments.strings("Ingress"))
                .put(
                    "ingress",
                    JsonArray.of(rules.map(NetworkPolicyManifest::kubernetes).toList())));
  }

  /**
   * After a change of the fabric port, a restarted pod can join only if it reaches the other pods
   * on their old port. The ports of the applied spec therefore stay open until the change is
   * complete. The change may be reverted or replaced halfway, so the ports of the existing policy
   * also stay open while a pod runs with another configuration.
   */
  private static List<Integer> earlierInternalPorts(ObservedCluster observed, ObjectRef policy) {
    Stream<Integer> applied =
        observed.resource().appliedSpec().stream()
            .flatMap(ServerConfig::ofRacks)
            .map(ServerConfig::fabricPort);
    // In both kinds of policy, the first rule has the internal ports.
    Stream<Integer> existing =
        observed.object(policy).stream()
            .flatMap(object -> object.body().objects("spec", "ingress").limit(1))
            .flatMap(rule -> Stream.concat(Stream.of(rule), rule.objects("toPorts")))
            .flatMap(ports -> ports.objects("ports"))
            .flatMap(port -> port.text("port").filter(PORT.asMatchPredicate()).stream())
            .map(Integer::valueOf);
    return (hasOutdatedServer(observed) ? Stream.concat(applied, existing) : applied).toList();
  }

  private static boolean hasOutdatedServer(ObservedCluster observed) {
    List<String> desired =
        RemovedRacks.withDesired(observed).stream()
            .map(rack -> ServerConfig.of(observed.spec(), rack).hash(observed.names()))
            .toList();
    return observed.pods().stream().anyMatch(pod -> !desired.contains(pod.runningHash()));
  }

  /**
   * The policy that admits no connection to the preflight pods. It protects the user's sidecars,
   * which may listen on any address. It also exists between preflights, so that the network plugin
   * knows it before a pod starts.
   */
  public static Manifest ofPreflight(ObservedCluster observed, ObjectKind kind) {
    JsonObject pods = labelled(PersistedKey.PREFLIGHT_OF.key(), observed.names().cluster().name());
    return ManifestFragments.owned(
        observed.resource(),
        observed.names().preflightNetworkPolicy(kind),
        CustomMetadata.read(JsonObject.EMPTY),
        kind == ObjectKind.CILIUM_NETWORK_POLICY
            // In Cilium, an empty rule admits nothing. In Kubernetes, it would admit everything.
            ? JsonObject.build()
                .put("endpointSelector", pods)
                .put("ingress", JsonArray.of(JsonObject.EMPTY))
            : JsonObject.build()
                .put("podSelector", pods)
                .put("policyTypes", ManifestFragments.strings("Ingress")));
  }

  /** Returns the TCP ports that the user's sidecars declare. */
  private static Stream<Integer> sidecarPorts(ClusterSpec spec) {
    return spec.pod().sidecars().stream()
        .flatMap(container -> container.objects("ports"))
        .filter(port -> port.text("protocol").orElse("TCP").equals("TCP"))
        .flatMap(port -> port.integer("containerPort").stream())
        .filter(port -> port > 0 && port <= MAX_PORT);
  }

  /** The policy of an earlier cluster stays as it is, and admits only the operator's namespace. */
  private static OperatorLocation operator(ObservedCluster observed, ObjectRef policy) {
    OperatorLocation location =
        observed
            .kubernetes()
            .operator()
            .orElseGet(() -> OperatorLocation.recordedIn(observed.object(policy)));
    return observed.resource().defaults().hasNetworkPolicy()
        ? location
        : OperatorLocation.inPod(location.namespace());
  }

  /**
   * Returns the peers that match the operator. It is selected by its Kubernetes namespace and not
   * by labels, because any tenant could put those labels on a pod. Off the pod network, only its
   * addresses match.
   */
  private static List<JsonObject> operatorPeers(OperatorLocation operator, ObjectKind kind) {
    List<JsonObject> peers = new ArrayList<>();
    if (operator.network() != OperatorLocation.Network.OUTSIDE) {
      peers.add(namespacePeer(operator.namespace()));
    }
    if (operator.network() == OperatorLocation.Network.HOST
        && kind == ObjectKind.CILIUM_NETWORK_POLICY) {
      peers.add(NODES);
    }
    operator.addresses().forEach(address -> peers.add(ipBlock(address + "/32")));
    return peers;
  }

  /** Returns the peers that may reach the service port. */
  private static List<JsonObject> clients(
      AdmittedClients admitted, JsonObject pods, List<JsonObject> operator) {
    List<JsonObject> peers = new ArrayList<>(admitted.peers());
    peers.add(JsonObject.of("podSelector", pods));
    peers.add(
        JsonObject.of(
            "podSelector", labelled(ObjectNames.NAME_LABEL, ObjectNames.JOB_APPLICATION)));
    peers.addAll(operator);
    admitted.ranges().forEach(range -> peers.add(ipBlock(range)));
    return peers;
  }

  private static JsonObject ipBlock(String range) {
    return JsonObject.of("ipBlock", JsonObject.of("cidr", range));
  }

  private static JsonObject namespacePeer(String name) {
    return JsonObject.of("namespaceSelector", labelled("kubernetes.io/metadata.name", name));
  }

  private static JsonObject labelled(String key, String value) {
    return JsonObject.of("matchLabels", JsonObject.of(key, value));
  }

  private static JsonObject kubernetes(Rule rule) {
    JsonObject ports = portList(rule.ports().stream().map(JsonValue::of));
    return rule.peers().isEmpty() ? ports : ports.with("from", JsonArray.of(rule.peers()));
  }

  /**
   * Converts a rule for Cilium, which takes port numbers as strings, and one kind of peer in each
   * rule.
   */
  private static Stream<JsonObject> cilium(Rule rule) {
    JsonObject ports =
        JsonObject.of(
            "toPorts",
            JsonArray.of(
                portList(rule.ports().stream().map(port -> JsonValue.of(port.toString())))));
    return rule.peers().isEmpty()
        ? Stream.of(ports)
        : rule.peers().stream().map(peer -> ports.overlaidBy(ciliumSource(peer)));
  }

  private static JsonObject ciliumSource(JsonObject peer) {
    if (peer.equals(NODES)) {
      return NODES;
    }
    return peer.has("ipBlock")
        ? JsonObject.of("fromCIDRSet", JsonArray.of(peer.map("ipBlock")))
        : JsonObject.of("fromEndpoints", JsonArray.of(ciliumSelector(peer)));
  }

  /**
   * Converts a NetworkPolicy peer into a Cilium selector. Cilium gives each pod the labels of its
   * namespace, with a prefix.
   */
  private static JsonObject ciliumSelector(JsonObject peer) {
    String prefix = "k8s:io.cilium.k8s.namespace.labels.";
    JsonObject namespaces = peer.map("namespaceSelector");
    Map<String, String> labels = peer.map("podSelector").map("matchLabels").texts();
    namespaces.map("matchLabels").texts().forEach((key, value) -> labels.put(prefix + key, value));
    List<JsonObject> expressions =
        new ArrayList<>(peer.map("podSelector").list("matchExpressions").maps());
    for (JsonObject one : namespaces.list("matchExpressions").maps()) {
      expressions.add(one.with("key", JsonValue.of(prefix + one.text("key").orElse(""))));
    }
    if (peer.has("namespaceSelector")) {
      expressions.add(
          JsonObject.ofTexts(
              Map.of("key", "k8s:io.kubernetes.pod.namespace", "operator", "Exists")));
    }
    return JsonObject.build()
        .putUnlessEmpty("matchLabels", JsonObject.ofTexts(labels))
        .putUnlessEmpty("matchExpressions", expressions)
        .build();
  }

  private static JsonObject portList(Stream<JsonValue> ports) {
    return JsonObject.of(
        "ports",
        JsonArray.of(
            ports.map(port -> ManifestFragments.tcp().put("port", port).build()).toList()));
  }
}
