package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.NonPersistentNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What every server says of every namespace. */
final class NamespaceHealthChecks {
  private NamespaceHealthChecks() {}

  static List<String> agree(SafetyContext scene) {
    List<String> against = new ArrayList<>();
    if (NamespacePresence.differForGood(scene)) {
      against.add("the servers do not have the same namespaces");
    }
    names(scene).forEach(name -> against.addAll(spread(scene, name)));
    against.addAll(
        each(
            scene,
            one -> one.partitions().unavailable(),
            count -> count == 0,
            "has unavailable partitions"));
    against.addAll(
        each(scene, one -> one.partitions().dead(), count -> count == 0, "has dead partitions"));
    against.addAll(factors(scene, ObservedNamespace::replicationFactor));
    against.addAll(factors(scene, ObservedNamespace::wantedReplicationFactor));
    return against;
  }

  /** Whether all who have a namespace have it together. */
  private static List<String> spread(SafetyContext scene, String name) {
    int without =
        scene.members().size() - NamespacePresence.holders(scene, scene.members(), name).size();
    return each(
        scene,
        name::equals,
        ObservedNamespace::clusterSize,
        size -> scene.sizes().contains(size + without),
        "is not on every server");
  }

  private static List<String> factors(
      SafetyContext scene, Function<ObservedNamespace, Reading<Integer>> factor) {
    List<String> against =
        new ArrayList<>(each(scene, factor, number -> number > 0, "has no replication factor"));
    for (String name : names(scene)) {
      if (values(scene, name, factor).distinct().count() > 1) {
        against.add("namespace " + name + " has another replication factor on another server");
      }
    }
    return against;
  }

  /**
   * Servers with unequal factors do not migrate any more until they are equal and one of them has
   * left (8.1.2): the running ones are to be told first, and files follow.
   */
  static List<String> factorsKept(SafetyContext scene) {
    List<String> against = new ArrayList<>();
    for (Map.Entry<String, Integer> namespace :
        ReplicationFactors.of(scene.spec()).byNamespace().entrySet()) {
      if (values(scene, namespace.getKey(), ObservedNamespace::wantedReplicationFactor)
          .anyMatch(running -> !running.equals(namespace.getValue()))) {
        against.add(
            "namespace "
                + namespace.getKey()
                + " is to have replication factor "
                + namespace.getValue()
                + ", which the running servers must be set to before any starts with it");
      }
    }
    return against;
  }

  /** One that is taken away may fill up the last who have it. */
  static List<String> writes(SafetyContext scene) {
    Predicate<String> wanted = name -> NamespacePresence.isWanted(scene, name);
    List<String> against =
        new ArrayList<>(
            each(
                scene,
                wanted,
                ObservedNamespace::stopWrites,
                stopped -> !stopped,
                "refuses writes"));
    against.addAll(
        each(
            scene,
            ObservedNamespace::clockSkewStopWrites,
            stopped -> !stopped,
            "refuses writes since clocks differ"));
    return against;
  }

  /** A restart counts as the loss of a copy: what is kept in memory is gone with the process. */
  static List<String> copies(SafetyContext scene) {
    return tooFew(scene, names(scene), ObservedNamespace::replicationFactor);
  }

  /** Whoever keeps records for the others stops with them. */
  static List<String> forgetful(SafetyContext scene) {
    return NonPersistentNamespaces.namespaces(scene.spec(), scene.observed().resource().names())
        .stream()
        .filter(name -> !scene.consent().covers(name))
        .map(
            name ->
                "namespace "
                    + name
                    + " has no file or device in a claim, and its records end with the servers; "
                    + DataLossOverride.how(name))
        .toList();
  }

  static List<String> losses(SafetyContext scene) {
    Set<String> names = names(scene);
    if (!names.isEmpty() && NamespacePresence.subjectMayHaveOthers(scene)) {
      names.addAll(ReplicationFactors.of(scene.spec()).namespaces());
    }
    return tooFew(scene, names, ObservedNamespace::wantedReplicationFactor);
  }

  private static List<String> tooFew(
      SafetyContext scene,
      Set<String> names,
      Function<ObservedNamespace, Reading<Integer>> factor) {
    List<String> against = new ArrayList<>();
    for (String name : names) {
      Optional<String> danger =
          NamespacePresence.isWanted(scene, name)
              ? lastCopy(scene, name, factor)
              : givenUp(scene, name);
      danger
          .filter(_ -> !scene.consent().covers(name))
          .ifPresent(
              text -> against.add("namespace " + name + text + "; " + DataLossOverride.how(name)));
    }
    return against;
  }

  private static Optional<String> lastCopy(
      SafetyContext scene, String name, Function<ObservedNamespace, Reading<Integer>> factor) {
    Set<String> taken = new TreeSet<>(NamespacePresence.holders(scene, scene.subjects(), name));
    taken.addAll(scene.ledger().disruption().lostNodes().keySet());
    Optional<Integer> copies = values(scene, name, factor).min(Integer::compare);
    return copies.filter(count -> taken.size() < count).isPresent()
        ? Optional.empty()
        : Optional.of(
            copies.map(count -> " has " + copies(count)).orElse(" has nobody knows how many copies")
                + ", and "
                + String.join(", ", taken)
                + " may hold all of one record");
  }

  /** Asked at the first pod and not at the last: its name may only be mistyped. */
  private static Optional<String> givenUp(SafetyContext scene, String name) {
    boolean empty =
        each(
                scene,
                name::equals,
                ObservedNamespace::masterObjects,
                count -> count == 0,
                "has records")
            .isEmpty();
    return empty || NamespacePresence.holders(scene, scene.subjects(), name).isEmpty()
        ? Optional.empty()
        : Optional.of(" has records and is not in the spec any more");
  }

  private static String copies(int count) {
    return count == 1 ? "one copy" : count + " copies";
  }

  static List<String> nodes(SafetyContext scene) {
    int remaining =
        scene.formation().pods().size() - scene.subjects().size() - scene.ignored().size();
    List<String> against = new ArrayList<>();
    for (String name : names(scene)) {
      if (NamespacePresence.isWanted(scene, name)
          && values(scene, name, ObservedNamespace::wantedReplicationFactor)
              .anyMatch(copies -> copies > remaining)) {
        against.add(
            "namespace " + name + " is to have more copies than the " + remaining + " nodes left");
      }
    }
    scene.spec().racks().stream()
        .map(rack -> ServerConfig.of(scene.spec(), rack).leastServers())
        .filter(least -> least > remaining)
        .findFirst()
        .ifPresent(least -> against.add("servers want a cluster of at least " + least));
    return against;
  }

  static List<String> counted(SafetyContext scene) {
    return each(
        scene, ObservedNamespace::masterObjects, count -> count >= 0, "has no record count");
  }

  /** How many records there are of each namespace, as far as servers tell. */
  static SortedMap<String, Long> records(SafetyContext scene) {
    SortedMap<String, Long> records = new TreeMap<>();
    for (String name : names(scene)) {
      records.put(
          name,
          values(scene, name, ObservedNamespace::masterObjects).mapToLong(Long::longValue).sum());
    }
    return records;
  }

  /** The namespaces that any server has. */
  static Set<String> names(SafetyContext scene) {
    Set<String> names = new TreeSet<>();
    scene
        .nodes()
        .forEach(node -> node.namespaces().known().ifPresent(all -> names.addAll(all.keySet())));
    return names;
  }

  private static <T> Stream<T> values(
      SafetyContext scene, String name, Function<ObservedNamespace, Reading<T>> fact) {
    return scene.nodes().stream()
        .flatMap(node -> node.namespaces().known().stream())
        .flatMap(all -> Optional.ofNullable(all.get(name)).stream())
        .flatMap(one -> fact.apply(one).known().stream());
  }

  private static <T> List<String> each(
      SafetyContext scene,
      Function<ObservedNamespace, Reading<T>> fact,
      Predicate<T> good,
      String bad) {
    return each(scene, _ -> true, fact, good, bad);
  }

  private static <T> List<String> each(
      SafetyContext scene,
      Predicate<String> meant,
      Function<ObservedNamespace, Reading<T>> fact,
      Predicate<T> good,
      String bad) {
    List<String> against = new ArrayList<>();
    for (String member : scene.members()) {
      scene
          .node(member)
          .known()
          .ifPresent(node -> against.addAll(each(member, node, meant, fact, good, bad)));
    }
    return against;
  }

  private static <T> List<String> each(
      String member,
      AerospikeNodeInfo node,
      Predicate<String> meant,
      Function<ObservedNamespace, Reading<T>> fact,
      Predicate<T> good,
      String bad) {
    return switch (node.namespaces()) {
      case Reading.Unknown<SortedMap<String, ObservedNamespace>>(String why) ->
          List.of(member + " leaves open which namespaces it has: " + why);
      case Reading.Known<SortedMap<String, ObservedNamespace>>(var all) -> {
        List<String> against = new ArrayList<>();
        all.forEach(
            (name, one) ->
                MembershipChecks.objection(fact.apply(one), good, bad)
                    .filter(_ -> meant.test(name))
                    .ifPresent(
                        text -> against.add("namespace " + name + " on " + member + " " + text)));
        yield against;
      }
    };
  }
}
