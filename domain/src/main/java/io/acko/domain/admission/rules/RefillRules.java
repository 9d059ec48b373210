package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.NamespaceStorage;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a pod which returns empty can be filled from other replicas. */
final class RefillRules {
  private static final String FIELD = "spec.lifecycle.onPlannedRestart";
  private static final String OR_KEEP = ", or restart without a refill";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "planned-restart-unknown",
              FIELD,
              "'{}' is not a valid value",
              "use Keep or Refill",
              ifNotOneOf(List.of("Keep", "Refill"))),
          ValidationRule.error(
              "refill-single-replica",
              FIELD,
              "a refill would lose the records of namespace {}, which has replication factor 1",
              "set its replication-factor to at least 2" + OR_KEEP,
              input ->
                  refilled(input)
                      .filter(
                          name ->
                              ReplicationFactors.of(input.cluster())
                                      .byNamespace()
                                      .getOrDefault(name, 2)
                                  < 2)
                      .map(name -> match(input, name))),
          ValidationRule.error(
              "refill-too-few-pods",
              FIELD,
              "a refill needs the other pods to form a cluster, but spec.size is {}",
              "set spec.size to at least {}" + OR_KEEP,
              RefillRules::tooFewPods));

  private RefillRules() {}

  private static Stream<RuleMatch> tooFewPods(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    int others =
        spec.racks().stream()
            .mapToInt(rack -> ServerConfig.of(spec, rack).minClusterSize())
            .reduce(1, Math::max);
    return input.size().stream()
        .filter(size -> size <= others && refilled(input).findAny().isPresent())
        .map(size -> match(input, size, others + 1L));
  }

  private static Stream<String> refilled(ValidationInput input) {
    return input.cluster().racks().stream()
        .flatMap(rack -> NamespaceStorage.refilled(input.cluster(), rack, input.names()).stream())
        .distinct();
  }

  private static RuleMatch match(ValidationInput input, Object... words) {
    List<String> arguments = Stream.of(words).map(String::valueOf).toList();
    return input.cluster().lifecycle().refillsOnRestart()
        ? new RuleMatch(FIELD, "Refill", arguments)
        : new RuleMatch("spec.operations[0].refill", "true", arguments);
  }
}
