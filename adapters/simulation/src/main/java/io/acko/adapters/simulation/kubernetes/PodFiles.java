package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.EarlierConfigurations;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configuration files that a pod's server starts with. */
public final class PodFiles {
  private PodFiles() {}

  /**
   * Returns the files that the init container copied. If it has copied none, returns the files in
   * the pod's annotations, or else the current ConfigMap data.
   */
  public static JsonObject of(ObjectStore store, StoredObject pod) {
    if (!pod.pod().configFiles().isEmpty()) {
      return pod.pod().configFiles();
    }
    JsonObject annotated = annotated(pod.metadata().map("annotations").texts());
    if (!annotated.isEmpty()) {
      return annotated;
    }
    return ofNewPod(store, pod);
  }

  /** Returns the files that the init container of a new pod with this name would copy now. */
  public static JsonObject ofNewPod(ObjectStore store, StoredObject pod) {
    return copiedBy(pod.key().name(), inConfigMap(store, pod));
  }

  /**
   * Returns the data of a ConfigMap as a pod's init container uses it. If the pod must keep its
   * earlier configuration, that file and its hash take the place of the present ones.
   */
  public static JsonObject copiedBy(String pod, JsonObject data) {
    String prefix = pod + " " + EarlierConfigurations.KEEP + " ";
    return data.text(StartupFiles.EARLIER_CONFIGURATIONS).stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .flatMap(
            seal ->
                data.text(StartupFiles.earlierConfiguration(seal.split(" ", 2)[0])).stream()
                    .map(file -> Map.of("aerospike.conf", file, ConfigHash.KEY, seal)))
        .findFirst()
        .map(earlier -> data.overlaidBy(JsonObject.ofTexts(earlier)))
        .orElse(data);
  }

  /** Returns the current data of the ConfigMap that the pod mounts; empty if there is none. */
  public static JsonObject inConfigMap(ObjectStore store, StoredObject pod) {
    return pod.spec().list("volumes").maps().stream()
        .flatMap(volume -> volume.text("configMap", "name").stream())
        .flatMap(name -> store.get(pod.key().sibling(ObjectKind.CONFIG_MAP.kind(), name)).stream())
        .map(map -> map.body().map("data"))
        .filter(data -> data.get("aerospike.conf").isPresent())
        .findFirst()
        .orElse(JsonObject.EMPTY);
  }

  /**
   * Returns the files in the annotations of a preflight pod, which is a short-lived pod that tests
   * a change. The result is empty for other pods.
   */
  public static JsonObject annotated(Map<String, String> annotations) {
    Map<String, String> files = new TreeMap<>();
    annotations.forEach(
        (name, text) -> {
          if (name.startsWith(ObjectNames.PREFLIGHT_FILE)) {
            files.put(name.substring(ObjectNames.PREFLIGHT_FILE.length()), text);
          }
        });
    return JsonObject.ofTexts(files);
  }

  /** Returns the access addresses in the pod's annotation, or else those that its files record. */
  public static String addresses(StoredObject pod, JsonObject files) {
    return annotatedAddresses(pod)
        .orElseGet(
            () ->
                Stream.concat(
                        pairs(files, StartupFiles.POD_ADDRESSES, pod.key().name()),
                        pairs(files, StartupFiles.NODE_ADDRESSES, pod.pod().node()))
                    .collect(Collectors.joining(" ")));
  }

  /**
   * Returns the access addresses in the pod's annotation. An empty annotation counts as missing,
   * because the real init container cannot distinguish the two cases.
   */
  static Optional<String> annotatedAddresses(StoredObject pod) {
    return pod.annotation(ObjectNames.ADVERTISED_ADDRESSES).filter(text -> !text.isEmpty());
  }

  /** Returns the {@code PLACEHOLDER=value} pairs from the file's lines that start with the name. */
  private static Stream<String> pairs(JsonObject files, String file, String name) {
    return files
        .text(file)
        .orElse("")
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .flatMap(line -> Stream.of(line.split(" ", -1)))
        .filter(word -> word.contains("="));
  }
}
