package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.aerospike.validation.ConfigStanza;
import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Quantity;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes that would part a running cluster from its data, or its nodes from each other. */
final class DataSafetyUpdateRules {
  private static final String CONFIG = "spec.aerospikeConfig.";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "claim-changed",
              "spec.storage.volumes",
              "would change claim '{}' ({}), and a StatefulSet keeps its claims as they were made",
              "keep it as it was; for other storage add a rack that has it, and remove this one when"
                  + " the data has moved",
              UpdateRules.of(DataSafetyUpdateRules::claims)),
          ValidationRule.refusing(
              "server-cluster-name-changed",
              CONFIG + "service.cluster-name",
              "'{}' was '{}': while the pods restart one after another, nodes of two names are two"
                  + " clusters",
              "keep the name; another name needs another cluster",
              UpdateRules.of(
                  (before, after) -> entry(before, after, List.of("service"), "cluster-name"))),
          ValidationRule.refusing(
              "heartbeat-port-changed",
              CONFIG + "network.heartbeat.port",
              "{} was {}: while the pods restart one after another, nodes of two ports are two"
                  + " clusters",
              "keep the port; another port needs another cluster",
              UpdateRules.of(
                  (before, after) ->
                      entry(before, after, List.of("network", "heartbeat"), "port"))),
          ValidationRule.telling(
              "namespace-removed",
              CONFIG + "namespaces",
              "has no namespace '{}' any more, so its data is not served, and not kept in memory",
              "write it again; if it has records, nothing is applied until"
                  + " acko.io/allow-data-loss names it",
              UpdateRules.of(DataSafetyUpdateRules::namespaces)));

  private DataSafetyUpdateRules() {}

  /** A rack is new, or all are since racks are switched on: its nodes are to join those others. */
  private static Optional<RackStorageLayout> predecessor(
      Map<Integer, RackStorageLayout> then, int rack) {
    return Optional.ofNullable(then.get(rack)).or(() -> then.values().stream().findFirst());
  }

  /** Whether there is one node, before and after: it has no other that it could lose. */
  private static boolean isAlone(
      Map<Integer, RackStorageLayout> then, Map<Integer, RackStorageLayout> now) {
    return then.keySet().equals(now.keySet())
        && Stream.concat(then.values().stream(), now.values().stream())
            .allMatch(store -> store.subject().size().filter(size -> size > 1).isEmpty());
  }

  private static Stream<RuleMatch> entry(
      ValidationInput before, ValidationInput after, List<String> sections, String name) {
    Map<Integer, RackStorageLayout> then = byRack(before);
    Map<Integer, RackStorageLayout> wanted = byRack(after);
    return isAlone(then, wanted)
        ? Stream.empty()
        : wanted.entrySet().stream()
            .flatMap(
                rack ->
                    predecessor(then, rack.getKey())
                        .flatMap(old -> old.entry(sections, name).filter(old::couldRun))
                        .flatMap(old -> changed(rack.getValue(), old, sections, name))
                        .stream())
            .distinct();
  }

  private static Optional<RuleMatch> changed(
      RackStorageLayout store, ConfigValue old, List<String> sections, String name) {
    return store
        .entry(sections, name)
        .filter(now -> !now.canonical().equals(old.canonical()))
        .map(now -> RuleMatch.of(store.path(now.path()), JsonValue.of(now.text()), old.text()));
  }

  private static Map<Integer, RackStorageLayout> byRack(ValidationInput subject) {
    Map<Integer, RackStorageLayout> byId = new LinkedHashMap<>();
    RackStorageLayout.of(subject)
        .forEach(
            store -> byId.putIfAbsent(subject.cluster().racks().get(store.rack()).id(), store));
    return byId;
  }

  private static Stream<RuleMatch> namespaces(ValidationInput before, ValidationInput after) {
    Set<String> gone = new LinkedHashSet<>(namespaces(before));
    gone.removeAll(namespaces(after));
    return gone.stream().map(name -> RuleMatch.missing(CONFIG + "namespaces", name));
  }

  private static List<String> namespaces(ValidationInput subject) {
    return RackStorageLayout.of(subject)
        .flatMap(store -> store.root().stanzas("namespace").stream())
        .map(ConfigStanza::labelText)
        .distinct()
        .toList();
  }

  private static Stream<RuleMatch> claims(ValidationInput before, ValidationInput after) {
    if (!before.isWhole() || !after.isWhole()) {
      return Stream.empty();
    }
    List<RuleMatch> spots = new ArrayList<>();
    List<Rack> racks = after.cluster().racks();
    for (int i = 0; i < Math.min(racks.size(), ConfigValidator.MOST_RACKS); i++) {
      Rack rack = racks.get(i);
      String path =
          rack.storage().isPresent()
              ? "spec.rackConfig.racks[" + i + "].storage.volumes"
              : "spec.storage.volumes";
      before
          .cluster()
          .rack(rack.id())
          .filter(old -> wereMade(claims(before.cluster(), old)))
          .ifPresent(
              old ->
                  changes(claims(before.cluster(), old), claims(after.cluster(), rack))
                      .forEach((name, what) -> spots.add(RuleMatch.missing(path, name, what))));
    }
    return spots.stream().distinct();
  }

  private static Map<String, VolumeSource.Claim> claims(ClusterSpec spec, Rack rack) {
    return spec.storageOf(rack).volumes().stream()
        .filter(volume -> volume.source() instanceof VolumeSource.Claim)
        .collect(
            Collectors.toMap(
                Volume::name,
                volume -> (VolumeSource.Claim) volume.source(),
                (first, _) -> first,
                LinkedHashMap::new));
  }

  /** Of claims one of which has no size, no StatefulSet was ever made. */
  private static boolean wereMade(Map<String, VolumeSource.Claim> claims) {
    return claims.values().stream().allMatch(claim -> PvcRules.isSize(claim.size()));
  }

  /** What would become of each claim that changes. */
  private static Map<String, String> changes(
      Map<String, VolumeSource.Claim> before, Map<String, VolumeSource.Claim> after) {
    Map<String, String> changes = new LinkedHashMap<>();
    after.forEach(
        (name, claim) ->
            Optional.ofNullable(before.get(name))
                .map(old -> difference(old, claim))
                .or(() -> Optional.of("new"))
                .filter(what -> !what.isEmpty())
                .ifPresent(what -> changes.put(name, what)));
    before.keySet().stream()
        .filter(name -> !after.containsKey(name))
        .forEach(name -> changes.put(name, "removed"));
    return changes;
  }

  private static String difference(VolumeSource.Claim old, VolumeSource.Claim now) {
    List<String> what = new ArrayList<>();
    if (!old.size().equals(now.size())
        && !Quantity.same(old.size(), now.size())
        && !hasGrown(old.size(), now.size())) {
      what.add("size from " + old.size() + " to " + now.size());
    }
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
   * A claim may be told to be larger; whether its storage class can is for the API server to say.
   */
  private static boolean hasGrown(String old, String now) {
    return Quantity.parse(old)
        .flatMap(was -> Quantity.parse(now).filter(is -> is.compareTo(was) > 0))
        .isPresent();
  }
}
