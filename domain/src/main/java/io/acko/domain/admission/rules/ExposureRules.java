package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.config.LuaSandbox;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.NetworkSettings.ServiceType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Validates who can reach the servers, and what a client can do there. Community Edition has no
 * authentication, so every client can read and delete all data.
 */
final class ExposureRules {
  private static final String ENABLED = "spec.networkPolicyConfig.enabled";
  private static final String CLIENTS = "spec.networkPolicyConfig.allowedClients";
  private static final String SERVICE_TYPE = "spec.podService.serviceType";
  private static final String SEED = "spec.seedsFinderServices.loadBalancer.";
  private static final String RANGES = SEED + "loadBalancerSourceRanges";
  private static final String LUA =
      "spec.aerospikeConfig." + LuaSandbox.SECTION + "." + LuaSandbox.SETTING;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.errorUnlessRunning(
              "load-balancer-ranges-missing",
              RANGES,
              "is not set, so anyone who reaches the load balancer could read and delete all data",
              "list the address ranges of the clients, or 0.0.0.0/0 to admit everyone",
              input -> requiresRanges(input) ? seedWithoutRanges(input) : Stream.empty()),
          ValidationRule.errorUnlessRunning(
              "pod-service-ranges-missing",
              SERVICE_TYPE,
              "{} makes the pods reachable from outside Kubernetes, but "
                  + CLIENTS
                  + " has no IPv4 ipBlock",
              "add {ipBlock: {cidr: RANGE}} for the clients (0.0.0.0/0 admits everyone), and {podSelector: { }} for the pods of this Kubernetes namespace",
              input -> requiresRanges(input) ? podServiceWithoutRanges(input) : Stream.empty()),
          ValidationRule.warning(
              "external-access-open",
              CLIENTS,
              "the cluster is reachable from outside Kubernetes, and no address ranges restrict who can read and delete the data",
              "list the address ranges of the clients {}; 0.0.0.0/0 admits everyone",
              ExposureRules::openToOutside),
          ValidationRule.warning(
              "node-port-unrestricted",
              SERVICE_TYPE,
              "{} admits every address, because no network policy enforces the address ranges in "
                  + CLIENTS,
              "set " + ENABLED + ": true without hostNetwork, or list 0.0.0.0/0 and use a firewall",
              ExposureRules::unenforcedRanges),
          ValidationRule.warning(
              "load-balancer-hides-clients",
              SEED + "externalTrafficPolicy",
              "{} replaces a client's address with that of a Kubernetes node, which the network policy may not admit",
              "remove it, or list the addresses of the Kubernetes nodes as an ipBlock in "
                  + CLIENTS,
              ExposureRules::hiddenClients),
          ValidationRule.warning(
              "network-policy-missing",
              ENABLED,
              "is not set, so every pod can read and delete the data",
              "list the clients in " + CLIENTS + " and set it to true, or set it to false",
              ExposureRules::missingPolicy),
          ValidationRule.warning(
              "network-clients-not-listed",
              CLIENTS,
              "{}",
              "list the clients, with an ipBlock for those outside Kubernetes",
              ExposureRules::unlistedClients),
          ValidationRule.warning(
              "lua-not-sandboxed",
              LUA,
              "is not set, so a client's user-defined function can run commands in the pod",
              "set it to false, as new clusters have, which restarts the pods; or to true if your functions need that",
              input ->
                  LuaSandbox.isMissing(input.cluster(), input.names().defaults())
                      ? Stream.of(RuleMatch.missing(LUA))
                      : Stream.empty()));

  private ExposureRules() {}

  /**
   * An earlier cluster must stay valid, so its reconcile only warns. Admission does not know the
   * age of a cluster: it denies a Service that is added, and lets a stored one pass.
   */
  private static boolean requiresRanges(ValidationInput input) {
    return input.names().defaults().hasNetworkPolicy();
  }

  private static Stream<RuleMatch> seedWithoutRanges(ValidationInput input) {
    return input.cluster().networking().seedLoadBalancer().stream()
        .filter(seed -> seed.sourceRanges().isEmpty())
        .map(_ -> RuleMatch.missing(RANGES));
  }

  private static Stream<RuleMatch> podServiceWithoutRanges(ValidationInput input) {
    NetworkSettings network = input.cluster().networking();
    return network.hasExternalPodServices() && network.listedRanges().isEmpty()
        ? Stream.of(input.spec().at("podService", "serviceType").invalid())
        : Stream.empty();
  }

  private static Stream<RuleMatch> openToOutside(ValidationInput input) {
    if (requiresRanges(input)) {
      return Stream.empty();
    }
    boolean seed = seedWithoutRanges(input).findAny().isPresent();
    if (podServiceWithoutRanges(input).findAny().isPresent()) {
      return Stream.of(
          RuleMatch.missing(CLIENTS, "here as an ipBlock" + (seed ? ", and in " + RANGES : "")));
    }
    return seed ? Stream.of(RuleMatch.missing(RANGES, "here")) : Stream.empty();
  }

  private static Stream<RuleMatch> unenforcedRanges(ValidationInput input) {
    NetworkSettings network = input.cluster().networking();
    List<String> ranges = network.listedRanges();
    boolean unenforced =
        network.podService().filter(one -> one.type() == ServiceType.NODE_PORT).isPresent()
            && !ranges.isEmpty()
            && !ranges.contains(NetworkSettings.EVERY_ADDRESS)
            && (network.policyEnabled().equals(Optional.of(false))
                || input.cluster().pod().hostNetwork());
    return unenforced
        ? Stream.of(input.spec().at("podService", "serviceType").invalid())
        : Stream.empty();
  }

  private static Stream<RuleMatch> hiddenClients(ValidationInput input) {
    NetworkSettings network = input.cluster().networking();
    ClusterDefaults defaults = input.names().defaults();
    List<String> ranges = network.externalClients(defaults);
    SpecField policy =
        input.spec().at("seedsFinderServices", "loadBalancer", "externalTrafficPolicy");
    boolean hidden =
        policy.is("Cluster")
            && network.policyKind(defaults, input.cluster().pod().hostNetwork()).isPresent()
            && !ranges.isEmpty()
            && !ranges.contains(NetworkSettings.EVERY_ADDRESS);
    return hidden ? Stream.of(policy.invalid()) : Stream.empty();
  }

  private static Stream<RuleMatch> missingPolicy(ValidationInput input) {
    boolean missing =
        !input.names().defaults().hasNetworkPolicy()
            && input.cluster().networking().policyEnabled().isEmpty()
            && !input.cluster().pod().hostNetwork();
    return missing ? Stream.of(RuleMatch.missing(ENABLED)) : Stream.empty();
  }

  /**
   * Reports the policy of an earlier cluster that may admit other clients than the user expects.
   * There are two cases:
   *
   * <ul>
   *   <li>The cluster has a LoadBalancer or NodePort Service, but {@code allowedClients} has no
   *       {@code ipBlock}.
   *   <li>{@code allowedClients} is not set. The default then depends on whether this operator or
   *       the Go operator (ACKO) created the cluster.
   * </ul>
   */
  private static Stream<RuleMatch> unlistedClients(ValidationInput input) {
    NetworkSettings network = input.cluster().networking();
    ClusterDefaults defaults = input.names().defaults();
    if (defaults.hasNetworkPolicy()
        || !network.policyEnabled().orElse(false)
        || openToOutside(input).anyMatch(match -> match.path().equals(CLIENTS))) {
      return Stream.empty();
    }
    if (!network.externalClients(defaults).isEmpty()) {
      return Stream.of(
          RuleMatch.missing(CLIENTS, "has no ipBlock, so external access admits every address"));
    }
    String effect =
        defaults.restrictsClients()
            ? "is not set, so a new cluster locks out clients in other namespaces, which the Go operator admitted"
            : "is not set, so every pod can read and delete the data";
    return network.allowedClients().isPresent()
        ? Stream.empty()
        : Stream.of(RuleMatch.missing(CLIENTS, effect));
  }
}
