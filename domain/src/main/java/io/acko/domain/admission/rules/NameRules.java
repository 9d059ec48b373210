package io.acko.domain.admission.rules;

import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Rack;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Checks that the names derived from the cluster name are valid in Kubernetes. */
final class NameRules {
  private static final String NAME = "metadata.name";

  /**
   * The longest name of a StatefulSet. The revision label of its pods consists of this name, a dash
   * and up to ten characters, and is limited to 63 characters.
   */
  private static final int MAX_STATEFULSET_NAME_LENGTH = 52;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "cluster-name-malformed",
              NAME,
              "'{}' is not a valid Service name, and the cluster's headless Service is "
                  + "named after it",
              "use lowercase letters, digits and dashes, starting with a letter",
              NameRules::malformed),
          ValidationRule.error(
              "cluster-name-too-long",
              NAME,
              "'{}' is too long, so StatefulSet {} could not create pods",
              "shorten the name by at least {} character(s)",
              NameRules::tooLong));

  private NameRules() {}

  private static Stream<RuleMatch> malformed(ValidationInput input) {
    String name = input.names().cluster().name();
    boolean bad = !name.isEmpty() && KubernetesNameFormat.SERVICE_NAME.rejects(name);
    // The rule cluster-name-too-long reports a name of more than 63 characters.
    return bad && name.length() <= 63 ? Stream.of(nameField(name).invalid()) : Stream.empty();
  }

  private static Stream<RuleMatch> tooLong(ValidationInput input) {
    return input.cluster().racks().stream()
        .map(Rack::id)
        .map(rack -> input.names().statefulSet(rack).name())
        .max(Comparator.comparingInt(String::length))
        .filter(statefulSet -> statefulSet.length() > MAX_STATEFULSET_NAME_LENGTH)
        .map(
            statefulSet ->
                nameField(input.names().cluster().name())
                    .invalid(statefulSet, statefulSet.length() - MAX_STATEFULSET_NAME_LENGTH))
        .stream();
  }

  private static SpecField nameField(String name) {
    return new SpecField(NAME, JsonValue.of(name));
  }
}
