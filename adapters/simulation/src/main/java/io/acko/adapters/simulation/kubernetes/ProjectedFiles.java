package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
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
  private static final Pattern SECONDS = Pattern.compile("0|[1-9][0-9]{0,11}");

  private final SimulationEngine engine;
  private final Map<String, NavigableMap<Instant, JsonObject>> configMaps = new TreeMap<>();

  /**
   * The history of each pod's migration hold annotation, by pod UID and then by the time at which
   * the pod can read the value. The time of a pod's first entry counts as the time at which its
   * volumes were mounted.
   */
  private final Map<String, NavigableMap<Instant, Optional<String>>> holdAnnotations =
      new TreeMap<>();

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
      var history = holdAnnotations.computeIfAbsent(object.uid().text(), _ -> new TreeMap<>());
      history.put(
          history.isEmpty() ? engine.now() : engine.now().plus(ANNOTATION_DELAY),
          object.annotation(ObjectNames.MIGRATION_HOLD));
    }
  }

  /**
   * Returns how long migrations may be held (paused), according to the pod's files. Zero forbids
   * holds, and empty means no deadline.
   */
  public Optional<Duration> migrationHold(StoredObject pod, Instant time) {
    return migrationHold(
        valueAt(holdAnnotations.get(pod.uid().text()), time).orElse(Optional.empty()).orElse(""),
        () -> configMapEntry(pod, StartupFiles.MIGRATION_HOLD, time));
  }

  /**
   * Reads the deadline of a hold from the annotation, or else from the ConfigMap entry, as the
   * migration agent's script does. A value that is not a number means no deadline.
   */
  public static Optional<Duration> migrationHold(
      String annotation, Supplier<Optional<String>> configMapEntry) {
    String text = annotation.isEmpty() ? configMapEntry.get().orElse("0") : annotation;
    return SECONDS.matcher(text).matches()
        ? Optional.of(Duration.ofSeconds(Long.parseLong(text)))
        : Optional.empty();
  }

  /** Returns an entry as it was at the pod's last sync, even if it has been removed since. */
  Optional<String> configMapEntry(StoredObject pod, String key, Instant time) {
    var history = holdAnnotations.get(pod.uid().text());
    if (history == null) {
      return Optional.empty();
    }
    long sinceMountMillis = Duration.between(history.firstKey(), time).toMillis();
    Instant synced = time.minusMillis(sinceMountMillis % SYNC_PERIOD.toMillis());
    return pod.spec().list("volumes").maps().stream()
        .flatMap(volume -> volume.text("configMap", "name").stream())
        .map(name -> pod.key().sibling(ObjectKind.CONFIG_MAP.kind(), name))
        .flatMap(configMap -> valueAt(configMaps.get(configMap.toString()), synced).stream())
        .flatMap(data -> data.text(key).stream())
        .findFirst();
  }

  private static <T> Optional<T> valueAt(@Nullable NavigableMap<Instant, T> history, Instant time) {
    return Optional.ofNullable(history).map(all -> all.floorEntry(time)).map(Map.Entry::getValue);
  }
}
