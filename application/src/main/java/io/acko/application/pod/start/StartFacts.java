package io.acko.application.pod.start;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.ClusterSettings;
import io.acko.domain.pod.start.ContainerRun;
import io.acko.domain.pod.start.DataPath;
import io.acko.domain.pod.start.MemberEntries;
import io.acko.domain.pod.start.StartSettings;
import io.acko.domain.pod.start.StoredData;

/** Reads what the start of a server depends on. It changes nothing. */
public record StartFacts(PodPorts ports) {
  public MemberEntries members() {
    return MemberEntries.of(ports::configMapEntry);
  }

  ConfLines rackConf() {
    return ConfLines.of(text(PodPaths.RACK_CONF));
  }

  public ContainerRun containerRun() {
    TextFiles files = ports.files();
    return new ContainerRun(
        ports.pod().name(),
        StoredData.of(
            StoredData.pathsToTest(members(), text(PodPaths.OWN_CONF)).stream()
                .map(this::dataPath)
                .toList()),
        new ContainerRun.Notes(
            files.exists(PersistedKey.MISSING_DATA_REPORTED.key()),
            files.exists(PersistedKey.CONF_USED.key()),
            isUnfilled(),
            text(PersistedKey.REFILL_OUTCOME.key())));
  }

  public boolean isUnfilled() {
    return ports.files().exists(PersistedKey.UNFILLED.key());
  }

  /** Returns the settings with which a server would start now. */
  public StartSettings settings(boolean isUnfilled) {
    return StartSettings.of(
        ports::configMapEntry,
        new ClusterSettings.Pod(
            ports.pod().name(), isUnfilled, text(PersistedKey.LAST_MINIMUM.key())),
        text(PodPaths.APPLIED_SETTINGS),
        text(PersistedKey.CONF_HASH.key()));
  }

  private DataPath dataPath(String path) {
    return new DataPath(
        path,
        ports.storage().kind(path),
        ports.storage().size(path),
        ports.storage().read(path, 0, 1).filter(bytes -> bytes.length > 0).map(bytes -> bytes[0]),
        ports.files().exists(path + PersistedKey.EMPTIED_DATA_FILE.key()),
        marker(DataPath.markerOf(path)));
  }

  /** A marker that cannot be read may have content. */
  private DataPath.FillMarker marker(String path) {
    if (!ports.files().exists(path)) {
      return DataPath.FillMarker.ABSENT;
    }
    return ports.files().read(path).filter(String::isEmpty).isPresent()
        ? DataPath.FillMarker.EMPTY
        : DataPath.FillMarker.STARTED;
  }

  String text(String path) {
    return ports.files().read(path).orElse("");
  }
}
