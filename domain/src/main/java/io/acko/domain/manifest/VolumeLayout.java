package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.annotationRef;
import static io.acko.domain.manifest.ManifestFragments.append;
import static io.acko.domain.manifest.ManifestFragments.device;
import static io.acko.domain.manifest.ManifestFragments.downwardApiVolume;
import static io.acko.domain.manifest.ManifestFragments.mount;
import static io.acko.domain.manifest.ManifestFragments.readOnlyMount;
import static io.acko.domain.manifest.ManifestFragments.volume;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.migration.HoldDeadline;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeMount;
import io.acko.domain.spec.VolumeSource;
import io.acko.domain.state.storage.VolumeInitMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the volumes of a pod and the mounts and devices of its containers.
 *
 * @param needsAddresses whether the operator passes advertised addresses to the pod
 * @param gated whether the readiness probe reads the state of the readiness gate
 * @param mark names the volumes that may be initialized or wiped, if there are any
 * @param refills whether the pod has the init container that empties its storage, so that the other
 *     replicas refill it
 */
record VolumeLayout(
    ObjectNames names,
    Storage storage,
    int rack,
    boolean needsAddresses,
    boolean gated,
    Optional<VolumeInitMarker> mark,
    boolean refills) {

  static final String CONFIG_MAP_VOLUME = "aerospike-config-map";
  private static final String CONFIG_VOLUME = "aerospike-config";

  /**
   * The volume with the operator's command to initialize or wipe volumes. In the names of this
   * volume, its directory and its file, "order" means that command, not a sequence.
   */
  private static final String COMMAND_VOLUME = "aerospike-order";

  private static final String COMMAND_DIRECTORY = "/order";
  private static final String COMMAND_FILE = "order";
  private static final String GATE_VOLUME = "aerospike-readiness-gate";
  private static final String PREPARE_DIRECTORY = "/volumes/";
  private static final JsonObject CONFIG_MAP_MOUNT = readOnlyMount(CONFIG_MAP_VOLUME, "/configmap");
  private static final JsonObject CONFIG_MOUNT = mount(CONFIG_VOLUME, "/etc/aerospike");

  /**
   * The mounts that both init containers of the volumes need: the ConfigMap, the emptyDir in which
   * they record their progress, and the file with the operator's command.
   */
  static final List<JsonValue> COMMAND_MOUNTS =
      List.of(CONFIG_MAP_MOUNT, CONFIG_MOUNT, readOnlyMount(COMMAND_VOLUME, COMMAND_DIRECTORY));

  /** The volumes of the pod that are not PVCs. */
  JsonArray podVolumes() {
    List<JsonValue> volumes = new ArrayList<>();
    for (Volume volume : storage.volumes()) {
      if (volume.source() instanceof VolumeSource.PassedThrough(String type, JsonValue source)) {
        volumes.add(volume(volume.name(), type, source));
      }
    }
    volumes.add(
        volume(
            CONFIG_MAP_VOLUME, "configMap", JsonObject.of("name", names.configMap(rack).name())));
    volumes.add(volume(CONFIG_VOLUME, "emptyDir", JsonObject.EMPTY));
    volumes.add(volume(ObjectNames.WRITABLE_VOLUME, "emptyDir", JsonObject.EMPTY));
    // The kubelet updates a downward API file as soon as the annotation changes.
    if (needsAddresses) {
      JsonObject field = annotationRef(ObjectNames.ADVERTISED_ADDRESSES);
      volumes.add(downwardApiVolume(ObjectNames.ADVERTISED_VOLUME, Map.of("addresses", field)));
    }
    volumes.add(
        downwardApiVolume(
            ObjectNames.MIGRATION_HOLD_VOLUME,
            Map.of(
                HoldDeadline.FILE_NAME,
                annotationField(ObjectNames.MIGRATION_HOLD),
                PodPaths.APPLIED_SETTINGS_NAME,
                annotationField(ObjectNames.APPLIED_SETTINGS))));
    if (gated) {
      volumes.add(annotationVolume(GATE_VOLUME, "state", ObjectNames.READINESS_GATE_STATE));
    }
    if (mark.isPresent()) {
      volumes.add(annotationVolume(COMMAND_VOLUME, COMMAND_FILE, ObjectNames.VOLUME_INIT_COMMAND));
    }
    if (refills) {
      volumes.add(
          annotationVolume(ObjectNames.REFILL_CONTAINER, "command", ObjectNames.REFILL_COMMAND));
    }
    return JsonArray.of(volumes);
  }

  private static JsonObject annotationVolume(String name, String file, String annotation) {
    return downwardApiVolume(name, Map.of(file, annotationField(annotation)));
  }

  private static JsonObject annotationField(String annotation) {
    return annotationRef(annotation).with("apiVersion", JsonValue.of("v1"));
  }

  /** The mounts of the user's volumes in the server container. */
  List<JsonValue> dataMounts() {
    return mounts(Volume::aerospike);
  }

  JsonArray serverMounts(ServerDirectories directories) {
    List<JsonValue> mounts = new ArrayList<>(directories.mounts());
    mounts.addAll(dataMounts());
    mounts.add(CONFIG_MOUNT);
    mounts.add(CONFIG_MAP_MOUNT);
    mounts.add(
        readOnlyMount(ObjectNames.MIGRATION_HOLD_VOLUME, ObjectNames.MIGRATION_HOLD_DIRECTORY));
    if (gated) {
      mounts.add(readOnlyMount(GATE_VOLUME, "/readiness-gate"));
    }
    return JsonArray.of(mounts);
  }

  /**
   * The mounts of the init container for a refill. That container sees the data files at the same
   * paths as the server.
   */
  JsonArray refillMounts() {
    List<JsonValue> mounts = dataMounts();
    mounts.add(CONFIG_MOUNT);
    mounts.add(CONFIG_MAP_MOUNT);
    mounts.add(readOnlyMount(ObjectNames.REFILL_CONTAINER, "/refill-command"));
    return JsonArray.of(mounts);
  }

  List<JsonValue> serverDevices() {
    return devices(Volume::aerospike);
  }

  JsonArray initMounts() {
    List<JsonValue> mounts = mounts(ofInitContainer(ObjectNames.INIT_CONTAINER));
    mounts.add(CONFIG_MAP_MOUNT);
    mounts.add(CONFIG_MOUNT);
    if (needsAddresses) {
      mounts.add(readOnlyMount(ObjectNames.ADVERTISED_VOLUME, "/advertised"));
    }
    return JsonArray.of(mounts);
  }

  List<JsonValue> initDevices() {
    return devices(ofInitContainer(ObjectNames.INIT_CONTAINER));
  }

  /** The mounts of the init container that initializes and wipes volumes. */
  JsonArray prepareMounts() {
    List<JsonValue> mounts = new ArrayList<>(COMMAND_MOUNTS);
    preparedVolumes(/* block= */ false)
        .forEach(name -> mounts.add(mount(name, PREPARE_DIRECTORY + name)));
    return JsonArray.of(mounts);
  }

  List<JsonObject> prepareDevices() {
    return preparedVolumes(/* block= */ true)
        .map(name -> device(name, PREPARE_DIRECTORY + name))
        .toList();
  }

  private Stream<String> preparedVolumes(boolean block) {
    return storage.pvcVolumes().stream()
        .filter(volume -> volume.isBlock() == block)
        .map(Volume::name)
        .filter(name -> mark.filter(one -> one.volumes().contains(name)).isPresent());
  }

  /**
   * Adds to a user's sidecar the mounts and devices that the storage settings define for that
   * sidecar.
   */
  JsonObject attachToSidecar(JsonObject container) {
    String name = container.text("name").orElse("");
    return attach(container, volume -> find(volume.sidecars(), name));
  }

  /**
   * Adds to a user's init container the mounts and devices that the storage settings define for
   * that container.
   */
  JsonObject attachToInit(JsonObject container) {
    return attach(container, ofInitContainer(container.text("name").orElse("")));
  }

  private JsonObject attach(JsonObject container, Function<Volume, Optional<VolumeMount>> mountOf) {
    JsonObject mounted = append(container, "volumeMounts", mounts(mountOf));
    return append(mounted, "volumeDevices", devices(mountOf));
  }

  private static Function<Volume, Optional<VolumeMount>> ofInitContainer(String container) {
    return volume -> find(volume.initContainers(), container);
  }

  private static Optional<VolumeMount> find(List<VolumeMount> mounts, String container) {
    return mounts.stream().filter(mount -> mount.containerName().equals(container)).findFirst();
  }

  private List<JsonValue> mounts(Function<Volume, Optional<VolumeMount>> mountOf) {
    List<JsonValue> mounts = new ArrayList<>();
    for (Volume volume : storage.volumes()) {
      mountOf
          .apply(volume)
          .filter(_ -> !volume.isBlock())
          .ifPresent(one -> mounts.add(mount(volume.name(), one.path()).overlaidBy(one.options())));
    }
    return mounts;
  }

  private List<JsonValue> devices(Function<Volume, Optional<VolumeMount>> mountOf) {
    List<JsonValue> devices = new ArrayList<>();
    for (Volume volume : storage.volumes()) {
      mountOf
          .apply(volume)
          .filter(_ -> volume.isBlock())
          .ifPresent(one -> devices.add(device(volume.name(), one.path())));
    }
    return devices;
  }
}
