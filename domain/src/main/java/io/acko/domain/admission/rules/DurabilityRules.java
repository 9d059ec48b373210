package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.config.NamespaceDefaults;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.spec.PodSettings;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.ReplicatedStorage;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the settings that affect the durability of acknowledged writes, for example when a pod is
 * lost.
 */
final class DurabilityRules {
  private static final String NAMESPACES = "spec.aerospikeConfig.namespaces";
  private static final String MIN_CLUSTER_SIZE = "spec.aerospikeConfig.service.min-cluster-size";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.warning(
              "conflict-resolution-by-generation",
              NAMESPACES,
              "namespace {} " + ConflictResolution.RISK,
              ConflictResolution.REMEDY,
              DurabilityRules::byGeneration),
          ValidationRule.warning(
              "ordered-ready-without-minimum",
              "spec.podSpec.podManagementPolicy",
              "with OrderedReady, the first pod serves alone after all pods have stopped, and an update then destroys a record that is stored on the others",
              "use Parallel for a new cluster, or accept the risk by setting "
                  + MIN_CLUSTER_SIZE
                  + " to 1",
              DurabilityRules::orderedWithoutMinimum),
          ValidationRule.warning(
              "nsup-period-missing",
              NAMESPACES,
              "namespace {} has no nsup-period, so the server refuses every write with a TTL",
              "set nsup-period: 120 in the namespace, as new clusters have, or 0 if no record may expire",
              DurabilityRules::refusingTtl),
          ValidationRule.warning(
              "cache-namespace-unknown",
              "spec.lifecycle.cacheNamespaces[*]",
              "'{}' is not a namespace of this cluster",
              "use a name from " + NAMESPACES,
              DurabilityRules::unknownCaches),
          ValidationRule.error(
              "replace-lost-pods-malformed",
              "spec.lifecycle.replaceLostPodsAfter",
              "'{}' is not a positive duration",
              "use a value such as 5m or 1h30m, or remove the field",
              FieldCheck.ifNotDuration()),
          ValidationRule.error(
              "max-migration-hold-malformed",
              "spec.lifecycle.maxMigrationHold",
              "'{}' is not a duration of whole seconds",
              "use a value such as 30m, or 0s to forbid holds",
              FieldCheck.ifText(text -> MigrationSettings.parseHold(text).isEmpty())),
          ValidationRule.error(
              "migration-speed-unknown",
              "spec.lifecycle.migrationSpeed",
              "'{}' is not a migration speed",
              "use Auto, Fast or Unchanged",
              FieldCheck.ifNotOneOf(MigrationSettings.Speed.values())));

  private DurabilityRules() {}

  private static Stream<RuleMatch> byGeneration(ValidationInput input) {
    return naming(ConflictResolution.byGeneration(input.cluster(), input.names().defaults()));
  }

  private static Stream<RuleMatch> orderedWithoutMinimum(ValidationInput input) {
    return isOrdered(input)
            && ReplicatedStorage.missingMinimum(input.cluster(), input.names()).isPresent()
        ? Stream.of(RuleMatch.missing("spec.podSpec.podManagementPolicy"))
        : Stream.empty();
  }

  private static boolean isOrdered(ValidationInput input) {
    return input.cluster().pod().podManagementPolicy()
        == PodSettings.ManagementPolicy.ORDERED_READY;
  }

  private static Stream<RuleMatch> refusingTtl(ValidationInput input) {
    return naming(NamespaceDefaults.refusingTtl(input.cluster(), input.names().defaults()));
  }

  /** Returns one match that lists these Aerospike namespaces, or no match for an empty list. */
  private static Stream<RuleMatch> naming(List<String> names) {
    return names.isEmpty()
        ? Stream.empty()
        : Stream.of(RuleMatch.missing(NAMESPACES, String.join(", ", names)));
  }

  private static Stream<RuleMatch> unknownCaches(ValidationInput input) {
    Set<String> names = ReplicationFactors.of(input.cluster()).namespaces();
    return input
        .spec()
        .select("lifecycle.cacheNamespaces[*]")
        .filter(field -> input.isComplete() && field.text().filter(names::contains).isEmpty())
        .map(SpecField::invalid);
  }
}
