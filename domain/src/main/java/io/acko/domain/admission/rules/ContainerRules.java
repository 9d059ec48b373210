package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissing;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates the sidecars and init containers that the user adds to the pods, and the same fields of
 * the exporter.
 */
final class ContainerRules {
  private static final String CONTAINER = "spec.podSpec.*[*]";
  private static final Set<String> RESERVED =
      Set.of(
          ObjectNames.SERVER_CONTAINER,
          ObjectNames.AGENT_CONTAINER,
          ObjectNames.INIT_CONTAINER,
          ObjectNames.DIRECTORIES_CONTAINER,
          ObjectNames.VOLUMES_CONTAINER,
          ObjectNames.REFILL_CONTAINER,
          ObjectNames.WAIT_VOLUMES_CONTAINER,
          ObjectNames.EXPORTER_CONTAINER,
          ObjectNames.SCRAPE_CONTAINER);

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "container-name-malformed",
              CONTAINER + ".name",
              "'{}' is not a valid container name",
              "use at most 63 lowercase letters, digits and dashes",
              ifMissingOr(KubernetesNameFormat.LABEL::rejects)
                  .in(ContainerRules::containers, "name")),
          ValidationRule.error(
              "container-name-reserved",
              CONTAINER + ".name",
              "'{}' is reserved for a container that the operator adds",
              "use a different name",
              ifText(RESERVED::contains).in(ContainerRules::containers, "name")),
          ValidationRule.error(
              "container-name-repeated",
              CONTAINER + ".name",
              "'{}' is used by more than one container",
              "give each container a unique name",
              input -> DuplicateFinder.ofTexts(containers(input), "name").map(SpecField::invalid)),
          ValidationRule.error(
              "container-image-missing",
              CONTAINER + ".image",
              "is not set",
              "set the container image",
              ifMissing().in(ContainerRules::containers, "image")),
          ValidationRule.errorUnlessRunning(
              "container-image-malformed",
              "spec.**",
              "'{}' is not a valid image reference",
              "use [registry/]name:tag with a name in lower case",
              ifText(KubernetesNameFormat.IMAGE::rejects)
                  .in(ContainerRules::withExporter, "image", "exporterImage")),
          // A pod may repeat a variable, but server-side apply rejects such a list.
          ValidationRule.error(
              "container-variable-repeated",
              "spec.**.env[*].name",
              "'{}' is set more than once in this container",
              "keep only its last entry, which is the one that takes effect",
              input ->
                  withExporter(input)
                      .flatMap(one -> DuplicateFinder.ofTexts(one.select("env[*]"), "name"))
                      .map(SpecField::invalid)));

  private ContainerRules() {}

  private static Stream<SpecField> withExporter(ValidationInput input) {
    Stream<SpecField> exporter =
        input.spec().select("monitoring").filter(one -> one.at("enabled").isTrue());
    return Stream.concat(containers(input), exporter);
  }

  private static Stream<SpecField> containers(ValidationInput input) {
    return input.spec().select("podSpec.sidecars[*]", "podSpec.initContainers[*]");
  }
}
