package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.disruption.DataLossOverride;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.PodSettings.ManagementPolicy;
import io.acko.domain.state.topology.NonPersistentNamespaces;
import java.util.List;
import java.util.stream.Stream;

/** Whether a cluster can be put to sleep, and wakes with what it had. */
final class HibernationRules {
  private static final String HIBERNATED = "spec.lifecycle.hibernated";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "hibernation-forgets",
              HIBERNATED,
              "would lose all records of {}, which no claim keeps",
              "leave it out, or first name them in the annotation " + DataLossOverride.ANNOTATION,
              UpdateRules.of(HibernationRules::forgotten)),
          ValidationRule.refusing(
              "hibernation-in-order",
              HIBERNATED,
              "cannot be undone with podManagementPolicy OrderedReady: no server may take clients"
                  + " before all are back, and no pod would be made before the one before it does",
              "leave it out",
              ifTrue().when(HibernationRules::startsPodsInOrder)));

  private HibernationRules() {}

  /** Applies only to the change into hibernation: no other change can lose records this way. */
  private static Stream<RuleMatch> forgotten(ValidationInput before, ValidationInput after) {
    if (before.cluster().lifecycle().isHibernated()
        || !after.cluster().lifecycle().isHibernated()) {
      return Stream.empty();
    }
    DataLossOverride consent =
        DataLossOverride.in(after.object().map("metadata").map("annotations").texts());
    List<String> lost =
        NonPersistentNamespaces.namespaces(before.cluster(), before.names()).stream()
            .filter(name -> !consent.covers(name))
            .toList();
    return lost.isEmpty()
        ? Stream.empty()
        : Stream.of(RuleMatch.missing(HIBERNATED, String.join(", ", lost)));
  }

  private static boolean startsPodsInOrder(ClusterSpec spec) {
    return spec.pod().podManagementPolicy() == ManagementPolicy.ORDERED_READY
        && spec.rackSizes().stream().anyMatch(size -> size > 1);
  }
}
