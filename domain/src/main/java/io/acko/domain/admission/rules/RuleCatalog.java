package io.acko.domain.admission.rules;

import io.acko.domain.failure.Finding;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Every rule there is, in the order in which findings are told. */
public final class RuleCatalog {
  /** The list; what is not in it judges nothing. */
  public static final List<ValidationRule> ALL =
      Stream.of(
              ClusterSizeRules.ALL,
              ImageRules.ALL,
              NameRules.ALL,
              RackRules.ALL,
              RackBatchRules.ALL,
              RackConsistencyRules.ALL,
              AerospikeConfigRules.ALL,
              StorageRules.ALL,
              PvcRules.ALL,
              VolumeMountRules.ALL,
              DataPathRules.ALL,
              CapacityRules.ALL,
              ResourceRules.ALL,
              PodSpecRules.ALL,
              ContainerRules.ALL,
              LabelRules.ALL,
              NetworkRules.ALL,
              AccessControlRules.ALL,
              MonitoringRules.ALL,
              OperationRules.ALL,
              HibernationRules.ALL,
              CircuitBreakerRules.ALL,
              TemplateReferenceRules.ALL,
              TemplateRules.ALL,
              IgnoredFieldRules.ALL,
              UpdateRules.ALL,
              DataSafetyUpdateRules.ALL)
          .flatMap(List::stream)
          .toList();

  /**
   * Those that hold against the spec that a cluster last reached, too, and not only against the
   * edit before: what they keep is in running servers, in claims and in StatefulSets.
   */
  private static final Set<String> LASTING =
      Set.of(
          "claim-changed",
          "server-cluster-name-changed",
          "heartbeat-port-changed",
          "pod-management-changed");

  private RuleCatalog() {}

  /** What is to be said of a subject because of what its cluster has reached before. */
  public static List<Finding> sinceReached(ValidationInput subject) {
    return ALL.stream()
        .filter(rule -> LASTING.contains(rule.id()))
        .flatMap(rule -> rule.findings(subject).stream())
        .toList();
  }

  /** What all rules say of a subject. */
  public static List<Finding> findings(ValidationInput subject) {
    return ALL.stream().flatMap(rule -> rule.findings(subject).stream()).toList();
  }
}
