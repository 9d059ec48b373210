package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.spec.PodSettings.ManagementPolicy;
import java.util.List;
import java.util.Set;

/** What {@code podSpec} asks of the pods. */
final class PodSpecRules {
  private static final String POD = "spec.podSpec.";
  private static final String HOST_DNS = "ClusterFirstWithHostNet";
  private static final Set<String> DNS_POLICIES = Set.of(HOST_DNS, "ClusterFirst", "Default");

  /** The server is told to stop 15 seconds after the pod is, and then has to flush. */
  private static final int SHORTEST_GRACE = 30;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.telling(
              "host-network-shared",
              POD + "multiPodPerHost",
              "is {} with hostNetwork, and two pods on one host want the same ports",
              "write false",
              ifTrue().when(spec -> spec.pod().hostNetwork())),
          ValidationRule.telling(
              "host-network-dns",
              POD + "dnsPolicy",
              "is {} with hostNetwork, so pods do not find each other by name",
              "write ClusterFirstWithHostNet",
              ifNotOneOf(Set.of(HOST_DNS)).when(spec -> spec.pod().hostNetwork())),
          ValidationRule.refusing(
              "dns-policy-unknown",
              POD + "dnsPolicy",
              "'{}' is no DNS policy that these pods can have",
              "write ClusterFirst, ClusterFirstWithHostNet or Default",
              ifNotOneOf(DNS_POLICIES)),
          ValidationRule.refusing(
              "pod-management-unknown",
              POD + "podManagementPolicy",
              "'{}' is no way to make pods",
              "write Parallel or OrderedReady",
              ifNotOneOf(ManagementPolicy.values(), ManagementPolicy::text)),
          ValidationRule.refusing(
              "grace-period-malformed",
              POD + "terminationGracePeriodSeconds",
              "'{}' is no number of seconds",
              "write 60 or more, or remove it",
              ifNotAtLeast(0)),
          ValidationRule.telling(
              "grace-period-short",
              POD + "terminationGracePeriodSeconds",
              "is {}: the server is told to stop after 15 seconds and killed before it has flushed",
              "write 60 or more",
              ifField(seconds -> seconds.isInRange(0, SHORTEST_GRACE - 1))),
          ValidationRule.refusing(
              "object-name-malformed",
              "spec.**",
              "'{}' cannot be the name of an object",
              "write lower case letters, digits, '-' and '.'",
              ifText(KubernetesNameFormat.OBJECT_NAME::isBrokenBy)
                  .at(
                      "podSpec.serviceAccountName",
                      "podSpec.priorityClassName",
                      "podSpec.imagePullSecrets[*].name",
                      "aerospikeAccessControl.users[*].secretName",
                      "templateRef.name")));

  private PodSpecRules() {}
}
