package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.ApiResponse.Unanswered;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads with requests that name no version, which the API server answers from its store and not
 * from a cache of its own.
 */
public final class KubernetesLiveVersionReader implements LiveVersionReader {
  private static final int NOT_FOUND = 404;

  /** The label by which the informers select too. */
  private static final String OURS = ObjectNames.NAME_LABEL + "=" + ObjectNames.APPLICATION;

  private final RestClient api;
  private final KubernetesFailureMapper mapper;

  public KubernetesLiveVersionReader(RestClient api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  @Override
  public Latest of(ClusterKey key, ObservedResourceVersions seen) {
    try {
      return switch (api.get(ApiPath.of(key))) {
        case Accepted(JsonObject cluster) ->
            listed(
                named(key, ObjectKind.POD),
                pods -> withSets(key, seen, sets -> stored(key, cluster, sets, pods)));
        case Rejected gone when gone.code() == NOT_FOUND ->
            new Stored(ObservedResourceVersions.NONE);
        case Rejected no -> unread(mapper.outcome(no));
        case Unanswered none -> unread(mapper.outcome(none));
      };
    } catch (RuntimeException mistake) {
      return new Unread(mapper.failure(mistake));
    }
  }

  private Latest withSets(
      ClusterKey key, ObservedResourceVersions seen, Function<List<JsonObject>, Latest> then) {
    List<ObjectRef> known =
        seen.all().keySet().stream().filter(ref -> ref.kind() == ObjectKind.STATEFUL_SET).toList();
    return listed(named(key, ObjectKind.STATEFUL_SET), sets -> withStrayed(key, known, sets, then));
  }

  /** A set whose label somebody changed is still its cluster's, and is asked for by its name. */
  private Latest withStrayed(
      ClusterKey key,
      List<ObjectRef> known,
      List<JsonObject> sets,
      Function<List<JsonObject>, Latest> then) {
    List<JsonObject> all = new ArrayList<>(sets);
    for (ObjectRef ref : known) {
      if (sets.stream().noneMatch(set -> ref(ref.kind(), set).equals(ref))) {
        switch (api.get(ApiPath.of(key, ref))) {
          case Accepted(JsonObject set) -> all.add(set);
          case Rejected gone when gone.code() == NOT_FOUND -> {}
          case Rejected no -> {
            return unread(mapper.outcome(no));
          }
          case Unanswered none -> {
            return unread(mapper.outcome(none));
          }
        }
      }
    }
    return then.apply(all);
  }

  private Latest stored(
      ClusterKey key, JsonObject cluster, List<JsonObject> sets, List<JsonObject> pods) {
    List<JsonObject> own = ownedBy(List.of(cluster), sets);
    TreeMap<ObjectRef, ResourceVersion> versions = new TreeMap<>();
    versions.put(new ObjectNames(key).self(), version(cluster));
    own.forEach(set -> versions.put(ref(ObjectKind.STATEFUL_SET, set), version(set)));
    ownedBy(own, pods).forEach(pod -> versions.put(ref(ObjectKind.POD, pod), version(pod)));
    return isGoing(cluster)
        ? withClaims(key, versions)
        : new Stored(new ObservedResourceVersions(versions));
  }

  private Latest withClaims(ClusterKey key, TreeMap<ObjectRef, ResourceVersion> versions) {
    ObjectKind kind = ObjectKind.PERSISTENT_VOLUME_CLAIM;
    return listed(
        named(key, kind),
        claims -> {
          claims.forEach(claim -> versions.put(ref(kind, claim), version(claim)));
          return new Stored(new ObservedResourceVersions(versions));
        });
  }

  private Latest listed(ApiPath path, Function<List<JsonObject>, Latest> then) {
    return switch (api.get(path)) {
      case Accepted(JsonObject list) -> then.apply(list.list("items").maps());
      case Rejected no -> unread(mapper.outcome(no));
      case Unanswered none -> unread(mapper.outcome(none));
    };
  }

  private static boolean isGoing(JsonObject object) {
    return object.text("metadata", "deletionTimestamp").isPresent();
  }

  private static List<JsonObject> ownedBy(List<JsonObject> owners, List<JsonObject> items) {
    List<Uid> uids = owners.stream().map(KubernetesLiveVersionReader::uid).toList();
    return items.stream()
        .filter(item -> ControllingOwner.uid(item).filter(uids::contains).isPresent())
        .toList();
  }

  /** Not those of its neighbours: after an upgrade all ask at once, and 200 took gigabytes. */
  private static ApiPath named(ClusterKey key, ObjectKind kind) {
    String selector = OURS + "," + ObjectNames.INSTANCE_LABEL + "=" + key.name();
    return ApiPath.collection(key.namespace(), kind.apiVersion(), kind.plural())
        .with("labelSelector", selector);
  }

  private static Latest unread(StepOutcome outcome) {
    return new Unread(
        outcome instanceof StepOutcome.Failed(Failure failure)
            ? failure
            : new Failure.Unexpected("the view could not be confirmed: " + outcome));
  }

  private static ObjectRef ref(ObjectKind kind, JsonObject object) {
    return new ObjectRef(kind, object.text("metadata", "name").orElse(""));
  }

  private static Uid uid(JsonObject object) {
    return new Uid(object.text("metadata", "uid").orElse(""));
  }

  private static ResourceVersion version(JsonObject object) {
    return object
        .text("metadata", "resourceVersion")
        .map(ResourceVersion::new)
        .orElse(ResourceVersion.ZERO);
  }
}
