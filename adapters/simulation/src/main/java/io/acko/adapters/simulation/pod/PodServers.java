package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.observation.WaitingServers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The server processes in the pods, as other processes can find them. */
public final class PodServers {
  /** A server with its pod and its info handler. */
  public record Running(ObjectKey pod, Server server, InfoHandler handler) {}

  private final TreeMap<String, Running> byPodUid = new TreeMap<>();

  /** The servers that have the locks of their data files. Such a server can outlive its pod. */
  private final List<Server> lockHolders = new ArrayList<>();

  private final List<ContainerLocks> agentLocks = new ArrayList<>();

  private boolean ignoresImageVersion;

  public void add(StoredObject pod, Running process) {
    byPodUid.put(pod.uid().text(), process);
  }

  public Optional<Running> remove(StoredObject pod) {
    return Optional.ofNullable(byPodUid.remove(pod.uid().text()));
  }

  /** Returns the pod's server. It may have been killed without the kubelet noticing it. */
  public Optional<Running> of(StoredObject pod) {
    return Optional.ofNullable(byPodUid.get(pod.uid().text()));
  }

  public Stream<Running> all() {
    return byPodUid.values().stream();
  }

  /** Lets a server keep the locks of its data files until it ends. */
  public void lockFilesOf(Server server) {
    lockHolders.removeIf(one -> !one.isRunning());
    lockHolders.add(server);
  }

  public Stream<Server> lockHolders() {
    return lockHolders.stream().filter(Server::isRunning);
  }

  void addAgentLocks(ContainerLocks locks) {
    agentLocks.removeIf(one -> one.equals(locks) || one.hasNone());
    agentLocks.add(locks);
  }

  /** Returns whether a server or an agent has locked the data file that a path leads to. */
  public boolean isLocked(VolumeMounts mounts, String path) {
    if (agentLocks.stream().anyMatch(locks -> locks.has(VolumeFiles.id(mounts, path)))) {
      return true;
    }
    return lockHolders()
        .map(Server::startParameters)
        .filter(holder -> holder.mounts().volume(path).equals(mounts.volume(path)))
        .anyMatch(holder -> holder.dataFiles().contains(path));
  }

  /** Lets every server wait silently as version 8.2 does, whatever version its image names. */
  public void waitSilently() {
    ignoresImageVersion = true;
  }

  /** Returns whether the server listens, but is one of the {@link WaitingServers}. */
  public boolean isSilent(Server server) {
    return server.isOpen()
        && server.clusterView().clusterGeneration() == 0
        && waitsSilently(server);
  }

  public boolean waitsSilently(Server server) {
    return ignoresImageVersion
        || WaitingServers.occurIn(
            ServerVersion.parse(server.startParameters().build()).orElseThrow());
  }
}
