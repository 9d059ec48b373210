package io.acko.domain.aerospike.validation;

import io.acko.domain.failure.RuleMessage;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What must hold between the values of service and network (8.1.2, reference §2 to §4). */
final class ServiceNetworkRules {
  private static final List<String> LISTENERS = List.of("service", "fabric", "heartbeat", "admin");
  private static final String ENFORCED = "enforce-best-practices";

  private final ConfigRuleContext judged;

  ServiceNetworkRules(ConfigRuleContext judged) {
    this.judged = judged;
  }

  void judge() {
    judged.root().stanzas("service").forEach(this::identity);
    judged.root().stanzas("service").forEach(this::smallestCluster);
    judged.root().stanzas("service").forEach(this::bestPractices);
    judged.sections("network", "heartbeat").forEach(this::heartbeat);
    judged.sections("network", "fabric").forEach(this::receivers);
    ports();
  }

  private void identity(ConfigStanza service) {
    Optional<ConfigValue> id = service.entry("node-id");
    if (id.isPresent() && service.has("node-id-interface")) {
      told(CrossFieldRules.TWO_NODE_IDS, id.get().path());
    }
    if (id.isPresent() && judged.size() > 1) {
      told(CrossFieldRules.SHARED_NODE_ID, id.get().path(), id.get().text(), judged.size());
    }
  }

  private void smallestCluster(ConfigStanza service) {
    BigInteger least = service.number("min-cluster-size", 0);
    if (judged.size() > 0 && least.compareTo(BigInteger.valueOf(judged.size())) > 0) {
      told(
          CrossFieldRules.MIN_CLUSTER_SIZE,
          "service.min-cluster-size",
          least,
          judged.size(),
          judged.size());
    } else if (judged.size() > 1 && least.equals(BigInteger.valueOf(judged.size()))) {
      told(CrossFieldRules.NO_NODE_TO_SPARE, "service.min-cluster-size", least, judged.size() - 1);
    }
  }

  /** Of the checks that may be enforced, only this one can be told from the configuration. */
  private void bestPractices(ConfigStanza service) {
    boolean unopened = judged.sections("network", "admin").isEmpty();
    if (unopened && service.isTrue(ENFORCED)) {
      told(CrossFieldRules.ADMIN_ENFORCED, service.path() + "." + ENFORCED);
    }
  }

  private void heartbeat(ConfigStanza heartbeat) {
    BigInteger connect = orDefault(heartbeat, "connect-timeout-ms");
    BigInteger third =
        orDefault(heartbeat, "interval")
            .multiply(orDefault(heartbeat, "timeout"))
            .divide(BigInteger.valueOf(3));
    if (connect.compareTo(third) > 0) {
      told(
          CrossFieldRules.HEARTBEAT_TIMES,
          heartbeat.path() + ".connect-timeout-ms",
          third,
          connect,
          third);
    }
    heartbeat
        .entry("mode")
        .filter(mode -> mode.text().equals("multicast"))
        .ifPresent(mode -> told(CrossFieldRules.MULTICAST, mode.path()));
  }

  private void receivers(ConfigStanza fabric) {
    BigInteger threads = orDefault(fabric, "channel-rw-recv-threads");
    BigInteger pools = orDefault(fabric, "channel-rw-recv-pools");
    if (pools.signum() > 0 && threads.mod(pools).signum() != 0) {
      told(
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
      for (ConfigStanza stanza : judged.sections("network", listener)) {
        Optional<BigInteger> port = stanza.number("port");
        String other = port.map(one -> taken.putIfAbsent(one, listener)).orElse("");
        if (!other.isEmpty()) {
          told(CrossFieldRules.PORT_TAKEN, stanza.path() + ".port", port.orElseThrow(), other);
        }
      }
    }
  }

  private BigInteger orDefault(ConfigStanza stanza, String name) {
    return stanza
        .number(name)
        .or(
            () ->
                judged
                    .table()
                    .parameter(stanza.context(), name)
                    .flatMap(parameter -> parameter.fallback().literal())
                    .map(BigInteger::new))
        .orElse(BigInteger.ZERO);
  }

  private void told(RuleMessage rule, String path, Object... words) {
    judged.findings().add(rule.finding(path, words));
  }
}
