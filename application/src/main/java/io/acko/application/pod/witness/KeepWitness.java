package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.witness.ClusterSighting;
import io.acko.domain.pod.witness.UnwatchedMark;
import io.acko.domain.pod.witness.WitnessAttempts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the pod's own server once a second, and keeps the witnesses on its volumes true. It also
 * notes the server's {@code min-cluster-size} for the pod's next server. The task ends only if the
 * pod stores no records.
 */
public final class KeepWitness implements PodTask<Boolean> {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final PodPorts ports;
  private final OwnServer server;
  private final List<NamespaceKeeper> namespaces;
  private final Map<PersistedKey, String> noted = new TreeMap<>();

  /** Whether the server has run with an earlier agent, or without one. */
  private final boolean isResumed;

  private ClusterSighting cluster = ClusterSighting.NONE;
  private WitnessAttempts attempts = WitnessAttempts.DUE;
  private WitnessAttempts fillAttempts = WitnessAttempts.DUE;
  private boolean hasResponded;
  private boolean isWatching;

  public KeepWitness(PodPorts ports) {
    this.ports = ports;
    this.server = new OwnServer(ports, OwnServer.USUAL_TIMEOUT);
    Optional<String> counts = ports.files().read(PersistedKey.TIMEOUT_COUNTS.key());
    this.isResumed = counts.isPresent();
    this.namespaces =
        ports.ownConf().storedNamespaces().stream()
            .map(namespace -> new NamespaceKeeper(ports, namespace, counts))
            .toList();
  }

  /**
   * Returns whether the task has brought the notes up to date, and has neither hung nor failed to
   * write one since. A server that stops responding does not change that.
   */
  public boolean isWatching() {
    return isWatching;
  }

  @Override
  public Next<Boolean> step() {
    if (namespaces.isEmpty()) {
      return new Done<>(true);
    }
    Duration start = ports.clock().elapsed();
    Next<Boolean> next = round();
    if (server.takeSilence()) {
      // The next response cannot tell when a delete timed out, or when the cluster changed.
      namespaces.forEach(NamespaceKeeper::onGap);
    }
    if (UnwatchedMark.hasHung(start, ports.clock().elapsed())) {
      // What the round has read is outdated, so only a new, complete one counts.
      isWatching = false;
      namespaces.forEach(NamespaceKeeper::onGap);
      return new Wait<>(PERIOD);
    }
    return next;
  }

  private Next<Boolean> round() {
    Optional<Integer> minimum =
        server
            .ask("get-config:context=service")
            .fields()
            .flatMap(settings -> settings.number(ServerConfig.MIN_CLUSTER_SIZE).known());
    if (minimum.isEmpty()) {
      return new Wait<>(PERIOD);
    }
    removeMarkersOfErasure();
    note(PersistedKey.LAST_MINIMUM, minimum.get() + "\n");
    if (!followCluster()) {
      return new Wait<>(PERIOD);
    }
    boolean isSettled = true;
    for (NamespaceKeeper namespace : namespaces) {
      isSettled &= checkWrites(namespace, minimum.get());
    }
    if (isSettled) {
      isWatching = true;
    } else if (namespaces.stream().anyMatch(NamespaceKeeper::isNoteMissing)) {
      // The mark of an unwatched server has its own block, so it can take the place of the note.
      isWatching = false;
    }
    note(PersistedKey.TIMEOUT_COUNTS, counts());
    isSettled &= recordWitness(minimum.get());
    namespaces.forEach(NamespaceKeeper::announceNextStart);
    return isSettled && namespaces.stream().noneMatch(NamespaceKeeper::isInDoubt)
        ? new Idle<>(PERIOD)
        : new Wait<>(PERIOD);
  }

  /** A server opens its port after it has written the headers of its files. */
  private void removeMarkersOfErasure() {
    if (!hasResponded) {
      paths().forEach(path -> ports.files().delete(path + PersistedKey.EMPTIED_DATA_FILE.key()));
      hasResponded = true;
    }
  }

  private void note(PersistedKey file, String text) {
    if (!text.equals(noted.get(file)) && ports.files().write(file.key(), text)) {
      noted.put(file, text);
    }
  }

  private String counts() {
    return namespaces.stream().map(NamespaceKeeper::savedCounts).collect(Collectors.joining());
  }

  /** Returns false if the server has not responded. */
  private boolean followCluster() {
    InfoReply reply = server.ask(OwnServer.CLUSTER_KEY);
    Optional<String> key = reply.clusterKey();
    if (reply.text().isEmpty() || cluster.isStill(key)) {
      return reply.text().isPresent();
    }
    Optional<Integer> size =
        key.isEmpty()
            ? Optional.of(0)
            : server.ask("statistics").fields().flatMap(all -> all.number("cluster_size").known());
    if (size.isEmpty()) {
      return false;
    }
    Duration now = ports.clock().elapsed();
    namespaces.forEach(one -> one.onClusterChange(cluster, key, size.get(), now));
    if (key.isPresent()) {
      cluster =
          isResumed && cluster.equals(ClusterSighting.NONE)
              ? ClusterSighting.resumed(key.get(), size.get())
              : cluster.joined(key.get(), size.get(), now);
      attempts = WitnessAttempts.DUE;
      fillAttempts = WitnessAttempts.DUE;
    } else {
      cluster = cluster.lost(now);
    }
    return true;
  }

  /** Returns whether the notes of the namespace are up to date. */
  private boolean checkWrites(NamespaceKeeper keeper, int minimum) {
    if (keeper.isInDoubt()) {
      keeper.examineDoubt(cluster, cluster.isStill(server.ask(OwnServer.STABLE_KEY).clusterKey()));
    }
    InfoReply reply = server.ask("namespace/" + keeper.namespace().name());
    // An error has no fields, so it does not show that each write has all its replicas.
    Optional<InfoFields> fields =
        reply.fields().or(() -> reply.text().flatMap(_ -> InfoFields.read("", ';').known()));
    if (fields.isEmpty()) {
      return false;
    }
    if (keeper.onResponse(fields.get(), minimum, cluster, ports.clock().elapsed())) {
      attempts = WitnessAttempts.DUE;
      fillAttempts = WitnessAttempts.DUE;
    }
    return !keeper.isNoteMissing();
  }

  /** Returns whether nothing is left to do until the server reports something new. */
  private boolean recordWitness(int minimum) {
    if (!attempts.arePending(minimum)) {
      return true;
    }
    InfoReply reply = server.ask(OwnServer.STABLE_KEY);
    if (reply.clusterKey().isPresent()) {
      attempts = attempts.after(() -> new RecordWitness(ports).run());
      return !attempts.arePending(minimum);
    }
    // A server names no key here until it has rebalanced, which takes seconds on a busy machine.
    // Its statistics show the new cluster at once, so this attempt does not wait for the key.
    if (reply.text().isPresent() && fillAttempts.arePending(minimum)) {
      fillAttempts = fillAttempts.after(() -> new RecordFillWitness(ports).afterJoin());
      return !fillAttempts.arePending(minimum) || cluster.key().isEmpty();
    }
    return reply.text().isPresent();
  }

  private Stream<String> paths() {
    return namespaces.stream().flatMap(one -> one.namespace().paths().stream());
  }
}
