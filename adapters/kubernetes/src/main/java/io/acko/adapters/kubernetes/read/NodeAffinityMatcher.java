package io.acko.adapters.kubernetes.read;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Evaluates a required node affinity as Kubernetes does: terms are ORed, and the requirements
 * within a term are ANDed.
 */
record NodeAffinityMatcher(List<JsonObject> terms) {

  private static final Pattern HOST_KEY =
      Pattern.compile("metadata\\.name|.*/(hostname|node|nodename)");

  static NodeAffinityMatcher of(JsonObject selector) {
    return new NodeAffinityMatcher(selector.list("nodeSelectorTerms").maps());
  }

  boolean isEmpty() {
    return terms.isEmpty();
  }

  SortedSet<String> matching(List<JsonObject> nodes) {
    TreeSet<String> names = new TreeSet<>();
    nodes.stream().filter(this::matches).map(NodeAffinityMatcher::name).forEach(names::add);
    return names;
  }

  /**
   * Returns the Kubernetes node that the affinity selects, if it selects exactly one.
   *
   * <p>If no existing node matches, for example because the node was deleted, the host name is
   * taken from the terms. Provisioners of local volumes use different label keys for the host name,
   * so any key that matches {@link #HOST_KEY} is accepted. A key for a zone is not accepted.
   */
  Optional<String> onlyNode(List<JsonObject> nodes) {
    SortedSet<String> names = matching(nodes);
    if (names.isEmpty()) {
      terms.stream()
          .flatMap(
              term ->
                  Stream.of("matchExpressions", "matchFields")
                      .flatMap(list -> term.list(list).maps().stream()))
          .filter(one -> one.text("operator").equals(Optional.of("In")))
          .filter(one -> HOST_KEY.matcher(one.text("key").orElse("")).matches())
          .forEach(one -> names.addAll(one.list("values").texts()));
    }
    return names.size() == 1 ? Optional.of(names.first()) : Optional.empty();
  }

  static String name(JsonObject node) {
    return node.text("metadata", "name").orElse("");
  }

  private boolean matches(JsonObject node) {
    JsonObject labels = node.map("metadata").map("labels");
    return terms.stream()
        .anyMatch(
            term ->
                all(term.list("matchExpressions").maps(), labels::text)
                    && all(
                        term.list("matchFields").maps(),
                        field ->
                            field.equals("metadata.name")
                                ? Optional.of(name(node))
                                : Optional.empty()));
  }

  private static boolean all(
      List<JsonObject> requirements, Function<String, Optional<String>> values) {
    return requirements.stream()
        .allMatch(one -> satisfies(one, values.apply(one.text("key").orElse(""))));
  }

  /** An unknown operator matches nothing. */
  private static boolean satisfies(JsonObject requirement, Optional<String> value) {
    List<String> operands = requirement.list("values").texts();
    return switch (requirement.text("operator").orElse("")) {
      case "In" -> value.filter(operands::contains).isPresent();
      case "NotIn" -> value.filter(operands::contains).isEmpty();
      case "Exists" -> value.isPresent();
      case "DoesNotExist" -> value.isEmpty();
      case "Gt" -> compared(value, operands) > 0;
      case "Lt" -> compared(value, operands) < 0;
      default -> false;
    };
  }

  private static int compared(Optional<String> value, List<String> operands) {
    Optional<BigDecimal> left = value.flatMap(NodeAffinityMatcher::number);
    Optional<BigDecimal> right = operands.stream().findFirst().flatMap(NodeAffinityMatcher::number);
    return left.isPresent() && right.isPresent() ? left.get().compareTo(right.get()) : 0;
  }

  private static Optional<BigDecimal> number(String text) {
    return JsonValue.of(text).asInteger().map(BigDecimal::valueOf);
  }
}
