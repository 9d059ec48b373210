package io.acko.domain.failure;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The validation errors of the API server that depend on more than the field that they name.
 *
 * <p>For such an error, it proves nothing that the operator has sent the field: a mutating webhook
 * may have changed the other field. The sent object must itself meet the error's condition. A cause
 * has no structured form of its condition, so the words come from Kubernetes' {@code
 * pkg/apis/core/validation}. They do not include the quoted value, whose format changed in 1.34.
 */
final class FieldDependencies {
  private static final List<Dependency> ALL =
      List.of(
          // Tolerations
          when(
              "operator must be Exists when",
              field -> field.sibling("key").isEmpty() && !field.text().equals("Exists")),
          when(
              "effect must be 'NoExecute'",
              field -> field.owner().has("tolerationSeconds") && !field.text().equals("NoExecute")),
          when(
              "value must be empty when",
              field -> field.text().equals("Exists") && !field.sibling("value").isEmpty()),
          // Selectors and spread constraints
          when(
              "must be specified when `operator`",
              field -> hasOperator(field, "In", "NotIn") && field.isEmpty()),
          when(
              "may not be specified when `operator`",
              field -> hasOperator(field, "Exists", "DoesNotExist") && !field.isEmpty()),
          when(
              "must be specified single value",
              field -> hasOperator(field, "Lt", "Gt") && field.list().items().size() != 1),
          when(
              "must be only one value",
              field -> hasOperator(field, "In", "NotIn") && field.list().items().size() != 1),
          when(
              "when labelSelector is not set",
              field -> !field.isEmpty() && !field.owner().has("labelSelector")),
          when(
              "can only use minDomains",
              field ->
                  !field.isEmpty() && !field.sibling("whenUnsatisfiable").equals("DoNotSchedule")),
          when("exists in both matchLabelKeys", FieldDependencies::usesLabelKeyTwice),
          // Variables
          when(
              "must specify one of: `fieldRef`",
              field -> field.value().isPresent() && field.isEmpty()),
          when(
              "may not be specified when `value`",
              field -> field.value().isPresent() && !field.sibling("value").isEmpty()),
          when(
              "must specify one of: `configMapRef`",
              field -> field.list().maps().stream().anyMatch(one -> sources(one) == 0)),
          when(
              "more than one field specified",
              field ->
                  Stream.concat(Stream.of(field.map()), field.list().maps().stream())
                      .anyMatch(one -> sources(one) > 1)),
          when(
              "unsupported pod version",
              field -> !Set.of("", "v1").contains(field.sibling("apiVersion"))),
          // Probes and hooks
          when(
              "must specify a handler type",
              field -> field.value().isPresent() && handlers(field.map()) == 0),
          when("more than 1 handler type", field -> handlers(field.owner()) > 1),
          when(
              "for init containers without restartPolicy",
              field ->
                  field.value().isPresent() && !field.sibling("restartPolicy").equals("Always")),
          when("Invalid value: \"\": a valid HTTP header", field -> anyItemLacks(field, "name")),
          // Mounts and ports
          when(
              "is available only to privileged",
              field ->
                  field.text().equals("Bidirectional")
                      && !field
                          .enclosing("volumeMounts")
                          .map("securityContext")
                          .isTrue("privileged")),
          when(
              "only be specified when readOnly",
              field -> isRecursive(field) && !field.owner().isTrue("readOnly")),
          when(
              "only be specified when mountPropagation",
              field ->
                  isRecursive(field)
                      && !Set.of("", "None").contains(field.sibling("mountPropagation"))),
          when(
              "subPathExpr and subPath are mutually",
              field -> !field.isEmpty() && !field.sibling("subPath").isEmpty()),
          when(
              "can only use volume source type",
              field -> volume(field).filter(one -> !one.has("persistentVolumeClaim")).isPresent()),
          // Resources
          when("Limit must be set for non overcommitable", FieldDependencies::lacksLimit),
          when("HugePages require cpu or memory", FieldDependencies::hasOnlyHugePages),
          // Security contexts
          when(
              "type is Localhost",
              field -> field.sibling("type").equals("Localhost") == field.isEmpty()),
          when(
              "to false and `privileged`",
              field -> forbidsEscalation(field) && field.map().isTrue("privileged")),
          when(
              "to false and `capabilities.Add`",
              field ->
                  forbidsEscalation(field)
                      && field
                          .map()
                          .map("capabilities")
                          .list("add")
                          .texts()
                          .contains("CAP_SYS_ADMIN")),
          when(
              "hostProcess containers",
              field -> !pod(field).isTrue("hostNetwork") && hasHostProcess(pod(field))));

  private FieldDependencies() {}

  /**
   * Returns whether the sent object meets the condition of the error; empty if the error depends on
   * no other field.
   */
  static Optional<Boolean> holds(ApiAnswer.Cause cause, SentField field) {
    if (cause.type().equals("FieldValueNotFound") && cause.field().contains(".volume")) {
      return Optional.of(
          cause.message().contains('"' + field.text() + '"') && volume(field).isEmpty());
    }
    if (cause.type().equals("FieldValueDuplicate") && field.name().equals("hostPort")) {
      return Optional.of(
          containers(pod(field))
                  .flatMap(one -> one.objects("ports"))
                  .filter(port -> port.has("hostPort", field.text()))
                  .count()
              > 1);
    }
    if (cause.type().equals("FieldValueRequired") && field.name().equals("resizePolicy")) {
      return Optional.of(
          anyItemLacks(field, "resourceName") || anyItemLacks(field, "restartPolicy"));
    }
    return ALL.stream()
        .filter(one -> cause.message().contains(one.words()))
        .findFirst()
        .map(one -> one.condition().test(field));
  }

  private static boolean hasOperator(SentField field, String one, String other) {
    return Set.of(one, other).contains(field.sibling("operator"));
  }

  private static boolean anyItemLacks(SentField field, String name) {
    return field.list().maps().stream().anyMatch(item -> item.nonEmptyText(name).isEmpty());
  }

  private static boolean usesLabelKeyTwice(SentField field) {
    JsonObject term = field.enclosing("matchLabelKeys");
    JsonObject selector = term.map("labelSelector");
    return term.list("matchLabelKeys").texts().stream()
        .anyMatch(
            key ->
                term.list("mismatchLabelKeys").texts().contains(key)
                    || selector.map("matchLabels").has(key)
                    || selector.objects("matchExpressions").anyMatch(one -> one.has("key", key)));
  }

  private static long sources(JsonObject variable) {
    return variable.entries().keySet().stream().filter(name -> name.endsWith("Ref")).count();
  }

  private static long handlers(JsonObject probe) {
    return Stream.of("exec", "httpGet", "tcpSocket", "grpc", "sleep").filter(probe::has).count();
  }

  private static boolean isRecursive(SentField field) {
    return Set.of("Enabled", "IfPossible").contains(field.text());
  }

  /** Only extended resources, whose names have a domain, and huge pages need a limit. */
  private static boolean lacksLimit(SentField limits) {
    return limits.owner().map("requests").entries().keySet().stream()
        .filter(name -> name.contains("/") || name.startsWith("hugepages-"))
        .anyMatch(name -> !limits.map().has(name));
  }

  private static boolean hasOnlyHugePages(SentField resources) {
    List<String> names =
        Stream.of("requests", "limits")
            .flatMap(bound -> resources.map().map(bound).entries().keySet().stream())
            .toList();
    return names.stream().anyMatch(name -> name.startsWith("hugepages-"))
        && !names.contains("cpu")
        && !names.contains("memory");
  }

  private static boolean forbidsEscalation(SentField context) {
    return context.map().has("allowPrivilegeEscalation", "false");
  }

  private static boolean hasHostProcess(JsonObject pod) {
    return Stream.concat(Stream.of(pod), containers(pod))
        .anyMatch(one -> one.map("securityContext").map("windowsOptions").isTrue("hostProcess"));
  }

  private static Optional<JsonObject> volume(SentField name) {
    return pod(name).objects("volumes").filter(one -> one.has("name", name.text())).findFirst();
  }

  private static JsonObject pod(SentField field) {
    JsonObject spec = field.ancestors().getFirst().asMap().map("spec");
    return spec.has("containers") ? spec : spec.map("template").map("spec");
  }

  private static Stream<JsonObject> containers(JsonObject pod) {
    return Stream.of("initContainers", "containers").flatMap(pod::objects);
  }

  private static Dependency when(String words, Predicate<SentField> condition) {
    return new Dependency(words, condition);
  }

  private record Dependency(String words, Predicate<SentField> condition) {}
}
