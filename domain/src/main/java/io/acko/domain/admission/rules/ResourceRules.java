package io.acko.domain.admission.rules;

import io.acko.domain.json.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the CPU and memory resources of the containers of pods and backup Jobs. */
final class ResourceRules {
  private static final String RESOURCES = "spec.**.resources.";
  private static final List<String> BOUNDS = List.of("requests", "limits");
  private static final List<String> NAMES = List.of("cpu", "memory");

  /**
   * Matches an amount of memory such as {@code 512m}, where the user probably meant {@code 512Mi}.
   * The suffix {@code m} means thousandths of a byte. Amounts of a megabyte or more do not match,
   * because they can be correct: Kubernetes itself prints 1.2Gi as 1288490188800m.
   */
  private static final Pattern MILLIBYTES = Pattern.compile("(?!0+m)\\d{1,9}(\\.\\d+)?m");

  private static final Pattern MISSPELLED_BYTES =
      Pattern.compile("(\\d+(?:\\.\\d+)?) ?([MGT])i?B?", Pattern.CASE_INSENSITIVE);

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
                  "resource-quantity-malformed",
                  RESOURCES + "*.*",
                  "'{}' is not a valid quantity",
                  "use a value such as {}",
                  input ->
                      resources(input)
                          .flatMap(one -> BOUNDS.stream().flatMap(bound -> one.at(bound).entries()))
                          .filter(field -> quantity(field).filter(n -> n.signum() >= 0).isEmpty())
                          .map(field -> field.invalid(example(field))))
              .forClustersAndTemplates()
              .alsoForBackups(),
          ValidationRule.errorUnlessRunning(
                  "memory-in-millibytes",
                  RESOURCES + "*.memory",
                  "{} is {} bytes, because the suffix m means thousandths",
                  "use {}Mi for mebibytes",
                  input ->
                      resources(input)
                          .flatMap(one -> one.select("requests.memory", "limits.memory"))
                          .filter(ResourceRules::isInMillibytes)
                          .map(ResourceRules::millibytes))
              .forClustersAndTemplates()
              .alsoForBackups(),
          ValidationRule.error(
                  "resource-request-above-limit",
                  RESOURCES + "requests.*",
                  "{} exceeds the limit of {}",
                  "lower the request or raise the limit",
                  input -> resources(input).flatMap(ResourceRules::aboveLimit))
              .forClustersAndTemplates()
              .alsoForBackups(),
          ValidationRule.warning(
                  "template-resources-not-guaranteed",
                  "spec.resources",
                  "the {} request and limit differ, so the pods are not Guaranteed QoS and are "
                      + "evicted earlier under node pressure",
                  "set the request equal to the limit",
                  input ->
                      input
                          .templateContents()
                          .flatMap(content -> content.at("resources").ifPresent())
                          .flatMap(
                              one -> NAMES.stream().filter(n -> differs(one, n)).map(one::missing)))
              .forClustersAndTemplates());

  private ResourceRules() {}

  /** Returns whether an amount of memory has the suffix {@code m} where {@code Mi} was meant. */
  static boolean isInMillibytes(SpecField memory) {
    return MILLIBYTES.matcher(memory.text().orElse("")).matches();
  }

  private static RuleMatch millibytes(SpecField memory) {
    String bytes = quantity(memory).orElse(BigDecimal.ZERO).stripTrailingZeros().toPlainString();
    return memory.invalid(bytes, memory.text().orElse("").replace("m", ""));
  }

  private static String example(SpecField malformed) {
    if (malformed.path().endsWith(".cpu")) {
      return "500m or 2";
    }
    Matcher bytes = MISSPELLED_BYTES.matcher(malformed.text().orElse(""));
    return bytes.matches()
        ? bytes.group(1) + bytes.group(2).toUpperCase(Locale.ROOT) + "i"
        : "512Mi or 4Gi";
  }

  private static Stream<SpecField> resources(ValidationInput input) {
    Stream<SpecField> own =
        switch (input.kind()) {
          case CLUSTER ->
              input
                  .spec()
                  .select(
                      "podSpec.aerospikeContainer.resources",
                      "podSpec.sidecars[*].resources",
                      "podSpec.initContainers[*].resources",
                      "monitoring.resources");
          case TEMPLATE, BACKUP, RESTORE, SCHEDULE -> Stream.<SpecField>empty();
        };
    Stream<SpecField> templates =
        input
            .templateContents()
            .flatMap(content -> content.select("resources", "monitoring.resources"));
    return Stream.concat(
        Stream.concat(own, templates), BackupRules.jobs(input).map(job -> job.at("resources")));
  }

  private static Stream<RuleMatch> aboveLimit(SpecField resources) {
    return resources.at("requests").map().entries().keySet().stream()
        .flatMap(name -> aboveLimit(resources.at("requests", name), resources.at("limits", name)));
  }

  private static Stream<RuleMatch> aboveLimit(SpecField request, SpecField limit) {
    Optional<BigDecimal> max = quantity(limit);
    return quantity(request)
        .filter(requested -> max.filter(bound -> requested.compareTo(bound) > 0).isPresent())
        .map(_ -> request.invalid(limit.text().orElse("")))
        .stream();
  }

  private static boolean differs(SpecField resources, String name) {
    SpecField request = resources.at("requests", name);
    SpecField limit = resources.at("limits", name);
    return (request.isPresent() || limit.isPresent())
        && !Quantity.same(request.text().orElse(""), limit.text().orElse(""));
  }

  private static Optional<BigDecimal> quantity(SpecField field) {
    return field.text().flatMap(Quantity::parse);
  }
}
