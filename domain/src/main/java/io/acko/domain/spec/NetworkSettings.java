package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The top-level fields of the spec that configure addresses, Services and network policies.
 *
 * @param advertised the addresses that each Aerospike node advertises to clients. They come from
 *     {@code aerospikeNetworkPolicy}, in the order of {@link AccessAddressType}
 * @param ingressBandwidth {@code bandwidthConfig.ingress}, a Kubernetes quantity
 * @param egressBandwidth {@code bandwidthConfig.egress}, a Kubernetes quantity
 * @param policyEnabled {@code networkPolicyConfig.enabled}; see {@link #policyKind} for the default
 * @param policyType the kind of policy that {@code networkPolicyConfig.type} selects
 * @param allowedClients NetworkPolicy peers, from {@code networkPolicyConfig}
 * @param podService present if each pod gets its own Service. An empty {@code podService} section
 *     is enough for that
 * @param seedLoadBalancer {@code seedsFinderServices.loadBalancer}
 */
public record NetworkSettings(
    List<AccessAddressSource> advertised,
    Optional<String> ingressBandwidth,
    Optional<String> egressBandwidth,
    Optional<Boolean> policyEnabled,
    ObjectKind policyType,
    Optional<JsonArray> allowedClients,
    CustomMetadata headlessService,
    Optional<PodService> podService,
    Optional<SeedLoadBalancer> seedLoadBalancer) {

  /** The address range that admits everyone. */
  public static final String EVERY_ADDRESS = "0.0.0.0/0";

  /** The type of a Kubernetes Service. */
  public enum ServiceType implements ApiEnum {
    CLUSTER_IP("ClusterIP"),
    NODE_PORT("NodePort"),
    LOAD_BALANCER("LoadBalancer");

    private final String text;

    ServiceType(String text) {
      this.text = text;
    }

    /** The value in the Kubernetes API. */
    @Override
    public String text() {
      return text;
    }
  }

  /** The settings of the per-pod Services. */
  public record PodService(ServiceType type, CustomMetadata metadata) {

    static PodService read(JsonObject service) {
      return new PodService(
          service.choice("serviceType", ServiceType.values()).orElse(ServiceType.CLUSTER_IP),
          CustomMetadata.read(service.map("metadata")));
    }
  }

  /** The settings of the LoadBalancer Service through which external clients find a seed node. */
  public record SeedLoadBalancer(
      CustomMetadata metadata,
      int port,
      int targetPort,
      Optional<String> externalTrafficPolicy,
      List<String> sourceRanges) {

    private static final int DEFAULT_PORT = 3000;

    public SeedLoadBalancer {
      sourceRanges = List.copyOf(sourceRanges);
    }

    static SeedLoadBalancer read(JsonObject service) {
      return new SeedLoadBalancer(
          CustomMetadata.read(service),
          service.integer("port").orElse(DEFAULT_PORT),
          service.integer("targetPort").orElse(DEFAULT_PORT),
          service.text("externalTrafficPolicy"),
          service.list("loadBalancerSourceRanges").texts());
    }
  }

  public NetworkSettings {
    advertised = List.copyOf(advertised);
  }

  static NetworkSettings read(JsonObject spec) {
    Optional<PodService> podService = spec.optionalMap("podService").map(PodService::read);
    ServiceType serviceType = podService.map(PodService::type).orElse(ServiceType.CLUSTER_IP);
    JsonObject policy = spec.map("networkPolicyConfig");
    return new NetworkSettings(
        spec.optionalMap("aerospikeNetworkPolicy")
            .map(access -> readAdvertised(access, serviceType))
            .orElse(List.of()),
        spec.text("bandwidthConfig", "ingress"),
        spec.text("bandwidthConfig", "egress"),
        policy.text("enabled").map(_ -> policy.isTrue("enabled")),
        policy.has("type", "cilium") ? ObjectKind.CILIUM_NETWORK_POLICY : ObjectKind.NETWORK_POLICY,
        spec.at("networkPolicyConfig", "allowedClients").map(JsonValue::asList),
        CustomMetadata.read(spec.map("headlessService").map("metadata")),
        podService,
        spec.map("seedsFinderServices").optionalMap("loadBalancer").map(SeedLoadBalancer::read));
  }

  private static List<AccessAddressSource> readAdvertised(
      JsonObject policy, ServiceType serviceType) {
    return Arrays.stream(AccessAddressType.values())
        .flatMap(accessType -> AccessAddressSource.read(accessType, policy, serviceType).stream())
        .toList();
  }

  /**
   * Returns the kind of the cluster's network policy; empty if it has none.
   *
   * @param onHostNetwork whether a pod uses the host network. There is then no policy by default,
   *     because no selector matches such a pod, so a policy could only cut it off from its peers
   */
  public Optional<ObjectKind> policyKind(ClusterDefaults defaults, boolean onHostNetwork) {
    return policyEnabled.orElse(defaults.hasNetworkPolicy() && !onHostNetwork)
        ? Optional.of(policyType)
        : Optional.empty();
  }

  /** Returns whether the pods have Services of type NodePort or LoadBalancer. */
  public boolean hasExternalPodServices() {
    return podService.filter(one -> one.type() != ServiceType.CLUSTER_IP).isPresent();
  }

  /** Returns whether a Service is reachable from outside Kubernetes. */
  public boolean isExternal() {
    return seedLoadBalancer.isPresent() || hasExternalPodServices();
  }

  /** Returns the IPv4 ranges in {@code allowedClients}. The Services have no IPv6 address. */
  public List<String> listedRanges() {
    return ipBlocks()
        .flatMap(block -> block.nonEmptyText("cidr").stream())
        .filter(range -> !range.contains(":"))
        .toList();
  }

  /**
   * Returns the address ranges that the network policy admits for external clients, in addition to
   * {@code allowedClients}. The result is empty if no Service is reachable from outside, or if
   * {@code allowedClients} has address ranges.
   */
  public List<String> externalClients(ClusterDefaults defaults) {
    if (!isExternal() || ipBlocks().findAny().isPresent()) {
      return List.of();
    }
    // The Services of an earlier cluster replace the client's address with the address of a
    // Kubernetes node, so its policy cannot tell the clients apart.
    return defaults.hasNetworkPolicy()
        ? seedLoadBalancer.stream()
            .flatMap(seed -> seed.sourceRanges().stream())
            .map(String::strip)
            .toList()
        : List.of(EVERY_ADDRESS);
  }

  private Stream<JsonObject> ipBlocks() {
    return allowedClients.orElse(JsonArray.EMPTY).maps().stream()
        .filter(peer -> peer.has("ipBlock"))
        .map(peer -> peer.map("ipBlock"));
  }
}
