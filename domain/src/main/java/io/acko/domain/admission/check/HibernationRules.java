package io.acko.domain.admission.check;

import io.acko.domain.admission.rule.Part;
import io.acko.domain.admission.rule.Rule;
import io.acko.domain.admission.rule.Spot;
import io.acko.domain.admission.rule.Subject;
import io.acko.domain.cluster.PodSettings;
import io.acko.domain.disruption.Consent;
import io.acko.domain.sleep.Forgetful;
import java.util.List;
import java.util.stream.Stream;

/** Whether a cluster can be put to sleep, and wakes with what it had. */
final class HibernationRules {
  private static final String HIBERNATED = "spec.lifecycle.hibernated";

  static final List<Rule> ALL =
      List.of(
          Rule.refusing(
              "hibernation-forgets",
              HIBERNATED,
              "would lose all records of {}, which no claim keeps",
              "leave it out, or first name them in the annotation " + Consent.ANNOTATION,
              UpdateRules.of(HibernationRules::forgotten)),
          Rule.refusing(
              "hibernation-in-order",
              HIBERNATED,
              "cannot be undone with podManagementPolicy OrderedReady: no server may take clients"
                  + " before all are back, and no pod would be made before the one before it does",
              "leave it out",
              subject ->
                  hibernated(subject).filter(_ -> isInOrder(subject)).map(one -> one.missing())));

  private HibernationRules() {}

  private static Stream<Part> hibernated(Subject subject) {
    return Stream.of(subject.written().at("lifecycle", "hibernated")).filter(Part::isTrue);
  }

  /** Of a cluster that never ran, or sleeps already, nothing can be lost. */
  private static Stream<Spot> forgotten(Subject before, Subject after) {
    Consent consent = Consent.in(after.object().map("metadata").map("annotations").texts());
    List<String> lost =
        hibernated(after).findAny().isEmpty() || hibernated(before).findAny().isPresent()
            ? List.of()
            : Forgetful.namespaces(before.cluster(), before.names()).stream()
                .filter(name -> !consent.covers(name))
                .toList();
    return lost.isEmpty()
        ? Stream.empty()
        : hibernated(after).map(one -> one.missing(String.join(", ", lost)));
  }

  private static boolean isInOrder(Subject subject) {
    return subject.cluster().pod().podManagementPolicy()
            == PodSettings.ManagementPolicy.ORDERED_READY
        && subject.cluster().rackSizes().stream().anyMatch(size -> size > 1);
  }
}
