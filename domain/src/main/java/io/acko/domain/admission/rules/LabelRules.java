package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifEntry;

import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Labels and annotations that users add to the operator's objects. */
final class LabelRules {
  private static final String POD_LABELS = "spec.podSpec.metadata.labels.*";

  /** By these the operator finds its pods; another value would lose them. */
  private static final Set<String> SELECTING =
      Set.of(ObjectNames.NAME_LABEL, ObjectNames.INSTANCE_LABEL, ObjectNames.RACK_LABEL);

  private static final Set<String> OWN_ANNOTATIONS =
      Set.of(ObjectNames.CONFIG_HASH, ObjectNames.POD_SPEC_HASH);

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "pod-label-reserved",
              POD_LABELS,
              "'{}' stands on a label by which the operator finds its pods",
              "remove it",
              subject -> conflictingPodLabels(subject, SELECTING::contains)),
          ValidationRule.telling(
              "pod-label-overridden",
              POD_LABELS,
              "'{}' has no effect, the operator's own value stands there",
              "remove it, or take a label of your own",
              subject -> conflictingPodLabels(subject, key -> !SELECTING.contains(key))),
          ValidationRule.refusing(
              "pod-annotation-reserved",
              "spec.podSpec.metadata.annotations.*",
              "'{}' stands on an annotation by which the operator tells a pod's state",
              "remove it",
              ifEntry((key, _) -> OWN_ANNOTATIONS.contains(key))
                  .at("podSpec.metadata.annotations")),
          ValidationRule.refusing(
              "label-malformed",
              "spec.**.labels.*",
              "'{}' on '{}' is no label",
              "write a key such as team or example.org/team, and a value of at most 63 letters,"
                  + " digits, '-', '_' and '.'",
              ifEntry(
                      (key, value) ->
                          isNoKey(key) || KubernetesNameFormat.LABEL_VALUE.isBrokenBy(value))
                  .in(LabelRules::labelOwners, "labels")),
          ValidationRule.refusing(
              "annotation-malformed",
              "spec.**.annotations.*",
              "'{}' on '{}' is no annotation",
              "write a key such as note or example.org/note",
              // The API server validates annotation keys case-insensitively.
              ifEntry((key, _) -> isNoKey(key.toLowerCase(Locale.ROOT)))
                  .in(LabelRules::metadata, "annotations")));

  private LabelRules() {}

  private static boolean isNoKey(String key) {
    return KubernetesNameFormat.LABEL_KEY.isBrokenBy(key);
  }

  /** Reports the user's pod labels that the operator sets to another value. */
  private static Stream<RuleMatch> conflictingPodLabels(
      ValidationInput subject, Predicate<String> keys) {
    Map<String, String> own = subject.names().labels();
    Map<String, String> labels = subject.cluster().pod().metadata().labels();
    return labels.keySet().stream()
        .filter(keys)
        .filter(
            key ->
                key.equals(ObjectNames.RACK_LABEL)
                    || (own.containsKey(key) && !own.get(key).equals(labels.get(key))))
        .map(key -> subject.spec().at("podSpec", "metadata", "labels", key).spot());
  }

  /** Returns every section whose labels and annotations are copied to an object. */
  private static Stream<SpecField> metadata(ValidationInput subject) {
    return Stream.concat(
        subject
            .spec()
            .select(
                "podSpec.metadata",
                "headlessService.metadata",
                "podService.metadata",
                "seedsFinderServices.loadBalancer"),
        PvcRules.claims(subject).map(claim -> claim.at("metadata")));
  }

  private static Stream<SpecField> labelOwners(ValidationInput subject) {
    return Stream.concat(
        metadata(subject),
        subject.spec().select("monitoring.serviceMonitor", "monitoring.prometheusRule"));
  }
}
