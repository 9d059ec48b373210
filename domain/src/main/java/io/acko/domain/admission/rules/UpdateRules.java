package io.acko.domain.admission.rules;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.PodSettings.ManagementPolicy;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates updates of an existing cluster. */
final class UpdateRules {
  private static final String RACKS = "spec.rackConfig.racks";
  private static final String OPERATIONS = "spec.operations";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.warning(
              "operation-changed-while-running",
              OPERATIONS,
              "this change cancels operation '{}', which is still in progress",
              "wait for it to finish if its remaining pods must be restarted",
              of(UpdateRules::operationReplaced)),
          ValidationRule.warning(
              "racks-added-and-removed",
              RACKS,
              "racks are added ({}) and removed ({}), so new pods replace those of the removed racks and their data migrates",
              "revert the change unless this is intended",
              of(UpdateRules::addedAndRemoved)),
          ValidationRule.warning(
              "racks-switched",
              "spec.rackConfig",
              "is {}, so every pod is replaced by one with a new name and all data migrates",
              "revert the change unless this is intended",
              of(UpdateRules::switched)),
          ValidationRule.warning(
              "racks-reordered",
              RACKS,
              "the new rack order changes the pods per rack {}, because the racks listed "
                  + "first get the extra pods",
              "keep the previous order",
              of(UpdateRules::reordered)),
          ValidationRule.error(
              "pod-management-changed",
              "spec.podSpec.podManagementPolicy",
              "cannot be changed to '{}' from '{}', because it is immutable in a StatefulSet",
              "revert the change",
              of(UpdateRules::podManagement)));

  private UpdateRules() {}

  /**
   * Returns a function that runs the check on the stored and the requested state. The function
   * reports nothing for a new resource.
   */
  static Function<ValidationInput, Stream<RuleMatch>> of(
      BiFunction<ValidationInput, ValidationInput, Stream<RuleMatch>> check) {
    return after -> after.before().stream().flatMap(before -> check.apply(before, after));
  }

  private static Stream<RuleMatch> operationReplaced(
      ValidationInput before, ValidationInput after) {
    boolean running =
        before
            .object()
            .text("status", "operationStatus", "phase")
            .filter("InProgress"::equals)
            .isPresent();
    String then = operation(before);
    return running && after.cluster().operation().isPresent() && !operation(after).equals(then)
        ? Stream.of(RuleMatch.missing(OPERATIONS, then))
        : Stream.empty();
  }

  private static String operation(ValidationInput input) {
    return input.cluster().operation().map(one -> one.kind().text() + " " + one.id()).orElse("");
  }

  private static Stream<RuleMatch> addedAndRemoved(ValidationInput before, ValidationInput after) {
    Set<String> old = racks(before);
    Set<String> now = racks(after);
    Set<String> added = new TreeSet<>(now);
    added.removeAll(old);
    Set<String> removed = new TreeSet<>(old);
    removed.removeAll(now);
    boolean both = !added.isEmpty() && !removed.isEmpty() && !old.isEmpty() && !now.isEmpty();
    return both
        ? Stream.of(RuleMatch.missing(RACKS, String.join(", ", added), String.join(", ", removed)))
        : Stream.empty();
  }

  /** Returns the ids of the racks that the spec lists. */
  private static Set<String> racks(ValidationInput input) {
    return input.cluster().racks().stream()
        .filter(rack -> rack.id() != Rack.IMPLICIT.id())
        .map(rack -> String.valueOf(rack.id()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<RuleMatch> reordered(ValidationInput before, ValidationInput after) {
    SortedMap<Integer, Integer> had = pods(before);
    SortedMap<Integer, Integer> have = pods(after);
    boolean sameRacks = had.keySet().equals(have.keySet()) && before.size().equals(after.size());
    return sameRacks && !had.equals(have)
        ? Stream.of(RuleMatch.missing(RACKS, "from " + had + " to " + have))
        : Stream.empty();
  }

  /** Returns the number of pods by rack id. */
  private static SortedMap<Integer, Integer> pods(ValidationInput input) {
    SortedMap<Integer, Integer> pods = new TreeMap<>();
    List<Integer> sizes = input.cluster().rackSizes();
    for (int i = 0; i < sizes.size(); i++) {
      pods.put(input.cluster().racks().get(i).id(), sizes.get(i));
    }
    return pods;
  }

  private static Stream<RuleMatch> switched(ValidationInput before, ValidationInput after) {
    boolean had = !racks(before).isEmpty();
    boolean has = !racks(after).isEmpty();
    return had == has
        ? Stream.empty()
        : Stream.of(RuleMatch.missing("spec.rackConfig", has ? "added" : "removed"));
  }

  /**
   * Reports a change of {@code podManagementPolicy}. The stored value is read from the JSON instead
   * of the typed spec, so that the user can replace a malformed value with any valid policy.
   */
  private static Stream<RuleMatch> podManagement(ValidationInput before, ValidationInput after) {
    String then = before.spec().at("podSpec", "podManagementPolicy").text().orElse("Parallel");
    String now = after.spec().at("podSpec", "podManagementPolicy").text().orElse("Parallel");
    boolean ran = ApiEnum.parse(ManagementPolicy.values(), then).isPresent();
    return then.equals(now) || !ran || !before.isComplete() || !after.isComplete()
        ? Stream.empty()
        : Stream.of(RuleMatch.of("spec.podSpec.podManagementPolicy", JsonValue.of(now), then));
  }
}
