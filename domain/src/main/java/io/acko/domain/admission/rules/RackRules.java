package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.json.JsonArray;
import java.util.List;
import java.util.stream.Stream;

/** Racks: groups of pods that are scheduled together. */
final class RackRules {
  private static final String RACK = "spec.rackConfig.racks[*]";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "racks-missing",
              "spec.rackConfig.racks",
              "has no rack",
              "write a list with at least one rack, such as id: 1, or remove rackConfig",
              RackRules::missing),
          ValidationRule.refusing(
              "racks-too-many",
              "spec.rackConfig.racks",
              "has {} racks, and only the first {} are looked at",
              "keep at most {}; a cluster has eight nodes at most",
              RackRules::tooMany),
          ValidationRule.refusing(
              "rack-not-a-map",
              RACK,
              "'{}' is no rack",
              "write a map with an id",
              ifField(rack -> !rack.isMap())),
          ValidationRule.refusing(
              "rack-id-not-positive",
              RACK + ".id",
              "'{}' is no id of a rack, and 0 is the rack of a cluster without any",
              "write a whole number from 1",
              ifField(id -> !id.isInRange(1, Integer.MAX_VALUE)).in(RackRules::maps, "id")),
          ValidationRule.refusing(
              "rack-id-repeated",
              RACK + ".id",
              "repeats id {}",
              "give every rack an id of its own",
              subject -> DuplicateFinder.ofTexts(maps(subject), "id").map(SpecField::spot)),
          ValidationRule.refusing(
              "rack-label-repeated",
              RACK + ".rackLabel",
              "repeats rackLabel '{}'",
              "give every rack a label of its own, or none",
              subject -> DuplicateFinder.ofTexts(maps(subject), "rackLabel").map(SpecField::spot)),
          ValidationRule.refusing(
              "rack-place-malformed",
              RACK + ".*",
              "'{}' can be no label of a Kubernetes node, so no pod of the rack would find a place",
              "write letters, digits, '-', '_' and '.', at most 63 of them",
              ifText(KubernetesNameFormat.LABEL_VALUE::isBrokenBy)
                  .in(RackRules::maps, "zone", "region", "nodeName", "rackLabel")),
          ValidationRule.telling(
              "racks-without-pods",
              "spec.rackConfig.racks",
              "has {} racks for {} pods, so some have none",
              "remove racks, or raise spec.size",
              RackRules::empty),
          ValidationRule.telling(
              "racks-hold-no-replicas",
              "spec.rackConfig.namespaces",
              "names {}, and the Community Edition places no copies by rack: both copies of a"
                  + " record may be in one rack",
              "remove it; racks decide only where pods are scheduled",
              ifField(names -> !names.value().isEmpty())));

  private RackRules() {}

  private static Stream<SpecField> maps(ValidationInput subject) {
    return subject.racks().filter(SpecField::isMap);
  }

  private static Stream<RuleMatch> missing(ValidationInput subject) {
    SpecField config = subject.spec().at("rackConfig");
    SpecField racks = config.at("racks");
    return config.isPresent() && (!(racks.value() instanceof JsonArray) || racks.value().isEmpty())
        ? Stream.of(racks.missing())
        : Stream.empty();
  }

  private static Stream<RuleMatch> tooMany(ValidationInput subject) {
    int most = ConfigValidator.MOST_RACKS;
    long racks = subject.racks().count();
    return racks > most
        ? Stream.of(subject.spec().at("rackConfig", "racks").missing(racks, most, most))
        : Stream.empty();
  }

  private static Stream<RuleMatch> empty(ValidationInput subject) {
    int racks = subject.cluster().racks().size();
    return subject.size().filter(size -> size < racks).stream()
        .map(size -> subject.spec().at("rackConfig", "racks").missing(racks, size));
  }
}
