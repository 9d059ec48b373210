package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.json.Quantity;
import io.acko.domain.spec.PodSettings.ManagementPolicy;
import java.util.List;
import java.util.Set;

/** Validates {@code spec.podSpec}. */
final class PodSpecRules {
  private static final String POD = "spec.podSpec.";
  private static final String HOST_DNS = "ClusterFirstWithHostNet";
  private static final Set<String> DNS_POLICIES = Set.of(HOST_DNS, "ClusterFirst", "Default");

  /**
   * The shortest termination grace period that causes no warning. The server needs time to flush
   * its data between SIGTERM and SIGKILL.
   */
  private static final int MIN_GRACE_SECONDS = 30;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.warning(
              "host-network-shared",
              POD + "multiPodPerHost",
              "is {} with hostNetwork, so two pods on one Kubernetes node would need the "
                  + "same ports",
              "set it to false",
              ifTrue().when(spec -> spec.pod().hostNetwork())),
          ValidationRule.warning(
              "host-network-dns",
              POD + "dnsPolicy",
              "is {} with hostNetwork, so the pods cannot resolve each other's DNS names",
              "use ClusterFirstWithHostNet",
              ifNotOneOf(Set.of(HOST_DNS)).when(spec -> spec.pod().hostNetwork())),
          ValidationRule.error(
              "dns-policy-unknown",
              POD + "dnsPolicy",
              "'{}' is not a supported DNS policy",
              "use ClusterFirst, ClusterFirstWithHostNet or Default",
              ifNotOneOf(DNS_POLICIES)),
          ValidationRule.error(
              "pod-management-unknown",
              POD + "podManagementPolicy",
              "'{}' is not a valid pod management policy",
              "use Parallel or OrderedReady",
              ifNotOneOf(ManagementPolicy.values())),
          ValidationRule.error(
              "grace-period-malformed",
              POD + "terminationGracePeriodSeconds",
              "'{}' is not a valid number of seconds",
              "use 60 or more, or remove the field",
              ifNotAtLeast(0)),
          ValidationRule.warning(
              "grace-period-short",
              POD + "terminationGracePeriodSeconds",
              "{} is too short: the server may be killed before it has flushed its data",
              "use 60 or more",
              ifField(seconds -> seconds.isInRange(0, MIN_GRACE_SECONDS - 1))),
          // The API server's error for such a value names no field.
          ValidationRule.error(
              "pod-quantity-malformed",
              "spec.**",
              "'{}' is not a valid quantity",
              "use a value such as 1Mi",
              ifField(field -> field.isPresent() && field.text().flatMap(Quantity::parse).isEmpty())
                  .at(
                      "podSpec.sidecars[*].env[*].valueFrom.resourceFieldRef.divisor",
                      "podSpec.initContainers[*].env[*].valueFrom.resourceFieldRef.divisor",
                      "storage.volumes[*].source.emptyDir.sizeLimit",
                      "rackConfig.racks[*].storage.volumes[*].source.emptyDir.sizeLimit")),
          ValidationRule.error(
              "object-name-malformed",
              "spec.**",
              "'{}' is not a valid Kubernetes object name",
              "use lowercase letters, digits, '-' and '.'",
              ifText(KubernetesNameFormat.OBJECT_NAME::rejects)
                  .at(
                      "podSpec.serviceAccountName",
                      "podSpec.priorityClassName",
                      "podSpec.imagePullSecrets[*].name",
                      "templateRef.name")));

  private PodSpecRules() {}
}
