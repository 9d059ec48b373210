package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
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
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the current resource versions of a cluster's objects, so that the operator can verify its
 * cache before a disruption. The requests have no {@code resourceVersion} parameter, so the API
 * server returns the most recent data.
 */
public final class KubernetesLiveVersionReader implements LiveVersionReader {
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
      return new Read(
          get(ApiPath.of(key))
              .map(cluster -> versions(key, cluster, seen))
              .orElse(ObservedResourceVersions.NONE));
    } catch (ReadFailedException e) {
      return new Failed(e.failure);
    } catch (RuntimeException e) {
      return new Failed(mapper.failure(e));
    }
  }

  private ObservedResourceVersions versions(
      ClusterKey key, JsonObject cluster, ObservedResourceVersions seen) {
    ObjectNames names = new ObjectNames(key);
    List<JsonObject> pods = list(key, ObjectKind.POD);
    List<JsonObject> sets = statefulSets(key, seen);
    List<JsonObject> own = new ArrayList<>(ownedBy(List.of(cluster), sets));
    sets.stream().filter(set -> names.isAdoptable(ObjectKind.STATEFUL_SET, set)).forEach(own::add);
    TreeMap<ObjectRef, ResourceVersion> all = new TreeMap<>();
    all.put(names.self(), ObservedObject.versionOf(cluster));
    own.forEach(set -> all.put(ref(ObjectKind.STATEFUL_SET, set), ObservedObject.versionOf(set)));
    ownedBy(own, pods)
        .forEach(pod -> all.put(ref(ObjectKind.POD, pod), ObservedObject.versionOf(pod)));
    for (JsonObject pvc : list(key, ObjectKind.PERSISTENT_VOLUME_CLAIM)) {
      all.put(ref(ObjectKind.PERSISTENT_VOLUME_CLAIM, pvc), ObservedObject.versionOf(pvc));
    }
    return new ObservedResourceVersions(all);
  }

  /**
   * Lists the cluster's StatefulSets by label. An observed StatefulSet that is missing from the
   * list is read by name, because it still belongs to the cluster if only its label was changed.
   */
  private List<JsonObject> statefulSets(ClusterKey key, ObservedResourceVersions seen) {
    ObjectKind kind = ObjectKind.STATEFUL_SET;
    List<JsonObject> sets = new ArrayList<>(list(key, kind));
    for (ObjectRef ref : seen.all().keySet()) {
      if (ref.kind() == kind && sets.stream().noneMatch(set -> ref(kind, set).equals(ref))) {
        get(ApiPath.of(key, ref)).ifPresent(sets::add);
      }
    }
    return sets;
  }

  private Optional<JsonObject> get(ApiPath path) {
    ApiResponse response = api.get(path);
    return response.isNotFound() ? Optional.empty() : Optional.of(body(response));
  }

  private List<JsonObject> list(ClusterKey key, ObjectKind kind) {
    return body(api.get(named(key, kind))).list("items").maps();
  }

  private JsonObject body(ApiResponse response) {
    if (response instanceof Accepted(JsonObject body)) {
      return body;
    }
    throw new ReadFailedException(mapper.outcome(response));
  }

  private static List<JsonObject> ownedBy(List<JsonObject> owners, List<JsonObject> items) {
    List<Uid> uids = owners.stream().map(ObservedObject::uidOf).toList();
    return items.stream()
        .filter(item -> ControllingOwner.uid(item).filter(uids::contains).isPresent())
        .toList();
  }

  /**
   * Returns the path that lists the objects of one cluster only. Listing the whole namespace would
   * be too expensive, because all clusters are read at once after an operator upgrade. With 200
   * clusters, such lists took gigabytes.
   */
  private static ApiPath named(ClusterKey key, ObjectKind kind) {
    String selector = APPLICATION_SELECTOR + "," + ObjectNames.INSTANCE_LABEL + "=" + key.name();
    return ApiPath.collection(key.namespace(), kind.apiVersion(), kind.plural())
        .with("labelSelector", selector);
  }

  private static ObjectRef ref(ObjectKind kind, JsonObject object) {
    return new ObjectRef(kind, object.text("metadata", "name").orElse(""));
  }

  /** Ends a read at its first failed request. */
  private static final class ReadFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Failure failure;

    ReadFailedException(StepOutcome outcome) {
      failure =
          outcome instanceof StepOutcome.Failed(Failure cause)
              ? cause
              : new Failure.Unexpected("the cached state could not be verified: " + outcome);
    }
  }
}
