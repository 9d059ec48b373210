package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.conf.AccessAddresses;
import io.acko.domain.pod.conf.OwnConf;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.pod.conf.SourceConf;
import io.acko.domain.spec.ObjectNames;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@code aerospike.conf} of a simulated pod, before its server container edits it. */
public record InitialConf(ObjectStore store, StoredObject pod) {
  /** Stands for the address of a pod that has none yet. It is enough to validate a file. */
  private static final String NO_ADDRESS = "10.0.0.0";

  /** Returns the pod's address as its files have it. */
  static String address(StoredObject pod) {
    return pod.pod().address().isEmpty() ? NO_ADDRESS : pod.pod().address();
  }

  /** Returns what the init container knows. The name of a machine is also its address. */
  PodEnvironment environment() {
    ServerPodSpec spec = new ServerPodSpec(store, pod);
    Map<String, String> variables = variables(spec.container(ObjectNames.INIT_CONTAINER));
    variables.put("POD_IP", address(pod));
    variables.put("NODE_NAME", pod.pod().node());
    variables.put("NODE_IP", pod.pod().node());
    return PodEnvironment.of(
        variables, "", Optional.of("Aerospike Community Edition build " + spec.build()));
  }

  /** Returns the pod's name, and the variables of a container that have a fixed value. */
  Map<String, String> variables(JsonObject container) {
    Map<String, String> variables = new TreeMap<>(Map.of("POD_NAME", pod.key().name()));
    for (JsonObject variable : container.list("env").maps()) {
      variable
          .text("value")
          .ifPresent(value -> variables.put(variable.text("name").orElse(""), value));
    }
    return variables;
  }

  /**
   * Returns the file that the init container has written. If it has not, or if the pod has no such
   * container, returns {@link #ofNewPod}.
   */
  public Optional<OwnConf> in(VolumeFiles files) {
    Optional<String> hash = text(files, PersistedKey.CONF_HASH.key()).map(String::strip);
    return hash.flatMap(
            known ->
                text(files, PodPaths.OWN_CONF)
                    .map(text -> new OwnConf(text, known, pod.pod().confReport().orElse(""))))
        .or(this::ofNewPod);
  }

  private Optional<String> text(VolumeFiles files, String path) {
    return Optional.ofNullable(files.texts().get(id(pod, path)));
  }

  /** Returns the {@link VolumeFiles#id} of a file that ends with the pod. */
  static String id(StoredObject pod, String path) {
    return VolumeFiles.id(VolumeMounts.all(pod.uid().text()), path);
  }

  /** Returns what a new pod of this name would write now. Access addresses can be missing. */
  public Optional<OwnConf> ofNewPod() {
    JsonObject files = PodFiles.mounted(store, pod);
    return SourceConf.of(pod.key().name(), files::text).map(source -> filledIn(source, files));
  }

  /** Like {@link #ofNewPod}, but never with an earlier configuration that the pod has to keep. */
  public Optional<OwnConf> ofRack() {
    JsonObject files = PodFiles.inConfigMap(store, pod);
    return SourceConf.of("", files::text).map(source -> filledIn(source, files));
  }

  private OwnConf filledIn(SourceConf source, JsonObject files) {
    PodEnvironment environment = environment();
    return OwnConf.of(source, environment)
        .with(
            AccessAddresses.current(
                pod.annotation(ObjectNames.ADVERTISED_ADDRESSES).orElse(""),
                AccessAddresses.recorded(environment, files::text),
                StartupFiles.OPERATOR_TIMEOUT));
  }
}
