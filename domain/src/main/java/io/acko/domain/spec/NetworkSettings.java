package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The top-level fields of the spec that configure addresses, Services and network policies.
 *
 * @param advertised the addresses that each Aerospike node advertises to clients. They come from
 *     {@code aerospikeNetworkPolicy}, in the order of {@link AccessAddressType}
 * @param ingressBandwidth {@code bandwidthConfig.ingress}, a Kubernetes quantity
 * @param egressBandwidth {@code bandwidthConfig.egress}, a Kubernetes quantity
 * @param policyKind from {@code networkPolicyConfig}; absent unless it is enabled
 * @param allowedClients NetworkPolicy peers, from {@code networkPolicyConfig}
 * @param podService present if each pod gets its own Service. An empty {@code podService} section
 *     is enough for that
 * @param seedLoadBalancer {@code seedsFinderServices.loadBalancer}
 */
public record NetworkSettings(
    List<AccessAddressSource> advertised,
    Optional<String> ingressBandwidth,
    Optional<String> egressBandwidth,
    Optional<ObjectKind> policyKind,
    Optional<JsonArray> allowedClients,
    CustomMetadata headlessService,
    Optional<PodService> podService,
    Optional<SeedLoadBalancer> seedLoadBalancer) {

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
      String externalTrafficPolicy,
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
          service.text("externalTrafficPolicy").orElse("Cluster"),
          service.list("loadBalancerSourceRanges").texts());
    }
  }

  public NetworkSettings {
    advertised = List.copyOf(advertised);
  }

  static NetworkSettings read(JsonObject spec) {
    Optional<PodService> podService = spec.optionalMap("podService").map(PodService::read);
    ServiceType serviceType = podService.map(PodService::type).orElse(ServiceType.CLUSTER_IP);
    return new NetworkSettings(
        spec.optionalMap("aerospikeNetworkPolicy")
            .map(policy -> readAdvertised(policy, serviceType))
            .orElse(List.of()),
        spec.text("bandwidthConfig", "ingress"),
        spec.text("bandwidthConfig", "egress"),
        readPolicyKind(spec.map("networkPolicyConfig")),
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

  private static Optional<ObjectKind> readPolicyKind(JsonObject config) {
    if (!config.isTrue("enabled")) {
      return Optional.empty();
    }
    boolean cilium = config.text("type").filter("cilium"::equals).isPresent();
    return Optional.of(cilium ? ObjectKind.CILIUM_NETWORK_POLICY : ObjectKind.NETWORK_POLICY);
  }

  /**
   * Returns the address ranges that the network policy must admit for external clients. The result
   * is empty if there is no LoadBalancer or NodePort Service, or if the user has listed address
   * ranges in {@code allowedClients}.
   */
  public List<String> externalClients() {
    boolean listed =
        allowedClients.orElse(JsonArray.EMPTY).maps().stream()
            .anyMatch(peer -> peer.has("ipBlock"));
    boolean external =
        seedLoadBalancer.isPresent()
            || podService.filter(one -> one.type() != ServiceType.CLUSTER_IP).isPresent();
    // Admit every address, because most Services replace the client's address with the address of a
    // Kubernetes node.
    return external && !listed ? List.of("0.0.0.0/0") : List.of();
  }
}
