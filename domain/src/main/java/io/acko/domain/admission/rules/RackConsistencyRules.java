package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.json.JsonValue;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the settings that must be equal in all racks.
 *
 * <p>Racks that cannot find each other form two clusters behind one Service. Clients write to both
 * clusters, and the writes to one cluster are eventually lost.
 */
final class RackConsistencyRules {
  private static final String CONFIG = "spec.aerospikeConfig.";
  private static final String FACTOR = "replication-factor";

  /** The server's default replication factor (8.1.2). */
  private static final long DEFAULT_FACTOR = 2;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "rack-cluster-name-mismatch",
              CONFIG + "service.cluster-name",
              "'{}' differs from '{}' in rack {}, so the racks would form separate clusters",
              "use the same cluster-name in all racks",
              input -> mismatches(input, List.of("service"), "cluster-name")),
          ValidationRule.error(
              "rack-heartbeat-port-mismatch",
              CONFIG + "network.heartbeat.port",
              "{} differs from {} in rack {}, so the racks would form separate clusters",
              "use the same heartbeat port in all racks",
              input -> mismatches(input, List.of("network", "heartbeat"), "port")),
          ValidationRule.error(
              "rack-replication-factor-mismatch",
              CONFIG + "namespaces[*].replication-factor",
              "{} differs from {} in rack {}, which would stall migrations",
              "use the same replication-factor in all racks",
              RackConsistencyRules::factors),
          ValidationRule.errorUnlessRunning(
              "rack-namespace-mismatch",
              CONFIG + "namespaces",
              "'{}' differs from '{}' in rack {}, and the operator restarts or removes no "
                  + "pod while the namespaces differ",
              "configure the same namespaces in all racks",
              RackConsistencyRules::namespaces));

  private RackConsistencyRules() {}

  private static Stream<RuleMatch> mismatches(
      ValidationInput input, List<String> sections, String name) {
    List<RackStorageLayout> racks = RackStorageLayout.of(input).toList();
    return racks.stream()
        .skip(1)
        .flatMap(rack -> difference(racks.getFirst(), rack, sections, name).stream())
        .distinct();
  }

  /**
   * Reports a setting that differs between two racks. Invalid values are skipped, because another
   * rule reports them.
   */
  private static Optional<RuleMatch> difference(
      RackStorageLayout first, RackStorageLayout rack, List<String> sections, String name) {
    Optional<ConfigValue> one = first.entry(sections, name).filter(first::isValid);
    return rack.entry(sections, name)
        .filter(rack::isValid)
        .filter(other -> one.filter(own -> !own.canonical().equals(other.canonical())).isPresent())
        .map(other -> rack.match(other, one.map(ConfigValue::text).orElse(""), id(first)));
  }

  private static Stream<RuleMatch> factors(ValidationInput input) {
    List<RackStorageLayout> racks = RackStorageLayout.of(input).toList();
    return racks.stream()
        .skip(1)
        .flatMap(
            rack ->
                rack.root().stanzas("namespace").stream()
                    .flatMap(namespace -> difference(racks.getFirst(), rack, namespace).stream()))
        .distinct();
  }

  private static Optional<RuleMatch> difference(
      RackStorageLayout first, RackStorageLayout rack, ParsedConfigSection namespace) {
    BigInteger factor = namespace.number(FACTOR, DEFAULT_FACTOR);
    return first.root().stanzas("namespace").stream()
        .filter(other -> other.labelText().equals(namespace.labelText()))
        .map(other -> other.number(FACTOR, DEFAULT_FACTOR))
        .filter(other -> !other.equals(factor))
        .findFirst()
        .map(
            other ->
                RuleMatch.of(
                    rack.path(namespace.path() + "." + FACTOR),
                    JsonValue.of(factor.longValue()),
                    other,
                    id(first)));
  }

  private static Stream<RuleMatch> namespaces(ValidationInput input) {
    List<RackStorageLayout> racks = RackStorageLayout.of(input).toList();
    return racks.stream()
        .skip(1)
        .filter(rack -> !names(rack).equals(names(racks.getFirst())))
        .map(
            rack ->
                RuleMatch.of(
                    rack.path("namespaces"),
                    JsonValue.of(String.join(", ", names(rack))),
                    String.join(", ", names(racks.getFirst())),
                    id(racks.getFirst())));
  }

  private static SortedSet<String> names(RackStorageLayout rack) {
    return rack.root().stanzas("namespace").stream()
        .map(ParsedConfigSection::labelText)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static int id(RackStorageLayout layout) {
    return layout.input().cluster().racks().get(layout.rack()).id();
  }
}
