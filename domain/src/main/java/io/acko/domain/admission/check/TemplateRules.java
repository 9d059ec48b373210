package io.acko.domain.admission.check;

import static io.acko.domain.admission.rule.FieldCheck.ifField;
import static io.acko.domain.admission.rule.FieldCheck.ifMissing;
import static io.acko.domain.admission.rule.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rule.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rule.FieldCheck.ifNotInRange;
import static io.acko.domain.admission.rule.FieldCheck.ifNotOneOf;

import io.acko.domain.admission.rule.Part;
import io.acko.domain.admission.rule.Rule;
import io.acko.domain.admission.rule.Spot;
import io.acko.domain.admission.rule.Subject;
import io.acko.domain.cluster.PodSettings.ManagementPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What stands in a template, or in the overrides that a cluster lays over one. */
final class TemplateRules {
  private static final String SCHEDULING = "spec.scheduling.";
  private static final Set<String> LEVELS = Set.of("none", "preferred", "required");
  private static final int MOST = 8;
  private static final int LONGEST_DESCRIPTION = 500;

  static final List<Rule> ALL =
      List.of(
          Rule.refusing(
                  "template-anti-affinity-unknown",
                  SCHEDULING + "podAntiAffinityLevel",
                  "'{}' is no level of distance",
                  "write none, preferred or required",
                  ifNotOneOf(LEVELS)
                      .in(Subject::templateContents, "scheduling.podAntiAffinityLevel"))
              .ofBothKinds(),
          Rule.refusing(
                  "template-pod-management-unknown",
                  SCHEDULING + "podManagementPolicy",
                  "'{}' is no way to make pods",
                  "write Parallel or OrderedReady",
                  ifNotOneOf(ManagementPolicy.values(), ManagementPolicy::text)
                      .in(Subject::templateContents, "scheduling.podManagementPolicy"))
              .ofBothKinds(),
          Rule.refusing(
                  "template-size-out-of-range",
                  "spec.size",
                  "'{}' is no size of a cluster",
                  "write 1 to 8",
                  ifNotInRange(1, MOST).in(Subject::templateContents, "size"))
              .ofBothKinds(),
          Rule.refusing(
                  "template-racks-per-node-negative",
                  "spec.rackConfig.maxRacksPerNode",
                  "'{}' is no number of racks",
                  "write 0 or more",
                  ifNotAtLeast(0).in(Subject::templateContents, "rackConfig.maxRacksPerNode"))
              .ofBothKinds(),
          Rule.refusing(
                  "template-storage-size-malformed",
                  "spec.storage.resources.requests.storage",
                  "'{}' is no size of a volume",
                  "write a size above zero, such as 10Gi",
                  ifField(
                          size ->
                              size.isPresent() && size.text().filter(ClaimRules::isSize).isEmpty())
                      .in(Subject::templateContents, "storage.resources.requests.storage"))
              .ofBothKinds(),
          Rule.refusing(
                  "template-heartbeat-mode",
                  "spec.aerospikeConfig.network.heartbeat.mode",
                  "'{}' does not reach other pods, and the operator writes mesh seeds",
                  "write mesh",
                  ifNotOneOf(Set.of("mesh"))
                      .in(Subject::templateContents, "aerospikeConfig.network.heartbeat.mode"))
              .ofBothKinds(),
          Rule.refusing(
                  "template-description-too-long",
                  "spec.description",
                  "has {} characters",
                  "write at most 500",
                  TemplateRules::descriptionTooLong)
              .ofBothKinds(),
          Rule.telling(
                  "template-local-volume-without-class",
                  "spec.storage.storageClassName",
                  "is not set, and localPVRequired is true: the default class may not be local",
                  "write the name of a local storage class",
                  ifMissing().in(TemplateRules::localStorage, "storageClassName"))
              .ofBothKinds(),
          Rule.telling(
                  "template-local-volume-unchecked",
                  "spec.storage.localPVRequired",
                  "is true, and the operator does not look up how the class '{}' binds volumes",
                  "see that its volumeBindingMode is WaitForFirstConsumer: kubectl get storageclass",
                  subject -> localStorage(subject).flatMap(TemplateRules::uncheckedClass))
              .ofBothKinds(),
          Rule.telling(
                  "template-one-rack-per-node",
                  SCHEDULING + "podAntiAffinityLevel",
                  "is '{}', and with maxRacksPerNode 1 nothing else keeps racks off one host",
                  "write required",
                  ifMissingOr(level -> !level.equals("required"))
                      .in(TemplateRules::withOneRackPerNode, "scheduling.podAntiAffinityLevel"))
              .ofTemplates(),
          Rule.telling(
                  "template-local-volume-advised",
                  "spec.storage.localPVRequired",
                  "is '{}', and with maxRacksPerNode 1 a rack that moves leaves its host's disks",
                  "write true with a local storage class",
                  ifMissingOr(required -> !required.equals("true"))
                      .in(TemplateRules::withOneRackPerNode, "storage.localPVRequired"))
              .ofTemplates());

  private TemplateRules() {}

  private static Stream<Spot> descriptionTooLong(Subject subject) {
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

  private static Stream<Part> localStorage(Subject subject) {
    return subject
        .templateContents()
        .map(content -> content.at("storage"))
        .filter(storage -> storage.at("localPVRequired").isTrue());
  }

  /** The operator has no RBAC permission to read StorageClasses; ACKO hangs on that read (F093). */
  private static Stream<Spot> uncheckedClass(Part storage) {
    return storage
        .at("storageClassName")
        .text()
        .map(storage.at("localPVRequired")::missing)
        .stream();
  }

  private static Stream<Part> withOneRackPerNode(Subject subject) {
    return subject
        .templateContents()
        .filter(content -> content.at("rackConfig", "maxRacksPerNode").is("1"));
  }
}
