package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.json.Quantity;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects updates that would separate a running cluster from its data, or split the cluster. */
final class DataSafetyUpdateRules {
  private static final String CONFIG = "spec.aerospikeConfig.";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "claim-changed",
              "spec.storage.volumes",
              "PVC template '{}' cannot be changed ({}), because the volumeClaimTemplates "
                  + "of a StatefulSet are immutable",
              "revert the change, or add a rack with the new storage and remove the old "
                  + "rack after the data has migrated",
              UpdateRules.of(
                  (before, after) -> claims(before, after, DataSafetyUpdateRules::changes))),
          ValidationRule.warning(
              "claim-size-reduced",
              "spec.storage.volumes",
              "volume '{}' is reduced to {}, but a PVC keeps the capacity that it has",
              "to move the data to smaller volumes, also replace the racks with new ones",
              UpdateRules.of(
                  (before, after) -> claims(before, after, DataSafetyUpdateRules::reductions))),
          ValidationRule.error(
              "server-cluster-name-changed",
              CONFIG + "service.cluster-name",
              "cannot be changed to '{}' from '{}', because the rolling restart would split"
                  + " the cluster in two",
              "revert the change",
              UpdateRules.of(DataSafetyUpdateRules::renamed)),
          ValidationRule.error(
              "heartbeat-port-changed",
              CONFIG + "network.heartbeat.port",
              "cannot be changed to {} from {}, because the rolling restart would split the"
                  + " cluster in two",
              "revert the change",
              UpdateRules.of(
                  (before, after) ->
                      entry(before, after, List.of("network", "heartbeat"), "port"))),
          ValidationRule.warning(
              "namespace-removed",
              CONFIG + "namespaces",
              "namespace '{}' is removed, so its data becomes unavailable and in-memory "
                  + "data is lost",
              "restore it, or, if it has records, confirm the removal with the command that "
                  + "the status shows (annotation acko.io/allow-data-loss)",
              UpdateRules.of(DataSafetyUpdateRules::namespaces)));

  private DataSafetyUpdateRules() {}

  /**
   * Returns the rack as it was before the update. For a new rack it returns one of the existing
   * racks, because the new pods must be able to join the pods of the existing racks.
   */
  private static Optional<RackStorageLayout> predecessor(
      Map<Integer, RackStorageLayout> then, int rack) {
    return Optional.ofNullable(then.get(rack)).or(() -> then.values().stream().findFirst());
  }

  /** A cluster with one Aerospike node before and after the update cannot split. */
  private static boolean isSingleNode(
      Map<Integer, RackStorageLayout> then, Map<Integer, RackStorageLayout> now) {
    return then.keySet().equals(now.keySet())
        && Stream.concat(then.values().stream(), now.values().stream())
            .allMatch(layout -> layout.input().size().filter(size -> size > 1).isEmpty());
  }

  /**
   * Reports a change of {@code cluster-name}. A change to the name that the Aerospike nodes already
   * report is allowed, because it only reverts a rename that was never applied.
   */
  private static Stream<RuleMatch> renamed(ValidationInput before, ValidationInput after) {
    List<Optional<String>> reported =
        before.object().map("status").map("pods").entries().values().stream()
            .map(pod -> pod.asMap().text("clusterName"))
            .filter(Optional::isPresent)
            .distinct()
            .toList();
    List<Optional<String>> desired =
        RackStorageLayout.of(after)
            .map(rack -> rack.entry(List.of("service"), "cluster-name").map(ConfigValue::text))
            .distinct()
            .toList();
    return reported.size() == 1 && reported.equals(desired)
        ? Stream.empty()
        : entry(before, after, List.of("service"), "cluster-name");
  }

  /**
   * Reports a change of a setting that all Aerospike nodes must share to form one cluster. Nothing
   * is reported if the old value was invalid, or if the cluster {@link #isSingleNode cannot split}.
   */
  private static Stream<RuleMatch> entry(
      ValidationInput before, ValidationInput after, List<String> sections, String name) {
    Map<Integer, RackStorageLayout> then = byRack(before);
    Map<Integer, RackStorageLayout> desired = byRack(after);
    return isSingleNode(then, desired)
        ? Stream.empty()
        : desired.entrySet().stream()
            .flatMap(
                rack ->
                    predecessor(then, rack.getKey())
                        .flatMap(old -> old.entry(sections, name).filter(old::isValid))
                        .flatMap(old -> changed(rack.getValue(), old, sections, name))
                        .stream())
            .distinct();
  }

  private static Optional<RuleMatch> changed(
      RackStorageLayout layout, ConfigValue old, List<String> sections, String name) {
    return layout
        .entry(sections, name)
        .filter(now -> !now.canonical().equals(old.canonical()))
        .map(now -> layout.match(now, old.text()));
  }

  private static Map<Integer, RackStorageLayout> byRack(ValidationInput input) {
    Map<Integer, RackStorageLayout> byId = new LinkedHashMap<>();
    RackStorageLayout.of(input)
        .forEach(
            layout -> byId.putIfAbsent(input.cluster().racks().get(layout.rack()).id(), layout));
    return byId;
  }

  private static Stream<RuleMatch> namespaces(ValidationInput before, ValidationInput after) {
    Set<String> gone = new LinkedHashSet<>(namespaces(before));
    gone.removeAll(namespaces(after));
    return gone.stream().map(name -> RuleMatch.missing(CONFIG + "namespaces", name));
  }

  private static List<String> namespaces(ValidationInput input) {
    return RackStorageLayout.of(input)
        .flatMap(layout -> layout.root().stanzas("namespace").stream())
        .map(ParsedConfigSection::labelText)
        .distinct()
        .toList();
  }

  /**
   * Compares the old and new PVC templates of each rack that exists before and after the update. A
   * rack is skipped if no server has used its storage, or if its StatefulSet could not be created.
   *
   * @param comparison takes the old and the new PVC templates by volume name, and returns a
   *     description for each volume to report
   */
  private static Stream<RuleMatch> claims(
      ValidationInput before,
      ValidationInput after,
      BiFunction<
              Map<String, VolumeSource.PvcTemplate>,
              Map<String, VolumeSource.PvcTemplate>,
              Map<String, String>>
          comparison) {
    if (!before.isComplete() || !after.isComplete()) {
      return Stream.empty();
    }
    List<RuleMatch> matches = new ArrayList<>();
    List<Rack> racks = after.cluster().racks();
    for (int i = 0; i < racks.size(); i++) {
      Rack rack = racks.get(i);
      String path =
          rack.storage().isPresent()
              ? "spec.rackConfig.racks[" + i + "].storage.volumes"
              : "spec.storage.volumes";
      before
          .cluster()
          .rack(rack.id())
          .filter(old -> !after.unusedRacks().contains(old.id()))
          .filter(old -> wereCreated(claims(before.cluster(), old)))
          .ifPresent(
              old ->
                  comparison
                      .apply(claims(before.cluster(), old), claims(after.cluster(), rack))
                      .forEach((name, what) -> matches.add(RuleMatch.missing(path, name, what))));
    }
    return matches.stream().distinct();
  }

  private static Map<String, VolumeSource.PvcTemplate> claims(ClusterSpec spec, Rack rack) {
    return spec.storageOf(rack).volumes().stream()
        .filter(volume -> volume.source() instanceof VolumeSource.PvcTemplate)
        .collect(
            Collectors.toMap(
                Volume::name,
                volume -> (VolumeSource.PvcTemplate) volume.source(),
                (first, _) -> first,
                LinkedHashMap::new));
  }

  /**
   * Returns whether a StatefulSet with these PVC templates can exist. A StatefulSet cannot be
   * created if a template has an invalid size.
   */
  private static boolean wereCreated(Map<String, VolumeSource.PvcTemplate> claims) {
    return claims.values().stream().allMatch(claim -> PvcRules.isSize(claim.size()));
  }

  /** Describes each added, changed or removed PVC, by name. */
  private static Map<String, String> changes(
      Map<String, VolumeSource.PvcTemplate> before, Map<String, VolumeSource.PvcTemplate> after) {
    Map<String, String> changes = new LinkedHashMap<>();
    after.forEach(
        (name, claim) ->
            Optional.ofNullable(before.get(name))
                .map(old -> difference(old, claim))
                .or(() -> Optional.of("added"))
                .filter(what -> !what.isEmpty())
                .ifPresent(what -> changes.put(name, what)));
    before.keySet().stream()
        .filter(name -> !after.containsKey(name))
        .forEach(name -> changes.put(name, "removed"));
    return changes;
  }

  private static String difference(VolumeSource.PvcTemplate old, VolumeSource.PvcTemplate now) {
    List<String> what = new ArrayList<>();

    if (!old.storageClass().equals(now.storageClass())) {
      what.add(
          "storage class from '%s' to '%s'"
              .formatted(old.storageClass().orElse(""), now.storageClass().orElse("")));
    }
    if (!old.mode().equals(now.mode())) {
      what.add("mode from " + old.mode() + " to " + now.mode());
    }
    if (!old.accessModes().equals(now.accessModes())) {
      what.add("access modes");
    }
    if (!old.selector().equals(now.selector())) {
      what.add("selector");
    }
    return String.join(", ", what);
  }

  /**
   * Describes each PVC whose size is reduced. A smaller size is admitted, because the user may be
   * reverting a failed volume expansion.
   */
  private static Map<String, String> reductions(
      Map<String, VolumeSource.PvcTemplate> before, Map<String, VolumeSource.PvcTemplate> after) {
    Map<String, String> reduced = new LinkedHashMap<>();
    after.forEach(
        (name, claim) -> {
          if (before.containsKey(name)
              && Quantity.isLarger(before.get(name).size(), claim.size())) {
            reduced.put(name, claim.size());
          }
        });
    return reduced;
  }
}
