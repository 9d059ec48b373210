package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.pod.PodPaths;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ConfigMap and the annotations of a pod, at the paths at which a container mounts them. */
final class KubeletFiles implements SimulatedTextFiles.ProjectedPaths {
  private static final Pattern ANNOTATION = Pattern.compile("metadata\\.annotations\\['(.*)']");

  private final ProjectedFiles history;
  private final ObjectStore store;
  private final StoredObject pod;
  private final Supplier<Instant> time;

  /** The name of the annotation that each file shows, by path. */
  private final Map<String, String> annotations = new TreeMap<>();

  KubeletFiles(
      ProjectedFiles history,
      ObjectStore store,
      StoredObject pod,
      JsonObject container,
      Supplier<Instant> time) {
    this.history = history;
    this.store = store;
    this.pod = pod;
    this.time = time;
    for (JsonObject mount : container.list("volumeMounts").maps()) {
      pod.spec()
          .objects("volumes")
          .filter(volume -> volume.text("name").equals(mount.text("name")))
          .flatMap(volume -> volume.map("downwardAPI").objects("items"))
          .forEach(item -> addFile(mount.text("mountPath").orElse(""), item));
    }
  }

  private void addFile(String directory, JsonObject item) {
    Matcher field = ANNOTATION.matcher(item.text("fieldRef", "fieldPath").orElse(""));
    if (field.matches()) {
      annotations.put(directory + "/" + item.text("path").orElse(""), field.group(1));
    }
  }

  @Override
  public boolean covers(String path) {
    return path.startsWith(PodPaths.CONFIG_MAP) || annotations.containsKey(path);
  }

  @Override
  public boolean isDirectory(String path) {
    return annotations.keySet().stream().anyMatch(file -> file.startsWith(path + "/"));
  }

  /** The file of a missing annotation is empty. */
  @Override
  public Optional<String> read(String path) {
    String annotation = annotations.get(path);
    if (annotation != null) {
      // The annotations of a preflight pod never change, and have no history.
      Optional<String> text =
          pod.isPreflightPod()
              ? pod.annotation(annotation)
              : history.annotation(pod, annotation, time.get());
      return Optional.of(text.orElse(""));
    }
    StoredObject now = store.get(pod.key()).filter(one -> one.uid().equals(pod.uid())).orElse(pod);
    return history
        .configMap(now, PodFiles.inConfigMap(store, now), time.get())
        .text(path.substring(PodPaths.CONFIG_MAP.length()));
  }
}
