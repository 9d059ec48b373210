package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.aerospike.parameter.ServerVersion;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Validates the server image of a cluster, a template or template overrides. */
final class ImageRules {
  private static final ServerVersion OLDEST = new ServerVersion(8, 0, 0);
  private static final String IMAGE = "spec.image";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "image-missing",
              IMAGE,
              "is not set{}",
              "set the Aerospike server image, such as aerospike:ce-8.1.1.1",
              ImageRules::missing),
          ValidationRule.error(
                  "image-malformed",
                  IMAGE,
                  "'{}' is not a valid image reference",
                  "use [registry/]name:tag, such as aerospike:ce-8.1.1.1",
                  ifText(KubernetesNameFormat.IMAGE::rejects)
                      .in(ValidationInput::specAndOverrides, "image"))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "image-enterprise",
                  IMAGE,
                  "'{}' is an Enterprise Edition image, but this operator supports only "
                      + "Community Edition",
                  "use a Community Edition image, such as aerospike:ce-8.1.1.1",
                  images(ImageReference::isEnterprise))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "image-too-old",
                  IMAGE,
                  "'{}' is older than Aerospike 8.0, the oldest supported version",
                  "use 8.0 or later, such as aerospike:ce-8.1.1.1",
                  images(
                      image ->
                          image.version().filter(one -> one.compareTo(OLDEST) < 0).isPresent()))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-without-tag",
                  IMAGE,
                  "'{}' has no tag, so the server version is unknown and may differ between pods",
                  "use a version tag, such as aerospike:ce-8.1.1.1",
                  images(image -> image.tag().isEmpty()))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-latest",
                  IMAGE,
                  "'{}' is not pinned, so pods may run different server versions",
                  "use a version tag, such as aerospike:ce-8.1.1.1",
                  images(ImageReference::isLatest))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-version-unknown",
                  IMAGE,
                  "'{}' has no version in its tag, so the configuration is validated for the "
                      + "newest known server",
                  "start the tag with the version, such as ce-8.1.1.1",
                  images(
                      image ->
                          image.tag().isPresent()
                              && !image.isLatest()
                              && image.version().isEmpty()))
              .forClustersAndTemplates());

  private ImageRules() {}

  private static Function<ValidationInput, Stream<RuleMatch>> images(
      Predicate<ImageReference> violates) {
    return ifText(
            text ->
                KubernetesNameFormat.IMAGE.matches(text) && violates.test(ImageReference.of(text)))
        .in(ValidationInput::specAndOverrides, "image");
  }

  private static Stream<RuleMatch> missing(ValidationInput input) {
    SpecField image = input.spec().at("image");
    return input.cluster().image().isBlank() && input.isComplete()
        ? Stream.of(image.missing(input.isTemplated() ? " here or in the template" : ""))
        : Stream.empty();
  }
}
