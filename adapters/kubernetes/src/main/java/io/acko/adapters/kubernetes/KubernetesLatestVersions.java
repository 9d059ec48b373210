package io.acko.adapters.kubernetes;

import io.acko.adapters.kubernetes.ApiAnswer.Accepted;
import io.acko.adapters.kubernetes.ApiAnswer.Rejected;
import io.acko.adapters.kubernetes.ApiAnswer.Unanswered;
import io.acko.application.port.LatestVersions;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.cluster.Uid;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.document.MapValue;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.Versions;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads with requests that name no version, which the API server answers from its store and not
 * from a cache of its own.
 */
final class KubernetesLatestVersions implements LatestVersions {
  private static final int NOT_FOUND = 404;

  private final ApiServer api;
  private final KubernetesFailureMapper mapper;

  KubernetesLatestVersions(ApiServer api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  @Override
  public Latest of(ClusterKey key) {
    try {
      return switch (api.get(ApiPath.of(key))) {
        case Accepted(MapValue cluster) -> withSets(key, cluster);
        case Rejected gone when gone.code() == NOT_FOUND -> new Stored(Versions.NONE);
        case Rejected no -> unread(mapper.outcome(no));
        case Unanswered none -> unread(mapper.outcome(none));
      };
    } catch (RuntimeException mistake) {
      return new Unread(mapper.failure(mistake));
    }
  }

  private Latest withSets(ClusterKey key, MapValue cluster) {
    return listed(
        key,
        ObjectKind.STATEFUL_SET,
        list -> withPods(key, cluster, ownedBy(List.of(Optional.of(uid(cluster))), list)));
  }

  private Latest withPods(ClusterKey key, MapValue cluster, List<MapValue> sets) {
    List<Optional<Uid>> owners = sets.stream().map(set -> Optional.of(uid(set))).toList();
    return listed(
        key,
        ObjectKind.POD,
        list -> {
          TreeMap<ObjectRef, ResourceVersion> versions = new TreeMap<>();
          versions.put(new ObjectNames(key).self(), version(cluster));
          sets.forEach(set -> versions.put(ref(ObjectKind.STATEFUL_SET, set), version(set)));
          ownedBy(owners, list)
              .forEach(pod -> versions.put(ref(ObjectKind.POD, pod), version(pod)));
          return cluster.text("metadata", "deletionTimestamp").isPresent()
              ? withClaims(key, versions)
              : new Stored(new Versions(versions));
        });
  }

  private Latest withClaims(ClusterKey key, TreeMap<ObjectRef, ResourceVersion> versions) {
    ObjectKind kind = ObjectKind.PERSISTENT_VOLUME_CLAIM;
    Optional<String> name = Optional.of(key.name());
    return listed(
        key,
        kind,
        list -> {
          list.list("items").maps().stream()
              .filter(
                  one -> one.text("metadata", "labels", ObjectNames.INSTANCE_LABEL).equals(name))
              .forEach(claim -> versions.put(ref(kind, claim), version(claim)));
          return new Stored(new Versions(versions));
        });
  }

  private Latest listed(ClusterKey key, ObjectKind kind, Function<MapValue, Latest> then) {
    return switch (api.get(all(key, kind))) {
      case Accepted(MapValue list) -> then.apply(list);
      case Rejected no -> unread(mapper.outcome(no));
      case Unanswered none -> unread(mapper.outcome(none));
    };
  }

  private static List<MapValue> ownedBy(Collection<Optional<Uid>> owners, MapValue list) {
    return list.list("items").maps().stream()
        .filter(item -> owners.contains(ControllingOwner.uid(item)))
        .toList();
  }

  /** By the label by which the informers select too. */
  private static ApiPath all(ClusterKey key, ObjectKind kind) {
    return ApiPath.collection(key.namespace(), kind.apiVersion(), kind.plural())
        .with("labelSelector", ObjectNames.NAME_LABEL + "=" + ObjectNames.APPLICATION);
  }

  private static Latest unread(StepOutcome outcome) {
    return new Unread(
        outcome instanceof StepOutcome.Failed(Failure failure)
            ? failure
            : new Failure.Unexpected("the view could not be confirmed: " + outcome));
  }

  private static ObjectRef ref(ObjectKind kind, MapValue object) {
    return new ObjectRef(kind, object.text("metadata", "name").orElse(""));
  }

  private static Uid uid(MapValue object) {
    return new Uid(object.text("metadata", "uid").orElse(""));
  }

  private static ResourceVersion version(MapValue object) {
    return object
        .text("metadata", "resourceVersion")
        .map(ResourceVersion::new)
        .orElse(ResourceVersion.ZERO);
  }
}
