package io.acko.domain.admission.rules;

import io.acko.domain.failure.ValidationFinding;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The list of all validation rules. */
public final class RuleCatalog {
  /** All rules, in the order in which their findings are reported. */
  public static final List<ValidationRule> ALL =
      Stream.of(
              ClusterSizeRules.ALL,
              ImageRules.ALL,
              NameRules.ALL,
              RackRules.ALL,
              PlacementRules.ALL,
              RackBatchRules.ALL,
              RackConsistencyRules.ALL,
              AerospikeConfigRules.ALL,
              AddressRules.ALL,
              ServerProcessRules.ALL,
              StorageRules.ALL,
              PvcRules.ALL,
              VolumeMountRules.ALL,
              DataPathRules.ALL,
              ServerPathRules.ALL,
              CapacityRules.ALL,
              MemoryTrackingRules.ALL,
              ResourceRules.ALL,
              PodSpecRules.ALL,
              ContainerRules.ALL,
              LabelRules.ALL,
              NetworkRules.ALL,
              ExposureRules.ALL,
              MonitoringRules.ALL,
              OperationRules.ALL,
              HibernationRules.ALL,
              RefillRules.ALL,
              DurabilityRules.ALL,
              CircuitBreakerRules.ALL,
              TemplateReferenceRules.ALL,
              TemplateRules.ALL,
              IgnoredFieldRules.ALL,
              UpdateRules.ALL,
              DowngradeRules.ALL,
              StorageChangeRules.ALL,
              DataSafetyUpdateRules.ALL,
              BackupRules.ALL)
          .flatMap(List::stream)
          .toList();

  /**
   * The IDs of the update rules that also run in a reconcile. An update rule compares a new spec
   * with an old spec. In admission, the old spec is the stored one. A reconcile takes the old spec
   * from the status, normally the last applied spec. These rules protect state in running servers,
   * PVCs and StatefulSets.
   */
  private static final Set<String> CHECKED_AGAINST_APPLIED_SPEC =
      Set.of(
          "claim-changed",
          "storage-of-other-namespace",
          "storage-filesize-reduced",
          "storage-partly-removed",
          "metadata-lost",
          "operation-refill-single-replica",
          "operation-refill-too-few-pods",
          "downgrade-not-allowed",
          "server-cluster-name-changed",
          "heartbeat-port-changed",
          "pod-management-changed");

  private RuleCatalog() {}

  /**
   * Runs only the rules in {@link #CHECKED_AGAINST_APPLIED_SPEC}. The caller provides the old spec
   * in {@link ValidationInput#before}.
   */
  public static List<ValidationFinding> sinceLastApplied(ValidationInput input) {
    return ALL.stream()
        .filter(rule -> CHECKED_AGAINST_APPLIED_SPEC.contains(rule.id()))
        .flatMap(rule -> rule.findings(input).stream())
        .toList();
  }

  /** Returns the findings of all rules. */
  public static List<ValidationFinding> findings(ValidationInput input) {
    return ALL.stream().flatMap(rule -> rule.findings(input).stream()).toList();
  }
}
