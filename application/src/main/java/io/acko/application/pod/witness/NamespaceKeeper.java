package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.ClusterSighting;
import io.acko.domain.pod.witness.LateDeleteWatch;
import io.acko.domain.pod.witness.NoteChange;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.TimeoutCounts;
import io.acko.domain.pod.witness.WitnessRules;
import java.time.Duration;
import java.util.Optional;

/** The part of {@link KeepWitness} that concerns the notes of one namespace. */
final class NamespaceKeeper {
  private final String pod;
  private final StoredNamespace namespace;
  private final WitnessFiles files;
  private LateDeleteWatch lateDeletes;
  private TimeoutCounts savedCounts;
  private boolean isNoteMissing;
  private boolean followsGap;
  private boolean canWriteAlone;

  NamespaceKeeper(PodPorts ports, StoredNamespace namespace, Optional<String> countsFile) {
    this.followsGap = countsFile.isPresent();
    this.savedCounts = TimeoutCounts.parse(namespace.name(), countsFile.orElse(""));
    this.lateDeletes = LateDeleteWatch.from(savedCounts);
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

  boolean isInQuestion(Duration now) {
    return lateDeletes.isInQuestion(now);
  }

  /** Returns whether the last change of the note of late deletes has failed, as on a full disk. */
  boolean isNoteMissing() {
    return isNoteMissing;
  }

  /** Returns whether nothing is left to do until the server reports something new. */
  boolean isSettled(Duration now) {
    return !isInQuestion(now) && !isNoteMissing;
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
    take(
        followsGap
            ? lateDeletes.afterGap(pod, fields, notes, now)
            : lateDeletes.onResponse(pod, fields, notes, cluster, now));
    followsGap = false;
    boolean couldWriteAlone = canWriteAlone;
    canWriteAlone = WitnessRules.canWriteAlone(minimum, fields);
    if (canWriteAlone) {
      WitnessRules.whileWritingAlone(files.read(namespace)).ifPresent(this::apply);
    }
    return couldWriteAlone && !canWriteAlone;
  }

  /** Takes a time in which the server was not watched. */
  void onGap() {
    followsGap = true;
  }

  void onAllMembersResponded() {
    lateDeletes = lateDeletes.afterAllMembersResponded();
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
