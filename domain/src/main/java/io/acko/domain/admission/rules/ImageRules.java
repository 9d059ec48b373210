package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.aerospike.parameter.ServerVersion;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which server runs: of the cluster, of a template, and of the overrides of one. */
final class ImageRules {
  private static final ServerVersion OLDEST = new ServerVersion(8, 0, 0);
  private static final String IMAGE = "spec.image";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "image-missing",
              IMAGE,
              "is not set{}",
              "write the server image, such as aerospike:ce-8.1.1.1",
              ImageRules::missing),
          ValidationRule.refusing(
                  "image-malformed",
                  IMAGE,
                  "'{}' is no reference of an image",
                  "write registry/path:tag, such as aerospike:ce-8.1.1.1",
                  ifText(KubernetesNameFormat.IMAGE::isBrokenBy)
                      .in(ValidationInput::specAndOverrides, "image"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "image-enterprise",
                  IMAGE,
                  "'{}' is an Enterprise Edition image, this operator serves the Community Edition",
                  "write a Community Edition image, such as aerospike:ce-8.1.1.1",
                  images(ImageReference::isEnterprise))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "image-too-old",
                  IMAGE,
                  "'{}' is a server before 8.0, which this operator cannot serve",
                  "write an image of 8.0 or later, such as aerospike:ce-8.1.1.1",
                  images(
                      image ->
                          image.version().filter(one -> one.compareTo(OLDEST) < 0).isPresent()))
              .ofBothKinds(),
          ValidationRule.telling(
                  "image-without-tag",
                  IMAGE,
                  "'{}' has no tag, so pods may run different servers and no version is known",
                  "write a tag with the version, such as aerospike:ce-8.1.1.1",
                  images(image -> image.tag().isEmpty()))
              .ofBothKinds(),
          ValidationRule.telling(
                  "image-latest",
                  IMAGE,
                  "'{}' is another server whenever the tag moves",
                  "write a tag with the version, such as aerospike:ce-8.1.1.1",
                  images(ImageReference::isLatest))
              .ofBothKinds(),
          ValidationRule.telling(
                  "image-version-unknown",
                  IMAGE,
                  "'{}' tells no server version, the configuration is judged by the newest",
                  "begin the tag with the version, such as ce-8.1.1.1",
                  images(
                      image ->
                          image.tag().isPresent()
                              && !image.isLatest()
                              && image.version().isEmpty()))
              .ofBothKinds());

  private ImageRules() {}

  private static Function<ValidationInput, Stream<RuleMatch>> images(
      Predicate<ImageReference> isBroken) {
    return ifText(
            text -> KubernetesNameFormat.IMAGE.fits(text) && isBroken.test(ImageReference.of(text)))
        .in(ValidationInput::specAndOverrides, "image");
  }

  private static Stream<RuleMatch> missing(ValidationInput subject) {
    SpecField image = subject.spec().at("image");
    return subject.cluster().image().isBlank() && subject.isWhole()
        ? Stream.of(image.missing(subject.isTemplated() ? ", and the template has none" : ""))
        : Stream.empty();
  }
}
