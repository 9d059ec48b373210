package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.migration.HoldDeadline;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The files that a pod sees in its ConfigMap and downward API volumes. The kubelet updates these
 * files with a delay. This class schedules no events for the updates. Instead, it keeps the history
 * of the objects, and computes what the files contained at a given time.
 */
public final class ProjectedFiles implements StoreChange.Listener {
  /** The kubelet's default {@code syncFrequency}. */
  public static final Duration SYNC_PERIOD = Duration.ofMinutes(1);

  private static final Duration ANNOTATION_DELAY = Duration.ofSeconds(1);

  private final SimulationEngine engine;
  private final Map<String, NavigableMap<Instant, JsonObject>> configMaps = new TreeMap<>();

  /**
   * The history of each pod's annotations, by pod UID and then by the time at which the pod can
   * read them. The time of a pod's first entry counts as the time at which its volumes were
   * mounted.
   */
  private final Map<String, NavigableMap<Instant, JsonObject>> annotations = new TreeMap<>();

  /** When the pod's first init container last ran, by pod UID. Its files were current then. */
  private final Map<String, Instant> initializations = new TreeMap<>();

  public ProjectedFiles(SimulationEngine engine) {
    this.engine = engine;
  }

  @Override
  public void changed(StoreChange change) {
    StoredObject object = change.after();
    if (change.isOf(ObjectKind.CONFIG_MAP.kind())) {
      configMaps
          .computeIfAbsent(object.key().toString(), _ -> new TreeMap<>())
          .put(engine.now(), object.body().map("data"));
    } else if (change.isOfDatabasePod() && !object.pod().node().isEmpty()) {
      var history = annotations.computeIfAbsent(object.uid().text(), _ -> new TreeMap<>());
      history.put(
          history.isEmpty() ? engine.now() : engine.now().plus(ANNOTATION_DELAY),
          object.metadata().map("annotations"));
      PodState before = change.before().pod();
      if (before.confReport().isEmpty() || before.nodeUnreachable()) {
        initializations.put(object.uid().text(), engine.now());
      }
    }
  }

  /**
   * Returns the data of the ConfigMap as the pod reads it at a time that is not later than now. In
   * a container that has restarted, that copy can be as old as {@link #SYNC_PERIOD}.
   *
   * @param current the present data of the ConfigMap
   */
  public JsonObject configMap(StoredObject pod, JsonObject current, Instant time) {
    Instant initialized = initializations.get(pod.uid().text());
    if (initialized == null || pod.pod().confReport().isEmpty()) {
      return current;
    }
    Instant synced = Collections.max(List.of(initialized, lastSync(pod, time)));
    return configMapAt(pod, synced).orElse(current);
  }

  /** Returns an annotation as the pod can read it at this time. */
  public Optional<String> annotation(StoredObject pod, String name, Instant time) {
    return valueAt(annotations.get(pod.uid().text()), time).flatMap(all -> all.text(name));
  }

  /**
   * Returns how long migrations may be held (paused), according to the pod's files. Zero forbids
   * holds, and empty means no deadline.
   */
  public Optional<Duration> migrationHold(StoredObject pod, Instant time) {
    Optional<String> entry = configMapEntry(pod, StartupFiles.MIGRATION_HOLD, time);
    String annotation = annotation(pod, ObjectNames.MIGRATION_HOLD, time).orElse("");
    return HoldDeadline.of(Optional.of(annotation), entry, entry.isEmpty()).time();
  }

  /** Returns an entry as it was at the pod's last sync, even if it has been removed since. */
  Optional<String> configMapEntry(StoredObject pod, String key, Instant time) {
    return annotations.containsKey(pod.uid().text())
        ? configMapAt(pod, lastSync(pod, time)).flatMap(data -> data.text(key))
        : Optional.empty();
  }

  private Instant lastSync(StoredObject pod, Instant time) {
    Instant mounted = Objects.requireNonNull(annotations.get(pod.uid().text())).firstKey();
    return time.minusMillis(Duration.between(mounted, time).toMillis() % SYNC_PERIOD.toMillis());
  }

  private Optional<JsonObject> configMapAt(StoredObject pod, Instant time) {
    return pod.spec().list("volumes").maps().stream()
        .flatMap(volume -> volume.text("configMap", "name").stream())
        .map(name -> pod.key().sibling(ObjectKind.CONFIG_MAP.kind(), name))
        .flatMap(configMap -> valueAt(configMaps.get(configMap.toString()), time).stream())
        .filter(data -> data.has("aerospike.conf"))
        .findFirst();
  }

  private static <T> Optional<T> valueAt(@Nullable NavigableMap<Instant, T> history, Instant time) {
    return Optional.ofNullable(history).map(all -> all.floorEntry(time)).map(Map.Entry::getValue);
  }
}
