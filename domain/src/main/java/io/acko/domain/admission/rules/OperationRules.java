package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.spec.OperationKind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Operations on demand. */
final class OperationRules {
  private static final String OPERATION = "spec.operations[*]";
  private static final int LONGEST_ID = 20;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "operation-not-alone",
              "spec.operations",
              "has {} operations, and one is done at a time",
              "keep one",
              subject ->
                  Stream.of(subject.spec().at("operations"))
                      .filter(part -> part.value().asList().items().size() > 1)
                      .map(part -> part.missing(part.value().asList().items().size()))),
          ValidationRule.refusing(
              "operation-kind-unknown",
              OPERATION + ".kind",
              "'{}' is no operation",
              "write PodRestart",
              ifMissingOr(kind -> OperationKind.of(kind).isEmpty())),
          ValidationRule.refusing(
              "operation-id-malformed",
              OPERATION + ".id",
              "'{}' has not 1 to 20 characters",
              "write a short name that no earlier operation had",
              ifMissingOr(id -> id.length() > LONGEST_ID)),
          ValidationRule.telling(
              "operation-warm-restart",
              OPERATION + ".kind",
              "is {}, and the Community Edition has no warm restart: the pods are replaced",
              "write PodRestart",
              ifText(OperationKind.WARM_RESTART.text()::equals)),
          ValidationRule.telling(
              "operation-pod-unknown",
              OPERATION + ".podList[*]",
              "'{}' is no pod of this cluster, nothing is done to it",
              "write names such as {}",
              OperationRules::unknownPods));

  private OperationRules() {}

  private static Stream<RuleMatch> unknownPods(ValidationInput subject) {
    if (subject.size().filter(size -> size <= 8).isEmpty()) {
      return Stream.empty();
    }
    Set<String> pods = new HashSet<>();
    for (int i = 0; i < subject.cluster().racks().size(); i++) {
      int rack = subject.cluster().racks().get(i).id();
      for (int ordinal = 0; ordinal < subject.cluster().rackSizes().get(i); ordinal++) {
        pods.add(subject.names().pod(rack, ordinal));
      }
    }
    String example = subject.names().pod(subject.cluster().racks().getFirst().id(), 0);
    return subject
        .spec()
        .select("operations[*].podList[*]")
        .filter(pod -> pod.text().filter(pods::contains).isEmpty())
        .map(pod -> pod.spot(example));
  }
}
