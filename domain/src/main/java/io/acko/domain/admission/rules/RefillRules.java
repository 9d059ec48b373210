package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.LastResort;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.state.storage.NamespaceStorage;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Validates a spec that requests refills. A refill is a restart in which the pod returns with empty
 * storage and gets its records from the other replicas. These rules check that such replicas exist.
 */
final class RefillRules {
  private static final String FIELD = "spec.lifecycle.onPlannedRestart";
  private static final String OR_KEEP =
      ", or restart without a refill" + LastResort.ALTHOUGH_DELETES_RETURN;

  static final List<ValidationRule> ALL =
      Stream.of(
              Stream.of(
                  ValidationRule.error(
                      "planned-restart-unknown",
                      FIELD,
                      "'{}' is not a valid value",
                      "use Keep or Refill",
                      ifNotOneOf(List.of("Keep", "Refill")))),
              requirements("refill", FIELD, "Refill", _ -> true),
              requirements(
                  "operation-refill",
                  "spec.operations[*].refill",
                  "true",
                  RefillRules::changesOperation))
          .flatMap(rules -> rules)
          .toList();

  private RefillRules() {}

  /**
   * Returns the three rules for one of the fields that can request a refill.
   *
   * @param id the prefix of the rule IDs
   * @param path the path of the field
   * @param value the value with which the field requests a refill
   * @param applies a further condition; the rules report nothing unless it is true
   */
  private static Stream<ValidationRule> requirements(
      String id, String path, String value, Predicate<ValidationInput> applies) {
    Function<ValidationInput, Stream<SpecField>> requests =
        input ->
            input
                .spec()
                .select(path.substring("spec.".length()))
                .filter(field -> field.text().equals(Optional.of(value)) && applies.test(input));
    return Stream.of(
        ValidationRule.error(
            id + "-single-replica",
            path,
            "'{}' would lose the records of namespace {}, which has replication factor 1",
            "set its replication-factor to at least 2" + OR_KEEP,
            input ->
                requests
                    .apply(input)
                    .flatMap(field -> unreplicated(input).map(name -> field.invalid(name)))),
        ValidationRule.error(
            id + "-too-few-pods",
            path,
            "'{}' needs the other pods to form a cluster, but spec.size is {}",
            "set spec.size to at least {}" + OR_KEEP,
            input -> requests.apply(input).flatMap(field -> tooFewPods(input, field))),
        ValidationRule.warning(
            id + "-without-spare-node",
            path,
            "'{}' keeps the storage of pods whose server runs, so deleted records can return, because namespace {} has no more pods than replicas",
            "raise spec.size above its replication-factor, or allow data loss with the command that acko plan prints for the live cluster",
            input ->
                requests
                    .apply(input)
                    .flatMap(field -> withoutSpareNode(input).map(name -> field.invalid(name)))));
  }

  /**
   * Returns the Aerospike namespaces that have too few pods for a refill, which needs more pods
   * than replicas. Namespaces that the user has listed as caches are left out. A cluster with one
   * pod is reported by {@link #tooFewPods} instead.
   */
  private static Stream<String> withoutSpareNode(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    if (spec.size() <= 1) {
      return Stream.empty();
    }
    return DeletedRecords.withoutSpareNode(spec, input.names());
  }

  /**
   * Returns whether the update changes the on-demand operation. An operation stays in the spec
   * after it has ended, so it is validated only when it changes. While the operation runs, the
   * operator counts the replicas again before each restart.
   */
  private static boolean changesOperation(ValidationInput input) {
    Optional<ValidationInput> before = input.before();
    return before.isPresent()
        && !before.get().cluster().operation().equals(input.cluster().operation());
  }

  private static Stream<String> unreplicated(ValidationInput input) {
    return refilled(input)
        .filter(
            name -> ReplicationFactors.of(input.cluster()).byNamespace().getOrDefault(name, 2) < 2);
  }

  /**
   * Reports a cluster that is too small to run without the pod that is being refilled. At least one
   * pod must remain, or {@code min-cluster-size} pods if that is more.
   */
  private static Stream<RuleMatch> tooFewPods(ValidationInput input, SpecField field) {
    ClusterSpec spec = input.cluster();
    int others = Math.max(1, ServerConfig.minClusterSize(spec).orElse(1));
    Optional<Integer> size = input.size();
    if (size.isEmpty() || size.get() > others || refilled(input).findAny().isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(field.invalid(size.get(), others + 1L));
  }

  private static Stream<String> refilled(ValidationInput input) {
    return input.cluster().racks().stream()
        .flatMap(rack -> NamespaceStorage.refilled(input.cluster(), rack, input.names()).stream())
        .distinct();
  }
}
