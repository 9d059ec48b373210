package io.acko.domain.manifest;

import static io.acko.domain.manifest.Fragments.annotationRef;
import static io.acko.domain.manifest.Fragments.append;
import static io.acko.domain.manifest.Fragments.device;
import static io.acko.domain.manifest.Fragments.downwardApiVolume;
import static io.acko.domain.manifest.Fragments.mount;
import static io.acko.domain.manifest.Fragments.readOnlyMount;
import static io.acko.domain.manifest.Fragments.volume;

import io.acko.domain.claim.ClaimMark;
import io.acko.domain.cluster.Mount;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.Storage;
import io.acko.domain.cluster.Volume;
import io.acko.domain.cluster.VolumeSource;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the volumes of a pod and the mounts and devices of its containers.
 *
 * @param needsAddresses whether the operator passes advertised addresses to the pod
 * @param mark names the volumes that may be initialized or wiped, if there are any
 */
record VolumeLayout(
    ObjectNames names,
    Storage storage,
    int rack,
    boolean needsAddresses,
    Optional<ClaimMark> mark) {

  private static final String CONFIG_MAP_VOLUME = "aerospike-config-map";
  private static final String CONFIG_VOLUME = "aerospike-config";
  private static final String COMMAND_VOLUME = "aerospike-order";
  private static final String PREPARE_DIRECTORY = "/volumes/";
  private static final MapValue CONFIG_MAP_MOUNT = readOnlyMount(CONFIG_MAP_VOLUME, "/configmap");
  private static final MapValue CONFIG_MOUNT = mount(CONFIG_VOLUME, "/etc/aerospike");

  /** The mounts with the volume script and its command. */
  static final List<Value> SCRIPT_MOUNTS =
      List.of(CONFIG_MAP_MOUNT, readOnlyMount(COMMAND_VOLUME, "/order"));

  /** The volumes of the pod that are not PVCs. */
  ListValue podVolumes() {
    List<Value> volumes = new ArrayList<>();
    for (Volume volume : storage.volumes()) {
      if (volume.source() instanceof VolumeSource.PassedThrough(String type, Value source)) {
        volumes.add(volume(volume.name(), type, source));
      }
    }
    volumes.add(
        volume(CONFIG_MAP_VOLUME, "configMap", MapValue.of("name", names.configMap(rack).name())));
    volumes.add(volume(CONFIG_VOLUME, "emptyDir", MapValue.EMPTY));
    // The kubelet updates a downward API file as soon as the annotation changes.
    if (needsAddresses) {
      MapValue field = annotationRef(ObjectNames.ADVERTISED);
      volumes.add(downwardApiVolume(ObjectNames.ADVERTISED_VOLUME, "addresses", field));
    }
    if (mark.isPresent()) {
      MapValue field = annotationRef(ObjectNames.VOLUME_ORDER).with("apiVersion", Value.of("v1"));
      volumes.add(downwardApiVolume(COMMAND_VOLUME, "order", field));
    }
    return ListValue.of(volumes);
  }

  ListValue serverMounts() {
    List<Value> mounts = mounts(Volume::aerospike);
    mounts.add(CONFIG_MOUNT);
    return ListValue.of(mounts);
  }

  List<Value> serverDevices() {
    return devices(Volume::aerospike);
  }

  ListValue initMounts() {
    List<Value> mounts = mounts(ofInitContainer(ObjectNames.INIT_CONTAINER));
    mounts.add(CONFIG_MAP_MOUNT);
    mounts.add(CONFIG_MOUNT);
    if (needsAddresses) {
      mounts.add(readOnlyMount(ObjectNames.ADVERTISED_VOLUME, "/advertised"));
    }
    return ListValue.of(mounts);
  }

  List<Value> initDevices() {
    return devices(ofInitContainer(ObjectNames.INIT_CONTAINER));
  }

  /** The mounts of the init container that initializes and wipes volumes. */
  ListValue prepareMounts() {
    List<Value> mounts = new ArrayList<>(SCRIPT_MOUNTS);
    mounts.add(CONFIG_MOUNT);
    preparedVolumes(false).forEach(name -> mounts.add(mount(name, PREPARE_DIRECTORY + name)));
    return ListValue.of(mounts);
  }

  List<MapValue> prepareDevices() {
    return preparedVolumes(true).map(name -> device(name, PREPARE_DIRECTORY + name)).toList();
  }

  private Stream<String> preparedVolumes(boolean block) {
    return storage.claims().stream()
        .filter(volume -> volume.isBlock() == block)
        .map(Volume::name)
        .filter(name -> mark.filter(one -> one.volumes().contains(name)).isPresent());
  }

  /** A sidecar of the user with the volumes that name it. */
  MapValue attachToSidecar(MapValue container) {
    String name = container.text("name").orElse("");
    return attach(container, volume -> find(volume.sidecars(), name));
  }

  /** An init container of the user with the volumes that name it. */
  MapValue attachToInit(MapValue container) {
    return attach(container, ofInitContainer(container.text("name").orElse("")));
  }

  private MapValue attach(MapValue container, Function<Volume, Optional<Mount>> mountOf) {
    MapValue mounted = append(container, "volumeMounts", mounts(mountOf));
    return append(mounted, "volumeDevices", devices(mountOf));
  }

  private static Function<Volume, Optional<Mount>> ofInitContainer(String container) {
    return volume -> find(volume.initContainers(), container);
  }

  private static Optional<Mount> find(List<Mount> mounts, String container) {
    return mounts.stream().filter(mount -> mount.containerName().equals(container)).findFirst();
  }

  private List<Value> mounts(Function<Volume, Optional<Mount>> mountOf) {
    List<Value> mounts = new ArrayList<>();
    for (Volume volume : storage.volumes()) {
      mountOf
          .apply(volume)
          .filter(_ -> !volume.isBlock())
          .ifPresent(one -> mounts.add(mount(volume.name(), one.path()).overlaidBy(one.options())));
    }
    return mounts;
  }

  private List<Value> devices(Function<Volume, Optional<Mount>> mountOf) {
    List<Value> devices = new ArrayList<>();
    for (Volume volume : storage.volumes()) {
      mountOf
          .apply(volume)
          .filter(_ -> volume.isBlock())
          .ifPresent(one -> devices.add(device(volume.name(), one.path())));
    }
    return devices;
  }
}
