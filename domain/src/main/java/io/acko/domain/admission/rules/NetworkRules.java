package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.config.ServerPort;
import io.acko.domain.json.Quantity;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.AccessAddressSource.Origin;
import io.acko.domain.spec.AccessAddressType;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/** Validates access addresses, ports, Services and network policies. */
final class NetworkRules {
  private static final String ADMIN_PORT = "spec.aerospikeConfig.network.admin.port";
  private static final String ACCESS = "spec.aerospikeNetworkPolicy.";
  private static final String LOAD_BALANCER = "spec.seedsFinderServices.loadBalancer.";
  private static final BigDecimal MIN_BANDWIDTH = new BigDecimal("1e3");
  private static final BigDecimal MAX_BANDWIDTH = new BigDecimal("1e15");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "network-client-malformed",
              "spec.networkPolicyConfig.allowedClients[*]",
              "has no selector, or both a selector and an ipBlock",
              "set podSelector, namespaceSelector or both, or only ipBlock",
              FieldCheck.ifField(
                  peer ->
                      peer.map().has("ipBlock")
                          == (peer.map().has("podSelector")
                              || peer.map().has("namespaceSelector")))),
          ValidationRule.warning(
              "access-address-missing",
              ACCESS + "*Type",
              "{} needs an address, but aerospikeConfig.network.service has no {}, so each "
                  + "pod waits for an annotation on its Kubernetes node",
              "annotate the Kubernetes nodes with acko.io/access-address"
                  + " or acko.io/alternate-access-address",
              NetworkRules::addressMissing),
          ValidationRule.warning(
              "host-address-unreachable",
              ACCESS + "*Type",
              "{} advertises the Kubernetes node's address, where clients cannot reach the pod",
              "set spec.podService.serviceType: NodePort or spec.podSpec.hostNetwork: true",
              NetworkRules::unreachableHostAddress),
          ValidationRule.warning(
              "network-policy-of-host-network",
              "spec.networkPolicyConfig.enabled",
              "is {}, but network policies do not apply to pods with hostNetwork",
              "protect the Kubernetes nodes with a firewall, or remove spec.podSpec.hostNetwork",
              ifTrue().when(spec -> spec.pod().hostNetwork())),
          ValidationRule.warning(
              "service-port-unusual",
              "spec.aerospikeConfig.network.service.port",
              "is {}, but clients connect to port 3000 by default",
              "use 3000, or configure this port in the clients and in "
                  + "seedsFinderServices.loadBalancer.targetPort",
              RackStorageLayout.each(NetworkRules::unusualPort)),
          ValidationRule.warning(
              "admin-port-missing",
              ADMIN_PORT,
              "is not set, so the operator cannot read or configure a server that has reached proto-fd-max",
              "set it to a free port, such as 3008, which restarts the pods",
              NetworkRules::missingAdminPort),
          ValidationRule.error(
              "load-balancer-range-malformed",
              LOAD_BALANCER + "loadBalancerSourceRanges[*]",
              "'{}' is not a valid CIDR",
              "append /32 to a single address, or use a range such as 203.0.113.0/24",
              ifMissingOr(KubernetesNameFormat.ADDRESS_RANGE::rejects)),
          ValidationRule.error(
              "bandwidth-malformed",
              "spec.bandwidthConfig.*",
              "'{}' is not a valid bandwidth, so the pods could not start",
              "use bits per second from 1k to 1P, such as 100M or 1G",
              ifText(NetworkRules::isInvalidBandwidth)
                  .at("bandwidthConfig.ingress", "bandwidthConfig.egress")));

  private NetworkRules() {}

  private static Stream<RuleMatch> unreachableHostAddress(ValidationInput input) {
    return input.cluster().networking().advertised().stream()
        .filter(
            address -> address.origin() == Origin.HOST || address.origin() == Origin.HOST_EXTERNAL)
        .filter(address -> !address.nodePort() && !input.cluster().pod().hostNetwork())
        .map(address -> accessType(input, address.type()).invalid());
  }

  private static Stream<RuleMatch> addressMissing(ValidationInput input) {
    return input.cluster().networking().advertised().stream()
        .filter(address -> address.origin() == Origin.HOST_CONFIGURED)
        .map(AccessAddressSource::type)
        .filter(channel -> RackStorageLayout.of(input).anyMatch(rack -> !hasAddress(rack, channel)))
        .map(channel -> accessType(input, channel).invalid(channel.addressSetting()));
  }

  private static boolean hasAddress(RackStorageLayout rack, AccessAddressType channel) {
    return rack.network("service").anyMatch(service -> service.has(channel.addressSetting()));
  }

  private static SpecField accessType(ValidationInput input, AccessAddressType channel) {
    return input.spec().at("aerospikeNetworkPolicy", channel.field());
  }

  private static boolean isInvalidBandwidth(String text) {
    return Quantity.parse(text)
        .filter(bits -> bits.compareTo(MIN_BANDWIDTH) >= 0 && bits.compareTo(MAX_BANDWIDTH) <= 0)
        .isEmpty();
  }

  private static Stream<RuleMatch> unusualPort(RackStorageLayout rack) {
    return rack.network("service")
        .flatMap(service -> service.entry("port").stream())
        .filter(port -> !port.canonical().equals(String.valueOf(ServerPort.SERVICE.number())))
        .map(rack::match);
  }

  private static Stream<RuleMatch> missingAdminPort(ValidationInput input) {
    boolean missing =
        !input.names().defaults().opensAdminPort()
            && ServerConfig.supportsAdminPort(input.cluster())
            && ServerConfig.ofRacks(input.cluster())
                .anyMatch(config -> config.adminPort().isEmpty());
    return missing ? Stream.of(RuleMatch.missing(ADMIN_PORT)) : Stream.empty();
  }
}
