package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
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
 * Reads without a {@code resourceVersion} parameter, so that the API server returns the most recent
 * data.
 */
public final class KubernetesLiveVersionReader implements LiveVersionReader {
  private static final int NOT_FOUND = 404;

  /** The label selector that the informers use. */
  private static final String APPLICATION_SELECTOR =
      ObjectNames.NAME_LABEL + "=" + ObjectNames.APPLICATION;

  private final RestClient api;
  private final KubernetesFailureMapper mapper;

  public KubernetesLiveVersionReader(RestClient api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  @Override
  public Result read(ClusterKey key, ObservedResourceVersions seen) {
    try {
      return switch (api.get(ApiPath.of(key))) {
        case Accepted(JsonObject cluster) ->
            listed(
                named(key, ObjectKind.POD),
                pods -> withStatefulSets(key, seen, sets -> stored(key, cluster, sets, pods)));
        case Rejected gone when gone.code() == NOT_FOUND -> new Read(ObservedResourceVersions.NONE);
        case Rejected rejected -> failed(mapper.outcome(rejected));
        case NoResponse unanswered -> failed(mapper.outcome(unanswered));
      };
    } catch (RuntimeException e) {
      return new Failed(mapper.failure(e));
    }
  }

  private Result withStatefulSets(
      ClusterKey key, ObservedResourceVersions seen, Function<List<JsonObject>, Result> then) {
    List<ObjectRef> known =
        seen.all().keySet().stream().filter(ref -> ref.kind() == ObjectKind.STATEFUL_SET).toList();
    return listed(
        named(key, ObjectKind.STATEFUL_SET), sets -> withRelabeled(key, known, sets, then));
  }

  /** Reads by name any StatefulSet whose label was changed. It still belongs to the cluster. */
  private Result withRelabeled(
      ClusterKey key,
      List<ObjectRef> known,
      List<JsonObject> sets,
      Function<List<JsonObject>, Result> then) {
    List<JsonObject> all = new ArrayList<>(sets);
    for (ObjectRef ref : known) {
      if (sets.stream().noneMatch(set -> ref(ref.kind(), set).equals(ref))) {
        switch (api.get(ApiPath.of(key, ref))) {
          case Accepted(JsonObject set) -> all.add(set);
          case Rejected gone when gone.code() == NOT_FOUND -> {}
          case Rejected rejected -> {
            return failed(mapper.outcome(rejected));
          }
          case NoResponse unanswered -> {
            return failed(mapper.outcome(unanswered));
          }
        }
      }
    }
    return then.apply(all);
  }

  private Result stored(
      ClusterKey key, JsonObject cluster, List<JsonObject> sets, List<JsonObject> pods) {
    List<JsonObject> own = new ArrayList<>(ownedBy(List.of(cluster), sets));
    sets.stream()
        .filter(set -> new ObjectNames(key).isAdoptable(ObjectKind.STATEFUL_SET, set))
        .forEach(own::add);
    TreeMap<ObjectRef, ResourceVersion> versions = new TreeMap<>();
    versions.put(new ObjectNames(key).self(), version(cluster));
    own.forEach(set -> versions.put(ref(ObjectKind.STATEFUL_SET, set), version(set)));
    ownedBy(own, pods).forEach(pod -> versions.put(ref(ObjectKind.POD, pod), version(pod)));
    return withPvcs(key, versions);
  }

  private Result withPvcs(ClusterKey key, TreeMap<ObjectRef, ResourceVersion> versions) {
    ObjectKind kind = ObjectKind.PERSISTENT_VOLUME_CLAIM;
    return listed(
        named(key, kind),
        pvcs -> {
          pvcs.forEach(pvc -> versions.put(ref(kind, pvc), version(pvc)));
          return new Read(new ObservedResourceVersions(versions));
        });
  }

  private Result listed(ApiPath path, Function<List<JsonObject>, Result> then) {
    return switch (api.get(path)) {
      case Accepted(JsonObject list) -> then.apply(list.list("items").maps());
      case Rejected rejected -> failed(mapper.outcome(rejected));
      case NoResponse unanswered -> failed(mapper.outcome(unanswered));
    };
  }

  private static List<JsonObject> ownedBy(List<JsonObject> owners, List<JsonObject> items) {
    List<Uid> uids = owners.stream().map(KubernetesLiveVersionReader::uid).toList();
    return items.stream()
        .filter(item -> ControllingOwner.uid(item).filter(uids::contains).isPresent())
        .toList();
  }

  /**
   * Selects one cluster only. After an operator upgrade all clusters read at once, and 200
   * namespace-wide lists took gigabytes.
   */
  private static ApiPath named(ClusterKey key, ObjectKind kind) {
    String selector = APPLICATION_SELECTOR + "," + ObjectNames.INSTANCE_LABEL + "=" + key.name();
    return ApiPath.collection(key.namespace(), kind.apiVersion(), kind.plural())
        .with("labelSelector", selector);
  }

  private static Result failed(StepOutcome outcome) {
    return new Failed(
        outcome instanceof StepOutcome.Failed(Failure failure)
            ? failure
            : new Failure.Unexpected("the cached state could not be verified: " + outcome));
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
