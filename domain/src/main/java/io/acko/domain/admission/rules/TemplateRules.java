package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifMissing;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rules.FieldCheck.ifNotInRange;
import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;

import io.acko.domain.spec.PodSettings.ManagementPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What stands in a template, or in the overrides that a cluster lays over one. */
final class TemplateRules {
  private static final String SCHEDULING = "spec.scheduling.";
  private static final Set<String> LEVELS = Set.of("none", "preferred", "required");
  private static final int MOST = 8;
  private static final int LONGEST_DESCRIPTION = 500;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
                  "template-anti-affinity-unknown",
                  SCHEDULING + "podAntiAffinityLevel",
                  "'{}' is no level of distance",
                  "write none, preferred or required",
                  ifNotOneOf(LEVELS)
                      .in(ValidationInput::templateContents, "scheduling.podAntiAffinityLevel"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "template-pod-management-unknown",
                  SCHEDULING + "podManagementPolicy",
                  "'{}' is no way to make pods",
                  "write Parallel or OrderedReady",
                  ifNotOneOf(ManagementPolicy.values(), ManagementPolicy::text)
                      .in(ValidationInput::templateContents, "scheduling.podManagementPolicy"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "template-size-out-of-range",
                  "spec.size",
                  "'{}' is no size of a cluster",
                  "write 1 to 8",
                  ifNotInRange(1, MOST).in(ValidationInput::templateContents, "size"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "template-racks-per-node-negative",
                  "spec.rackConfig.maxRacksPerNode",
                  "'{}' is no number of racks",
                  "write 0 or more",
                  ifNotAtLeast(0)
                      .in(ValidationInput::templateContents, "rackConfig.maxRacksPerNode"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "template-storage-size-malformed",
                  "spec.storage.resources.requests.storage",
                  "'{}' is no size of a volume",
                  "write a size above zero, such as 10Gi",
                  ifField(
                          size ->
                              size.isPresent() && size.text().filter(PvcRules::isSize).isEmpty())
                      .in(ValidationInput::templateContents, "storage.resources.requests.storage"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "template-heartbeat-mode",
                  "spec.aerospikeConfig.network.heartbeat.mode",
                  "'{}' does not reach other pods, and the operator writes mesh seeds",
                  "write mesh",
                  ifNotOneOf(Set.of("mesh"))
                      .in(
                          ValidationInput::templateContents,
                          "aerospikeConfig.network.heartbeat.mode"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "template-description-too-long",
                  "spec.description",
                  "has {} characters",
                  "write at most 500",
                  TemplateRules::descriptionTooLong)
              .ofBothKinds(),
          ValidationRule.telling(
                  "template-local-volume-without-class",
                  "spec.storage.storageClassName",
                  "is not set, and localPVRequired is true: the default class may not be local",
                  "write the name of a local storage class",
                  ifMissing().in(TemplateRules::localStorage, "storageClassName"))
              .ofBothKinds(),
          ValidationRule.telling(
                  "template-local-volume-unchecked",
                  "spec.storage.localPVRequired",
                  "is true, and the operator does not look up how the class '{}' binds volumes",
                  "see that its volumeBindingMode is WaitForFirstConsumer: kubectl get storageclass",
                  subject -> localStorage(subject).flatMap(TemplateRules::uncheckedClass))
              .ofBothKinds(),
          ValidationRule.telling(
                  "template-one-rack-per-node",
                  SCHEDULING + "podAntiAffinityLevel",
                  "is '{}', and with maxRacksPerNode 1 nothing else keeps racks off one host",
                  "write required",
                  ifMissingOr(level -> !level.equals("required"))
                      .in(TemplateRules::withOneRackPerNode, "scheduling.podAntiAffinityLevel"))
              .ofTemplates(),
          ValidationRule.telling(
                  "template-local-volume-advised",
                  "spec.storage.localPVRequired",
                  "is '{}', and with maxRacksPerNode 1 a rack that moves leaves its host's disks",
                  "write true with a local storage class",
                  ifMissingOr(required -> !required.equals("true"))
                      .in(TemplateRules::withOneRackPerNode, "storage.localPVRequired"))
              .ofTemplates());

  private TemplateRules() {}

  private static Stream<RuleMatch> descriptionTooLong(ValidationInput subject) {
    return subject
        .templateContents()
        .map(content -> content.at("description"))
        .flatMap(
            field ->
                field
                    .text()
                    .map(String::length)
                    .filter(length -> length > LONGEST_DESCRIPTION)
                    .map(field::missing)
                    .stream());
  }

  private static Stream<SpecField> localStorage(ValidationInput subject) {
    return subject
        .templateContents()
        .map(content -> content.at("storage"))
        .filter(storage -> storage.at("localPVRequired").isTrue());
  }

  /** The operator has no RBAC permission to read StorageClasses; ACKO hangs on that read (F093). */
  private static Stream<RuleMatch> uncheckedClass(SpecField storage) {
    return storage
        .at("storageClassName")
        .text()
        .map(storage.at("localPVRequired")::missing)
        .stream();
  }

  private static Stream<SpecField> withOneRackPerNode(ValidationInput subject) {
    return subject
        .templateContents()
        .filter(content -> content.at("rackConfig", "maxRacksPerNode").is("1"));
  }
}
