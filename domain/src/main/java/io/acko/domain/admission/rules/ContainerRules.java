package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissing;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The containers that users add to the pods. */
final class ContainerRules {
  private static final String CONTAINER = "spec.podSpec.*[*]";
  private static final Set<String> RESERVED =
      Set.of(
          ObjectNames.SERVER_CONTAINER,
          ObjectNames.INIT_CONTAINER,
          ObjectNames.VOLUMES_CONTAINER,
          ObjectNames.GATE_CONTAINER,
          "aerospike-prometheus-exporter");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "container-name-malformed",
              CONTAINER + ".name",
              "'{}' cannot be the name of a container",
              "write lower case letters, digits and dashes, at most 63 of them",
              ifMissingOr(KubernetesNameFormat.LABEL::isBrokenBy)
                  .in(ContainerRules::containers, "name")),
          ValidationRule.refusing(
              "container-name-reserved",
              CONTAINER + ".name",
              "'{}' is the name of a container that the operator adds",
              "take another name",
              ifText(RESERVED::contains).in(ContainerRules::containers, "name")),
          ValidationRule.refusing(
              "container-name-repeated",
              CONTAINER + ".name",
              "repeats the name '{}'",
              "give every container of a pod a name of its own",
              subject -> DuplicateFinder.ofTexts(containers(subject), "name").map(SpecField::spot)),
          ValidationRule.refusing(
              "container-image-missing",
              CONTAINER + ".image",
              "is not set",
              "write the image of the container",
              ifMissing().in(ContainerRules::containers, "image")));

  private ContainerRules() {}

  private static Stream<SpecField> containers(ValidationInput subject) {
    return subject.spec().select("podSpec.sidecars[*]", "podSpec.initContainers[*]");
  }
}
