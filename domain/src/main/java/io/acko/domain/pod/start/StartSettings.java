package io.acko.domain.pod.start;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.state.topology.SurplusRecords;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings that have changed since the init container wrote {@code aerospike.conf}. Each start
 * of the server writes them into the file.
 *
 * @param applied the settings that the operator has changed without a restart
 * @param cluster empty if the pod cannot read the rack's configuration
 * @param committingAll the lines of {@link StartupFiles#COMMIT_ALL_NAMESPACES}
 * @param resolvingByTime the lines of {@link StartupFiles#BY_TIME_NAMESPACES}
 */
public record StartSettings(
    List<AppliedSettings.Setting> applied,
    Optional<ClusterSettings> cluster,
    List<String> committingAll,
    List<String> resolvingByTime) {
  /** The copy of the configuration for a server that starts with emptied namespaces. */
  public static final String EMPTIED_CONF = PodPaths.OWN_CONF + ".emptied";

  public StartSettings {
    applied = List.copyOf(applied);
    committingAll = List.copyOf(committingAll);
    resolvingByTime = List.copyOf(resolvingByTime);
  }

  /**
   * Collects the settings.
   *
   * @param configMap returns the text of the ConfigMap entry with a given key
   * @param annotation the text of the pod's annotation with the {@link AppliedSettings}
   * @param copiedHash the hash of the file that the init container has copied
   */
  public static StartSettings of(
      Function<String, Optional<String>> configMap,
      ClusterSettings.Pod pod,
      String annotation,
      String copiedHash) {
    List<String> lines = MemberEntries.linesOf(annotation);
    // After a reboot, the init container may have copied a newer file.
    boolean isForThisFile =
        !lines.isEmpty()
            && lines.getFirst().equals(AppliedSettings.FILE + " " + copiedHash.strip());
    return new StartSettings(
        isForThisFile ? AppliedSettings.settingsIn(lines) : List.of(),
        configMap
            .apply(PersistedKey.AEROSPIKE_CONF.key())
            .map(conf -> ClusterSettings.of(ConfLines.of(conf), MemberEntries.of(configMap), pod)),
        MemberEntries.linesOf(configMap.apply(StartupFiles.COMMIT_ALL_NAMESPACES).orElse("")),
        MemberEntries.linesOf(configMap.apply(StartupFiles.BY_TIME_NAMESPACES).orElse("")));
  }

  /** Returns the text of {@code aerospike.conf} with these settings. */
  public String applyTo(String conf) {
    ConfEdits edits = ConfEdits.NONE;
    for (AppliedSettings.Setting setting : applied) {
      edits = edits.with(setting.section(), setting.name(), valuesOf(setting));
    }
    if (cluster.isPresent()) {
      edits = cluster.get().addTo(edits);
    }
    // A pod may only discard its records if each write that it has acknowledged has reached the
    // other servers.
    for (String name : committingAll) {
      edits = edits.withDefault("namespace/" + name, CommitLevel.SETTING, CommitLevel.ALL);
    }
    // A cluster from the Go operator gets this default while its pods run.
    for (String name : resolvingByTime) {
      edits =
          edits.withDefault(
              "namespace/" + name, ConflictResolution.SETTING, ConflictResolution.BY_TIME);
    }
    return edits.applyTo(conf);
  }

  /** The log levels {@code any=info,hb=debug} become one line for each context. */
  private static List<String> valuesOf(AppliedSettings.Setting setting) {
    return setting.section().startsWith("logging/")
        ? List.of(setting.value().replace('=', ' ').split(",", -1))
        : List.of(setting.value());
  }

  /**
   * Returns the text for {@link #EMPTIED_CONF}. A setting in it tells the operator which namespaces
   * start empty. That setting must not reach the next start, so it is not in the pod's own file.
   */
  public static String markEmptied(String conf, List<String> namespaces) {
    ConfEdits edits = ConfEdits.NONE;
    for (String name : namespaces) {
      edits =
          edits.with("namespace/" + name + "/storage-engine", SurplusRecords.MARKER, List.of("1"));
    }
    return edits.applyTo(conf);
  }
}
