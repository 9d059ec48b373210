package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.json.JsonArray;
import java.util.List;
import java.util.stream.Stream;

/** Validates the list of racks. A rack is a group of pods with common scheduling constraints. */
final class RackRules {
  private static final String RACK = "spec.rackConfig.racks[*]";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "racks-missing",
              "spec.rackConfig.racks",
              "is empty",
              "add at least one rack, such as {id: 1}, or remove rackConfig",
              RackRules::missing),
          ValidationRule.error(
              "rack-not-a-map",
              RACK,
              "'{}' is not a valid rack",
              "use a map with an id, such as {id: 1}",
              ifField(rack -> !rack.isMap())),
          ValidationRule.error(
              "rack-id-not-positive",
              RACK + ".id",
              "'{}' is not a valid rack id",
              "use an integer of at least 1 (0 is reserved for clusters without racks)",
              ifField(id -> !id.isInRange(1, Integer.MAX_VALUE)).in(RackRules::maps, "id")),
          ValidationRule.error(
              "rack-id-repeated",
              RACK + ".id",
              "{} is used by more than one rack",
              "give each rack a unique id",
              input -> DuplicateFinder.ofTexts(maps(input), "id").map(SpecField::invalid)),
          ValidationRule.error(
              "rack-label-repeated",
              RACK + ".rackLabel",
              "'{}' is used by more than one rack",
              "give each rack a unique rackLabel, or none",
              input -> DuplicateFinder.ofTexts(maps(input), "rackLabel").map(SpecField::invalid)),
          ValidationRule.error(
              "rack-place-malformed",
              RACK + ".*",
              "'{}' is not a valid Kubernetes node label value, so the rack's pods could "
                  + "not be scheduled",
              "use at most 63 letters, digits, '-', '_' and '.'",
              ifText(KubernetesNameFormat.LABEL_VALUE::rejects)
                  .in(RackRules::maps, "zone", "region", "nodeName", "rackLabel")),
          ValidationRule.warning(
              "racks-without-pods",
              "spec.rackConfig.racks",
              "has {} racks, but spec.size is {}, so some racks have no pods",
              "remove racks or raise spec.size",
              RackRules::empty),
          ValidationRule.warning(
              "rack-namespaces-ignored",
              "spec.rackConfig.namespaces",
              "{} has no effect: Community Edition is not rack-aware, so all replicas of a "
                  + "record may be in one rack",
              "remove it. To survive the loss of a rack, use more replicas than there are pods in that rack",
              ifField(names -> !names.value().isEmpty())));

  private RackRules() {}

  private static Stream<SpecField> maps(ValidationInput input) {
    return input.racks().filter(SpecField::isMap);
  }

  private static Stream<RuleMatch> missing(ValidationInput input) {
    SpecField config = input.spec().at("rackConfig");
    SpecField racks = config.at("racks");
    // A rackConfig may omit the racks if it sets maxIgnorablePods. The status can advise the user
    // to set that field. If a cluster without racks had to add a rack to follow this advice, every
    // pod would be replaced.
    boolean needsRacks = racks.isPresent() || !config.at("maxIgnorablePods").isPresent();
    return config.isPresent()
            && needsRacks
            && (!(racks.value() instanceof JsonArray) || racks.value().isEmpty())
        ? Stream.of(racks.missing())
        : Stream.empty();
  }

  private static Stream<RuleMatch> empty(ValidationInput input) {
    int racks = input.cluster().racks().size();
    return input.size().filter(size -> size < racks).stream()
        .map(size -> input.spec().at("rackConfig", "racks").missing(racks, size));
  }
}
