package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.PodSettings.ManagementPolicy;
import io.acko.domain.state.storage.MetadataStorage;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a cluster can hibernate and resume without losing data.
 *
 * <p>Hibernation stops all pods and keeps only the PVCs.
 */
final class HibernationRules {
  private static final String HIBERNATED = "spec.lifecycle.hibernated";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "hibernation-loses-data",
              HIBERNATED,
              "hibernation would lose all records of these namespaces: {}",
              "do not hibernate or, {}, then repeat this update",
              UpdateRules.of(HibernationRules::lostNamespaces)),
          ValidationRule.error(
              "hibernation-loses-metadata",
              HIBERNATED,
              "hibernation would lose index definitions and UDFs, because no PVC stores {}",
              "move the pods to a new rack that also has a PVC with volumeMode: Filesystem, or"
                  + " accept the loss with spec.validationPolicy.skipWorkDirValidate: true",
              HibernationRules::lostMetadata),
          ValidationRule.error(
              "hibernation-ordered-ready",
              HIBERNATED,
              "the cluster could not resume with podManagementPolicy: OrderedReady, because"
                  + " the first pod becomes ready only after all pods have started",
              "do not hibernate this cluster",
              ifTrue().when(HibernationRules::startsPodsInOrder)));

  private HibernationRules() {}

  /**
   * Reports the Aerospike namespaces whose records hibernation would lose, unless the user has
   * accepted the loss. Only the update that turns hibernation on is checked. The check uses the new
   * spec, because other edits in that update are rolled out before the pods stop.
   */
  private static Stream<RuleMatch> lostNamespaces(ValidationInput before, ValidationInput after) {
    if (before.cluster().lifecycle().isHibernated()
        || !after.cluster().lifecycle().isHibernated()) {
      return Stream.empty();
    }
    DataLossOverride override = override(before, after);
    Map<String, String> lost =
        new TreeMap<>(NonPersistentNamespaces.causes(after.cluster(), after.names()));
    lost.keySet().removeIf(name -> override.covers(name, Loss.RECORDS));
    String causes =
        lost.entrySet().stream()
            .map(one -> one.getKey() + " " + one.getValue())
            .collect(Collectors.joining(", "));
    String remedy =
        generation(before).isPresent()
            ? override.hint(lost.keySet(), Loss.RECORDS)
            : "to accept the data loss, list them in the annotation "
                + DataLossOverride.ANNOTATION
                + " with the change ID that the cluster reports";
    return lost.isEmpty()
        ? Stream.empty()
        : Stream.of(RuleMatch.missing(HIBERNATED, causes, remedy));
  }

  /**
   * Returns the user's consent to lose data, as the operator will read it after the update. The
   * annotation {@code acko.io/allow-data-loss} lists Aerospike namespaces and a change ID, which
   * limits the consent to one change. The ID is computed from the new spec and the next generation.
   *
   * <p>A resource that is validated from a file has no generation, so its change ID cannot be
   * computed. In this case, only the namespaces in the annotation are checked.
   */
  private static DataLossOverride override(ValidationInput before, ValidationInput after) {
    String value = DataLossOverride.valueIn(after.object());
    String id =
        DataLossOverride.changeId(generation(before).orElse(0) + 1L, after.cluster().document());
    return new DataLossOverride(
        after.names().cluster(),
        generation(before).isPresent()
            ? value
            : DataLossOverride.value(DataLossOverride.entriesIn(value), id),
        id,
        after.cluster().lifecycle().cacheNamespaces());
  }

  private static Optional<Integer> generation(ValidationInput input) {
    return input.object().at("metadata", "generation").flatMap(JsonValue::asInteger);
  }

  /**
   * Reports that hibernation would lose the system metadata, such as index definitions. A cluster
   * without persistent records is not reported. Such a cluster resumes without any records, so the
   * user has to accept a data loss anyway.
   */
  private static Stream<RuleMatch> lostMetadata(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    if (!spec.lifecycle().isHibernated() || spec.skipWorkDirValidate()) {
      return Stream.empty();
    }
    return spec.racks().stream()
        .filter(
            rack ->
                NamespaceStorage.of(spec, rack, input.names()).stream()
                    .anyMatch(namespace -> namespace.lossOnRestart().isEmpty()))
        .map(rack -> MetadataStorage.of(spec, rack, input.names()).location())
        .filter(location -> !location.isOnPvc())
        .map(location -> RuleMatch.missing(HIBERNATED, location.text()))
        .distinct();
  }

  private static boolean startsPodsInOrder(ClusterSpec spec) {
    return spec.pod().podManagementPolicy() == ManagementPolicy.ORDERED_READY
        && spec.rackSizes().stream().anyMatch(size -> size > 1);
  }
}
