package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Validates the server image of a cluster, a template or template overrides. */
final class ImageRules {
  private static final ServerVersion OLDEST = new ServerVersion(8, 0, 0);

  /** The newest minor version with which the operator has been tested. */
  private static final ServerVersion NEWEST_TESTED = ServerVersion.parse("8.2").orElseThrow();

  private static final String IMAGE = "spec.image";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "image-missing",
              IMAGE,
              "is not set{}",
              "set the Aerospike server image, such as docker.io/library/aerospike:ce-8.2.0.2",
              ImageRules::missing),
          ValidationRule.error(
                  "image-malformed",
                  IMAGE,
                  "'{}' is not a valid image reference",
                  "use [registry/]name:tag with a name in lower case, such as docker.io/library/aerospike:ce-8.2.0.2",
                  ifText(KubernetesNameFormat.IMAGE::rejects)
                      .in(ValidationInput::specAndOverrides, "image"))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "image-enterprise",
                  IMAGE,
                  "'{}' is an Enterprise Edition image, but this operator supports only "
                      + "Community Edition",
                  "use a Community Edition image, such as docker.io/library/aerospike:ce-8.2.0.2",
                  images(ImageReference::isEnterprise))
              .forClustersAndTemplates(),
          ValidationRule.errorUnlessRunning(
                  "image-federal",
                  IMAGE,
                  "'{}' is a Federal Edition image, but this operator supports only "
                      + "Community Edition",
                  "use a Community Edition image, such as docker.io/library/aerospike:ce-8.2.0.2",
                  images(ImageReference::isFederal))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "image-too-old",
                  IMAGE,
                  "'{}' is older than Aerospike 8.0, the oldest supported version",
                  "use 8.0 or later, such as docker.io/library/aerospike:ce-8.2.0.2",
                  references(text -> ServerVersion.ofImage(text).compareTo(OLDEST) < 0))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-untested",
                  IMAGE,
                  "'{}' is newer than Aerospike "
                      + NEWEST_TESTED.text()
                      + ", the newest version with which this operator has been tested",
                  "try it on a test cluster first, or use a tested version, such as docker.io/library/aerospike:ce-8.2.0.2",
                  references(ImageRules::isUntested))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-newer-than-known",
                  IMAGE,
                  "'{}' is newer than Aerospike "
                      + ParameterTable.newestKnown().text()
                      + ", the newest version that this operator knows, so the server decides "
                      + "about unknown parameters and values",
                  "upgrade the operator, or keep spec.lifecycle.preflight enabled",
                  references(text -> ParameterTable.of(ServerVersion.ofImage(text)).isOutdated()))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-without-tag",
                  IMAGE,
                  "'{}' has no tag, so the server version is unknown and may differ between pods",
                  "use a version tag, such as docker.io/library/aerospike:ce-8.2.0.2",
                  images(image -> image.tag().isEmpty() && !image.hasDigest()))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-latest",
                  IMAGE,
                  "'{}' is not pinned, so pods may run different server versions",
                  "use a version tag, such as docker.io/library/aerospike:ce-8.2.0.2",
                  images(image -> image.isLatest() && !image.hasDigest()))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "image-version-unknown",
                  IMAGE,
                  "'{}' has no server version in its tag, so the configuration is validated for "
                      + "the newest known server and downgrades are not detected",
                  "start the tag with the version, such as ce-8.2.0.2",
                  references(ImageRules::isVersionUnknown))
              .forClustersAndTemplates());

  private ImageRules() {}

  private static Function<ValidationInput, Stream<RuleMatch>> images(
      Predicate<ImageReference> violates) {
    return references(text -> violates.test(ImageReference.of(text)));
  }

  private static Function<ValidationInput, Stream<RuleMatch>> references(
      Predicate<String> violates) {
    return ifText(text -> KubernetesNameFormat.IMAGE.matches(text) && violates.test(text))
        .in(ValidationInput::specAndOverrides, "image");
  }

  /**
   * Returns whether an image is pinned by a tag or digest that shows no server version. Another
   * rule reports images that are not pinned.
   */
  private static boolean isVersionUnknown(String text) {
    ImageReference image = ImageReference.of(text);
    boolean pinned = image.hasDigest() || (image.tag().isPresent() && !image.isLatest());
    return pinned && ServerVersion.inImage(text).isEmpty();
  }

  private static boolean isUntested(String text) {
    return ServerVersion.inImage(text)
        .filter(version -> version.earliest().compareTo(NEWEST_TESTED) > 0)
        .isPresent();
  }

  private static Stream<RuleMatch> missing(ValidationInput input) {
    SpecField image = input.spec().at("image");
    return input.cluster().image().isBlank() && input.isComplete()
        ? Stream.of(image.missing(input.isTemplated() ? " here or in the template" : ""))
        : Stream.empty();
  }
}
