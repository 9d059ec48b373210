package io.acko.domain.aerospike.validation;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the settings of the service and network sections that depend on each other or on the
 * cluster size (server 8.1.2).
 */
record ServiceNetworkRules(ConfigRuleContext context) {
  private static final List<String> LISTENERS = List.of("service", "fabric", "heartbeat", "admin");
  private static final String ENFORCED = "enforce-best-practices";

  void validate() {
    context.root().stanzas("service").forEach(this::identity);
    context.root().stanzas("service").forEach(this::smallestCluster);
    context.root().stanzas("service").forEach(this::bestPractices);
    context.sections("network", "heartbeat").forEach(this::heartbeat);
    context.sections("network", "fabric").forEach(this::receivers);
    ports();
  }

  private void identity(ParsedConfigSection service) {
    Optional<ConfigValue> id = service.entry("node-id");
    if (id.isPresent() && service.has("node-id-interface")) {
      context.report(CrossFieldRules.TWO_NODE_IDS, id.get().path());
    }
    if (id.isPresent() && context.size() > 1) {
      context.report(
          CrossFieldRules.SHARED_NODE_ID, id.get().path(), id.get().text(), context.size());
    }
  }

  private void smallestCluster(ParsedConfigSection service) {
    BigInteger minSize = service.number("min-cluster-size", 0);
    if (context.size() > 0 && minSize.compareTo(BigInteger.valueOf(context.size())) > 0) {
      context.report(
          CrossFieldRules.MIN_CLUSTER_SIZE,
          "service.min-cluster-size",
          minSize,
          context.size(),
          context.size());
    } else if (context.size() > 1 && minSize.equals(BigInteger.valueOf(context.size()))) {
      context.report(
          CrossFieldRules.MIN_CLUSTER_SIZE_EQUALS_SIZE,
          "service.min-cluster-size",
          minSize,
          context.size() - 1);
    }
  }

  /**
   * Reports a missing {@code network.admin} section if {@code enforce-best-practices} is true,
   * because the server would exit. The server also enforces other best practices, but these cannot
   * be checked from the configuration alone.
   */
  private void bestPractices(ParsedConfigSection service) {
    boolean noAdminPort = context.sections("network", "admin").isEmpty();
    if (noAdminPort && service.isTrue(ENFORCED)) {
      context.report(CrossFieldRules.ADMIN_ENFORCED, service.path() + "." + ENFORCED);
    }
  }

  private void heartbeat(ParsedConfigSection heartbeat) {
    BigInteger connect = orDefault(heartbeat, "connect-timeout-ms");
    BigInteger third =
        orDefault(heartbeat, "interval")
            .multiply(orDefault(heartbeat, "timeout"))
            .divide(BigInteger.valueOf(3));
    if (connect.compareTo(third) > 0) {
      context.report(
          CrossFieldRules.HEARTBEAT_TIMES,
          heartbeat.path() + ".connect-timeout-ms",
          third,
          connect,
          third);
    }
    heartbeat
        .entry("mode")
        .filter(mode -> mode.text().equals("multicast"))
        .ifPresent(mode -> context.report(CrossFieldRules.MULTICAST, mode.path()));
    if (heartbeat.has("multicast-group")) {
      context.report(CrossFieldRules.MULTICAST_GROUP, heartbeat.path() + ".multicast-group");
    }
  }

  private void receivers(ParsedConfigSection fabric) {
    BigInteger threads = orDefault(fabric, "channel-rw-recv-threads");
    BigInteger pools = orDefault(fabric, "channel-rw-recv-pools");
    if (pools.signum() > 0 && threads.mod(pools).signum() != 0) {
      context.report(
          CrossFieldRules.FABRIC_RECEIVERS,
          fabric.path() + ".channel-rw-recv-threads",
          threads,
          pools,
          pools);
    }
  }

  private void ports() {
    Map<BigInteger, String> taken = new HashMap<>();
    for (String listener : LISTENERS) {
      for (ParsedConfigSection stanza : context.sections("network", listener)) {
        Optional<BigInteger> port = stanza.number("port");
        String other = port.map(one -> taken.putIfAbsent(one, listener)).orElse("");
        if (!other.isEmpty()) {
          context.report(
              CrossFieldRules.PORT_TAKEN, stanza.path() + ".port", port.orElseThrow(), other);
        }
      }
    }
  }

  private BigInteger orDefault(ParsedConfigSection stanza, String name) {
    return stanza
        .number(name)
        .or(() -> context.table().defaultOf(stanza.context(), name).map(BigInteger::new))
        .orElse(BigInteger.ZERO);
  }
}
