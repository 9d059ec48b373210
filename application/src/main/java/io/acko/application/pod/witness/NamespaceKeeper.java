package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.observation.NextStart;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.ClusterSighting;
import io.acko.domain.pod.witness.CountComparison;
import io.acko.domain.pod.witness.LateDeleteWatch;
import io.acko.domain.pod.witness.NoteChange;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.TimeoutCounts;
import io.acko.domain.pod.witness.WitnessRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The part of {@link KeepWitness} that concerns the notes of one namespace. */
final class NamespaceKeeper {
  private final PodPorts ports;
  private final String pod;
  private final StoredNamespace namespace;
  private final WitnessFiles files;
  private LateDeleteWatch lateDeletes;
  private TimeoutCounts savedCounts;
  private Optional<NextStart> announced = Optional.empty();
  private boolean isNoteMissing;
  private boolean followsGap;
  private boolean canWriteAlone;

  NamespaceKeeper(PodPorts ports, StoredNamespace namespace, Optional<String> countsFile) {
    this.followsGap = countsFile.isPresent();
    this.savedCounts = TimeoutCounts.parse(namespace.name(), countsFile.orElse(""));
    this.lateDeletes = LateDeleteWatch.from(savedCounts);
    this.ports = ports;
    this.pod = ports.pod().name();
    this.namespace = namespace;
    this.files = new WitnessFiles(ports);
  }

  StoredNamespace namespace() {
    return namespace;
  }

  /** Returns this namespace's lines of the file with the counts. */
  String savedCounts() {
    return savedCounts.text(namespace.name());
  }

  boolean isInDoubt() {
    return lateDeletes.doubt().isPresent();
  }

  /** Tries to refute an open doubt. The next response then ends it. */
  void examineDoubt(ClusterSighting cluster, boolean isStable) {
    if (!isStable) {
      lateDeletes = lateDeletes.whileUnstable(ports.clock().elapsed());
    } else if (lateDeletes.isDueForComparison(ports.clock().elapsed())) {
      List<CountComparison.Reading> readings =
          new ReadCounts(ports, namespace.name(), cluster).run();
      lateDeletes = lateDeletes.afterComparison(readings, ports.clock().elapsed());
    }
  }

  /** Tells the operator what the notes would let the pod do at its next start. */
  void announceNextStart() {
    NextStart next = lateDeletes.nextStart(files.read(namespace), ports.clock().elapsed());
    if (!announced.equals(Optional.of(next))
        && new AgentNotes(ports).expect(namespace.name(), next)) {
      announced = Optional.of(next);
      ports.log().say("aerospike-surplus: namespace " + namespace.name() + " " + next.text());
    }
  }

  /** Returns whether the last change of the note of late deletes has failed, as on a full disk. */
  boolean isNoteMissing() {
    return isNoteMissing;
  }

  /** Takes a change of the cluster. The key is empty and the size 0 if the server has none. */
  void onClusterChange(ClusterSighting old, Optional<String> key, int size, Duration now) {
    take(lateDeletes.onClusterChange(old, size, now));
    key.flatMap(joined -> WitnessRules.onNewCluster(pod, old.key(), joined, files.read(namespace)))
        .ifPresent(this::apply);
  }

  /** Takes a response to {@code namespace/NAME}. Returns whether a new witness is due. */
  boolean onResponse(InfoFields fields, int minimum, ClusterSighting cluster, Duration now) {
    StoredNotes notes = files.read(namespace);
    boolean wasInDoubt = isInDoubt();
    take(
        followsGap
            ? lateDeletes.afterGap(pod, fields, notes, cluster, now)
            : lateDeletes.onResponse(pod, fields, notes, cluster, now));
    followsGap = false;
    boolean couldWriteAlone = canWriteAlone;
    canWriteAlone = WitnessRules.canWriteAlone(minimum, fields);
    if (canWriteAlone) {
      WitnessRules.whileWritingAlone(files.read(namespace)).ifPresent(this::apply);
    }
    return (couldWriteAlone && !canWriteAlone) || (wasInDoubt && !isInDoubt());
  }

  /** Takes a time in which the server was not watched. */
  void onGap() {
    followsGap = true;
  }

  private void take(LateDeleteWatch.Step step) {
    lateDeletes = step.next();
    savedCounts = lateDeletes.countsToSave(savedCounts);
    isNoteMissing = step.change().filter(change -> !files.apply(namespace, change)).isPresent();
  }

  private void apply(NoteChange change) {
    files.apply(namespace, change);
  }
}
