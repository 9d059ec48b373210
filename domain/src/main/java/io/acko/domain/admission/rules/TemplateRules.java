package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifMissing;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;

import io.acko.domain.spec.PodSettings.ManagementPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the spec of a template and the template overrides of a cluster. */
final class TemplateRules {
  private static final String SCHEDULING = "spec.scheduling.";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
                  "template-pod-management-unknown",
                  SCHEDULING + "podManagementPolicy",
                  "'{}' is not a valid pod management policy",
                  "use Parallel or OrderedReady",
                  ifNotOneOf(ManagementPolicy.values())
                      .in(ValidationInput::templateContents, "scheduling.podManagementPolicy"))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "template-storage-size-malformed",
                  "spec.storage.resources.requests.storage",
                  "'{}' is not a valid volume size",
                  "use a positive quantity, such as 10Gi",
                  ifField(
                          size ->
                              size.isPresent() && size.text().filter(PvcRules::isSize).isEmpty())
                      .in(ValidationInput::templateContents, "storage.resources.requests.storage"))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "template-heartbeat-mode",
                  "spec.aerospikeConfig.network.heartbeat.mode",
                  "'{}' is not supported, because pods discover each other through mesh seeds",
                  "use mesh",
                  ifNotOneOf(Set.of("mesh"))
                      .in(
                          ValidationInput::templateContents,
                          "aerospikeConfig.network.heartbeat.mode"))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "template-local-volume-without-class",
                  "spec.storage.storageClassName",
                  "is not set although localPVRequired is true, and the default storage class "
                      + "may not be local",
                  "set the name of a local storage class",
                  ifMissing().in(TemplateRules::localStorage, "storageClassName"))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "template-local-volume-unchecked",
                  "spec.storage.localPVRequired",
                  "is true, but the operator does not check the binding mode of storage class '{}'",
                  "verify with 'kubectl get storageclass' that its volumeBindingMode is "
                      + "WaitForFirstConsumer",
                  input -> localStorage(input).flatMap(TemplateRules::uncheckedClass))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "template-one-rack-per-node",
                  SCHEDULING + "podAntiAffinityLevel",
                  "is '{}', so racks can share a Kubernetes node although maxRacksPerNode is 1",
                  "use required",
                  ifMissingOr(level -> !level.equals("required"))
                      .in(TemplateRules::withOneRackPerNode, "scheduling.podAntiAffinityLevel"))
              .forTemplates(),
          ValidationRule.warning(
                  "template-local-volume-advised",
                  "spec.storage.localPVRequired",
                  "is '{}', but maxRacksPerNode: 1 is intended for racks on local disks",
                  "set it to true and use a local storage class",
                  ifMissingOr(required -> !required.equals("true"))
                      .in(TemplateRules::withOneRackPerNode, "storage.localPVRequired"))
              .forTemplates());

  private TemplateRules() {}

  private static Stream<SpecField> localStorage(ValidationInput input) {
    return input
        .templateContents()
        .map(content -> content.at("storage"))
        .filter(storage -> storage.at("localPVRequired").isTrue());
  }

  /**
   * Reports that the binding mode of the storage class is not checked. This operator has no RBAC
   * permission to read StorageClasses. The Go operator tries to read them, and hangs (F093 in
   * faults-of-other-operators.md).
   */
  private static Stream<RuleMatch> uncheckedClass(SpecField storage) {
    return storage
        .at("storageClassName")
        .text()
        .map(storage.at("localPVRequired")::missing)
        .stream();
  }

  private static Stream<SpecField> withOneRackPerNode(ValidationInput input) {
    return input
        .templateContents()
        .filter(content -> content.at("rackConfig", "maxRacksPerNode").is("1"));
  }
}
