package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.spec.OperationKind;
import java.util.List;
import java.util.stream.Stream;

/** Validates the on-demand operations in {@code spec.operations}. */
final class OperationRules {
  private static final String OPERATION = "spec.operations[*]";
  private static final int MAX_ID_LENGTH = 20;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "operations-too-many",
              "spec.operations",
              "has {} operations, but only one can run at a time",
              "keep one and remove the others",
              input ->
                  Stream.of(input.spec().at("operations"))
                      .filter(field -> field.value().asList().items().size() > 1)
                      .map(field -> field.missing(field.value().asList().items().size()))),
          ValidationRule.error(
              "operation-kind-unknown",
              OPERATION + ".kind",
              "'{}' is not a valid operation kind",
              "use PodRestart",
              ifMissingOr(kind -> OperationKind.of(kind).isEmpty())),
          ValidationRule.error(
              "operation-id-malformed",
              OPERATION + ".id",
              "'{}' must have 1 to 20 characters",
              "use a short id that no earlier operation has used",
              ifMissingOr(id -> id.length() > MAX_ID_LENGTH)),
          ValidationRule.warning(
              "operation-warm-restart",
              OPERATION + ".kind",
              "{} is not available in Community Edition, so the pods are recreated instead",
              "use PodRestart",
              ifText(OperationKind.WARM_RESTART.text()::equals)),
          ValidationRule.warning(
              "operation-pod-unknown",
              OPERATION + ".podList[*]",
              "'{}' is not a pod of this cluster and is ignored",
              "use a pod name such as {}",
              OperationRules::unknownPods));

  private OperationRules() {}

  private static Stream<RuleMatch> unknownPods(ValidationInput input) {
    if (input.size().filter(size -> size <= 8).isEmpty()) {
      return Stream.empty();
    }
    List<String> pods = input.names().pods(input.cluster());
    String example = input.names().pod(input.cluster().racks().getFirst().id(), 0);
    return input
        .spec()
        .select("operations[*].podList[*]")
        .filter(pod -> pod.text().filter(pods::contains).isEmpty())
        .map(pod -> pod.invalid(example));
  }
}
