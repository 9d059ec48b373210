package io.acko.adapters.kubernetes.read;

import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.adapters.crd.mapping.ClusterMapping;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.crd.mapping.PodMapping;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a cluster with list requests instead of informers, for the CLI. Errors are reported, not
 * retried.
 */
public final class ListingClusterObserver implements ClusterObserver {
  /** Schedules are left out, because no write of a plan depends on them. */
  private static final List<BackupKind> BACKUP_KINDS =
      List.of(BackupKind.BACKUP, BackupKind.RESTORE);

  private static final List<ObjectKind> KINDS =
      Stream.concat(ObjectKind.watched().stream(), BACKUP_KINDS.stream().map(ObjectKind::of))
          .toList();

  private final UncachedReader reader;
  private final OpenShiftDetector openShift;

  public ListingClusterObserver(UncachedReader reader) {
    this.reader = reader;
    this.openShift = new OpenShiftDetector(reader);
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    Map<ObjectKind, JsonObject> lists = new EnumMap<>(ObjectKind.class);
    for (ObjectKind kind : KINDS) {
      switch (reader.listOfKind(path(key, kind), kind.mayBeUninstalled())) {
        case ReadResult.Found(JsonObject list) -> lists.put(kind, list);
        case ReadResult.NotFound<JsonObject> _ -> {}
        case ReadResult.Unknown<JsonObject>(String why) -> {
          return new ReadResult.Unknown<>("cannot list " + kind.plural() + ": " + why);
        }
      }
    }
    return openShift.addTo(
        ReadResult.of(
                items(lists, ObjectKind.AEROSPIKE_CLUSTER).stream()
                    .filter(
                        cluster -> cluster.text("metadata", "name").equals(Optional.of(key.name())))
                    .findFirst())
            .map(cluster -> assemble(resource(cluster), lists)));
  }

  /** Selects the same objects as the informers. */
  private static ApiPath path(ClusterKey key, ObjectKind kind) {
    ApiPath all = ApiPath.collection(key.namespace(), kind.apiVersion(), kind.plural());
    return kind == ObjectKind.AEROSPIKE_CLUSTER || BackupKind.of(kind.kind()).isPresent()
        ? all
        : all.with("labelSelector", ObjectNames.NAME_LABEL + "=" + ObjectNames.APPLICATION);
  }

  private ClusterResource resource(JsonObject cluster) {
    return ClusterMapping.read(JsonConverter.toModel(cluster, GenericKubernetesResource.class));
  }

  private ObservedCluster assemble(ClusterResource resource, Map<ObjectKind, JsonObject> lists) {
    SortedMap<ObjectRef, ObservedObject> objects = new TreeMap<>();
    Map<ObjectKind, ResourceVersion> seenUpTo = new EnumMap<>(ObjectKind.class);
    for (ObjectKind kind : ObjectKind.watched()) {
      seenUpTo.put(kind, ObservedObject.versionOf(lists.getOrDefault(kind, JsonObject.EMPTY)));
      for (JsonObject item : items(lists, kind)) {
        if (kind != ObjectKind.POD && belongs(kind, item, resource)) {
          ObservedObject object = object(kind, item);
          objects.put(object.ref(), object);
        }
      }
    }
    Set<ObjectKind> unserved =
        Arrays.stream(ObjectKind.values())
            .filter(kind -> !lists.containsKey(kind))
            .collect(Collectors.toSet());
    return ObservedCluster.of(resource, objects, pods(objects, lists), seenUpTo)
        .withPreflightPods(podsOwnedBy(List.of(Optional.of(resource.uid())), lists))
        .withBackups(backups(lists))
        .withUnserved(unserved);
  }

  private static List<BackupResource> backups(Map<ObjectKind, JsonObject> lists) {
    return BACKUP_KINDS.stream()
        .flatMap(
            kind ->
                items(lists, ObjectKind.of(kind)).stream()
                    .map(item -> BackupMapping.read(kind, item)))
        .toList();
  }

  private static boolean belongs(ObjectKind kind, JsonObject item, ClusterResource resource) {
    return kind == ObjectKind.PERSISTENT_VOLUME_CLAIM
        ? item.text("metadata", "labels", ObjectNames.INSTANCE_LABEL)
            .equals(Optional.of(resource.key().name()))
        : resource.manages(object(kind, item));
  }

  private List<ObservedPod> pods(
      SortedMap<ObjectRef, ObservedObject> objects, Map<ObjectKind, JsonObject> lists) {
    List<Optional<Uid>> sets =
        objects.values().stream()
            .filter(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
            .map(object -> Optional.of(object.uid()))
            .toList();
    return podsOwnedBy(sets, lists);
  }

  private static List<ObservedPod> podsOwnedBy(
      List<Optional<Uid>> owners, Map<ObjectKind, JsonObject> lists) {
    return items(lists, ObjectKind.POD).stream()
        .filter(pod -> owners.contains(ControllingOwner.uid(pod)))
        .map(pod -> JsonConverter.toModel(pod, Pod.class))
        .map(PodMapping::read)
        .sorted(Comparator.comparing(ObservedPod::name))
        .toList();
  }

  /**
   * Returns the items of a list, and adds the {@code apiVersion} and {@code kind} that list items
   * omit.
   */
  private static List<JsonObject> items(Map<ObjectKind, JsonObject> lists, ObjectKind kind) {
    return lists.getOrDefault(kind, JsonObject.EMPTY).list("items").maps().stream()
        .map(item -> item.with("apiVersion", JsonValue.of(kind.apiVersion())))
        .map(item -> item.with("kind", JsonValue.of(kind.kind())))
        .map(UncachedReader::stripped)
        .toList();
  }

  static ObservedObject object(ObjectKind kind, JsonObject item) {
    return new ObservedObject(
        new ObjectRef(kind, item.text("metadata", "name").orElse("")),
        ObservedObject.uidOf(item),
        ObservedObject.versionOf(item),
        ControllingOwner.uid(item),
        item.text("metadata", "deletionTimestamp").isPresent(),
        item);
  }
}
