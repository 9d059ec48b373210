package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifNotInRange;
import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.aerospike.config.ServerPort;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.AccessAddressSource.Origin;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.NetworkSettings.ServiceType;
import io.acko.domain.spec.Quantity;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Addresses, ports, Services and policies around the pods. */
final class NetworkRules {
  private static final String ACCESS = "spec.aerospikeNetworkPolicy.";
  private static final String BALANCER = "spec.seedsFinderServices.loadBalancer.";
  private static final Set<String> ADDRESSES =
      Set.of("pod", "hostInternal", "hostExternal", "configuredIP");
  static final int MAX_PORT = 65_535;
  private static final BigDecimal LEAST_BANDWIDTH = new BigDecimal("1e3");
  private static final BigDecimal MOST_BANDWIDTH = new BigDecimal("1e15");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "access-type-unknown",
              ACCESS + "*Type",
              "'{}' is no kind of address",
              "write pod, hostInternal, hostExternal or configuredIP",
              ifNotOneOf(ADDRESSES)
                  .in(
                      subject -> subject.spec().select("aerospikeNetworkPolicy"),
                      "accessType",
                      "alternateAccessType",
                      "fabricType")),
          ValidationRule.telling(
              "access-address-missing",
              ACCESS + "*Type",
              "is {}, and network.service of aerospikeConfig has no {}, so each pod waits until its host"
                  + " bears one",
              "annotate the hosts with acko.io/access-address and acko.io/alternate-access-address",
              NetworkRules::addressMissing),
          ValidationRule.telling(
              "host-address-leads-nowhere",
              ACCESS + "*Type",
              "is {}, and nothing leads from a port of a host to a pod",
              "write podService.serviceType: NodePort, or podSpec.hostNetwork: true",
              NetworkRules::leadsNowhere),
          ValidationRule.telling(
              "network-policy-of-host-network",
              "spec.networkPolicyConfig.enabled",
              "is {}, and pods with hostNetwork are guarded by no network policy",
              "guard the hosts by other means, or remove podSpec.hostNetwork",
              ifTrue().when(spec -> spec.pod().hostNetwork())),
          ValidationRule.telling(
              "service-port-unusual",
              "spec.aerospikeConfig.network.service.port",
              "is {}, and clients look for 3000 unless they are told",
              "write 3000, or have clients use this port, and name it as targetPort of a"
                  + " seedsFinderServices.loadBalancer",
              NetworkRules::unusualPort),
          ValidationRule.refusing(
              "network-policy-type-unknown",
              "spec.networkPolicyConfig.type",
              "'{}' is no kind of network policy",
              "write kubernetes or cilium",
              ifNotOneOf(Set.of("kubernetes", "cilium"))),
          ValidationRule.refusing(
              "service-type-unknown",
              "spec.podService.serviceType",
              "'{}' is no type of Service",
              "write ClusterIP, NodePort or LoadBalancer",
              ifNotOneOf(ServiceType.values(), ServiceType::text)),
          ValidationRule.refusing(
              "load-balancer-port",
              BALANCER + "*ort",
              "'{}' is no port",
              "write 3000, or another number from 1 to 65535",
              ifNotInRange(1, MAX_PORT)
                  .at(
                      "seedsFinderServices.loadBalancer.port",
                      "seedsFinderServices.loadBalancer.targetPort")),
          ValidationRule.refusing(
              "load-balancer-traffic-unknown",
              BALANCER + "externalTrafficPolicy",
              "'{}' is no traffic policy",
              "write Cluster or Local",
              ifNotOneOf(Set.of("Cluster", "Local"))),
          ValidationRule.refusing(
              "load-balancer-range-malformed",
              BALANCER + "loadBalancerSourceRanges[*]",
              "'{}' is no range of addresses",
              "write such as 10.0.0.0/8",
              ifMissingOr(KubernetesNameFormat.ADDRESS_RANGE::isBrokenBy)),
          ValidationRule.refusing(
              "bandwidth-malformed",
              "spec.bandwidthConfig.*",
              "'{}' is no bandwidth, and no pod with it would start",
              "write bits per second from 1k to 1P, such as 100M or 1G",
              ifText(NetworkRules::isNoBandwidth)
                  .at("bandwidthConfig.ingress", "bandwidthConfig.egress")));

  private NetworkRules() {}

  private static Stream<RuleMatch> leadsNowhere(ValidationInput subject) {
    return subject.cluster().networking().advertised().stream()
        .filter(
            address -> address.origin() == Origin.HOST || address.origin() == Origin.HOST_EXTERNAL)
        .filter(address -> !address.nodePort() && !subject.cluster().pod().hostNetwork())
        .map(address -> accessType(subject, address.channel()).spot());
  }

  private static Stream<RuleMatch> addressMissing(ValidationInput subject) {
    return subject.cluster().networking().advertised().stream()
        .filter(address -> address.origin() == Origin.HOST_CONFIGURED)
        .map(AccessAddressSource::channel)
        .filter(
            channel -> RackStorageLayout.of(subject).anyMatch(rack -> !hasAddress(rack, channel)))
        .map(channel -> accessType(subject, channel).spot(channel.addressSetting()));
  }

  private static boolean hasAddress(RackStorageLayout rack, AccessAddressType channel) {
    return rack.network("service").anyMatch(service -> service.has(channel.addressSetting()));
  }

  private static SpecField accessType(ValidationInput subject, AccessAddressType channel) {
    return subject.spec().at("aerospikeNetworkPolicy", channel.field());
  }

  private static boolean isNoBandwidth(String text) {
    return Quantity.parse(text)
        .filter(bits -> bits.compareTo(LEAST_BANDWIDTH) >= 0 && bits.compareTo(MOST_BANDWIDTH) <= 0)
        .isEmpty();
  }

  private static Stream<RuleMatch> unusualPort(ValidationInput subject) {
    BigInteger usual = BigInteger.valueOf(ServerPort.SERVICE.number());
    return RackStorageLayout.of(subject)
        .flatMap(
            store ->
                store
                    .network("service")
                    .flatMap(service -> service.entry("port").stream())
                    .filter(port -> !port.canonical().equals(usual.toString()))
                    .map(port -> RuleMatch.of(store.path(port.path()), JsonValue.of(port.text()))))
        .distinct();
  }
}
