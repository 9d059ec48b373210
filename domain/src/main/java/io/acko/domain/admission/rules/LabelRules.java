package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifEntry;

import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.PodSeparation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Validates the labels and annotations that the user adds to the operator's objects. */
final class LabelRules {
  private static final String POD_LABELS = "spec.podSpec.metadata.labels.*";

  /** The operator selects its pods by these labels. */
  private static final Set<String> SELECTOR_LABELS =
      Set.of(
          ObjectNames.NAME_LABEL,
          ObjectNames.INSTANCE_LABEL,
          ObjectNames.RACK_LABEL,
          PodSeparation.SHARING_LABEL);

  private static final Set<String> OWN_ANNOTATIONS =
      Set.of(ObjectNames.CONFIG_HASH, ObjectNames.POD_SPEC_HASH);

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "pod-label-reserved",
              POD_LABELS,
              "cannot be set to '{}', because the operator selects its pods by this label",
              "remove it",
              input -> conflictingPodLabels(input, SELECTOR_LABELS::contains)),
          ValidationRule.warning(
              "pod-label-overridden",
              POD_LABELS,
              "'{}' is ignored, because the operator sets this label",
              "remove it, or use a different label key",
              input -> conflictingPodLabels(input, key -> !SELECTOR_LABELS.contains(key))),
          ValidationRule.error(
              "pod-annotation-reserved",
              "spec.podSpec.metadata.annotations.*",
              "cannot be set to '{}', because the operator tracks the pod's revision in "
                  + "this annotation",
              "remove it",
              ifEntry((key, _) -> OWN_ANNOTATIONS.contains(key))
                  .at("podSpec.metadata.annotations")),
          ValidationRule.error(
                  "label-malformed",
                  "spec.**.labels.*",
                  "value '{}' or key '{}' is not valid for a label",
                  "use a key such as team or example.org/team, and a value of at most 63 "
                      + "letters, digits, '-', '_' and '.'",
                  ifEntry(
                          (key, value) ->
                              isInvalidKey(key) || KubernetesNameFormat.LABEL_VALUE.rejects(value))
                      .in(LabelRules::labelOwners, "labels"))
              .alsoForBackups(),
          ValidationRule.error(
                  "annotation-malformed",
                  "spec.**.annotations.*",
                  "the annotation with value '{}' has the invalid key '{}'",
                  "use a key such as note or example.org/note",
                  // The API server validates annotation keys case-insensitively.
                  ifEntry((key, _) -> isInvalidKey(key.toLowerCase(Locale.ROOT)))
                      .in(LabelRules::metadata, "annotations"))
              .alsoForBackups());

  private LabelRules() {}

  private static boolean isInvalidKey(String key) {
    return KubernetesNameFormat.LABEL_KEY.rejects(key);
  }

  /**
   * Reports each pod label for which the user and the operator set different values. The rack label
   * is reported with any value. Only the labels that {@code keys} selects are checked.
   */
  private static Stream<RuleMatch> conflictingPodLabels(
      ValidationInput input, Predicate<String> keys) {
    Map<String, String> own = input.names().labels();
    Map<String, String> labels = input.cluster().pod().metadata().labels();
    return labels.keySet().stream()
        .filter(keys)
        .filter(
            key ->
                key.equals(ObjectNames.RACK_LABEL)
                    || key.equals(PodSeparation.SHARING_LABEL)
                    || (own.containsKey(key) && !own.get(key).equals(labels.get(key))))
        .map(key -> input.spec().at("podSpec", "metadata", "labels", key).invalid());
  }

  /** Returns every section whose labels and annotations are copied to an object. */
  private static Stream<SpecField> metadata(ValidationInput input) {
    return Stream.concat(
        input
            .spec()
            .select(
                "podSpec.metadata",
                "headlessService.metadata",
                "podService.metadata",
                "seedsFinderServices.loadBalancer"),
        Stream.concat(PvcRules.pvcs(input), BackupRules.jobs(input))
            .map(owner -> owner.at("metadata")));
  }

  private static Stream<SpecField> labelOwners(ValidationInput input) {
    return Stream.concat(
        metadata(input),
        input.spec().select("monitoring.serviceMonitor", "monitoring.prometheusRule"));
  }
}
