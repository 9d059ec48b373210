package io.acko.application.pod;

import io.acko.application.port.pod.DataStorage;
import io.acko.application.port.pod.PodClock;
import io.acko.application.port.pod.PodLog;
import io.acko.application.port.pod.PodNetwork;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PodPaths;
import java.util.List;
import java.util.Optional;

/** Everything that one process of a pod's agent can see and do. */
public record PodPorts(
    PodIdentity pod,
    TextFiles files,
    DataStorage storage,
    PodNetwork network,
    PodClock clock,
    PodLog log) {

  /** Reads an entry of the pod's copy of the ConfigMap. */
  public Optional<String> configMapEntry(String key) {
    return files.read(PodPaths.inConfigMap(key));
  }

  /** Reads the configuration of the pod's own server. A missing file has no lines. */
  public ConfLines ownConf() {
    return ConfLines.of(files.read(PodPaths.OWN_CONF).orElse(""));
  }

  /** Returns the hosts of the other pods that the ConfigMap names as seeds now. */
  public List<String> peers() {
    return ConfLines.of(files.read(PodPaths.RACK_CONF).orElse("")).peersOf(pod);
  }
}
