package io.acko.application.pod.start;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.pod.witness.UnwatchedMarks;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.migration.MigrationStateFile;
import io.acko.domain.pod.start.ClusterSettings;
import io.acko.domain.pod.start.ContainerRun;
import io.acko.domain.pod.start.DataPath;
import io.acko.domain.pod.start.MemberEntries;
import io.acko.domain.pod.start.StartOrder;
import io.acko.domain.pod.start.StartSettings;
import io.acko.domain.pod.start.WaitReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Prepares one start of a pod's server, in this order:
 *
 * <ol>
 *   <li>It tests the data files, and reports one that is missing.
 *   <li>It waits for the other servers, if the pod lacks current records or a minimum.
 *   <li>It discards surplus records.
 *   <li>It writes the settings that have changed into {@code aerospike.conf}.
 * </ol>
 */
public final class PrepareServer implements PodTask<StartOrder> {
  private final PodPorts ports;
  private final TextFiles files;
  private final StartFacts facts;
  private final UnfilledMarkers markers;
  private final Function<PodPorts, PodTask<?>> discardSurplus;

  /**
   * Creates the task.
   *
   * @param discardSurplus creates the task that discards surplus records, and lists the emptied
   *     namespaces in {@link PersistedKey#EMPTIED_NAMESPACES}
   */
  public PrepareServer(PodPorts ports, Function<PodPorts, PodTask<?>> discardSurplus) {
    this.ports = ports;
    this.discardSurplus = discardSurplus;
    files = ports.files();
    facts = new StartFacts(ports);
    markers = new UnfilledMarkers(files);
  }

  @Override
  public Next<StartOrder> step() {
    // The readiness probe waits for the first migration of each server process.
    files.delete(PersistedKey.JOINED.key());
    // Until the server has responded once, no probe may take its silence for a hang.
    files.write(PersistedKey.UNANSWERED.key(), "");
    new AgentNotes(ports).endWait();
    ContainerRun run = facts.containerRun();
    Optional<String> report = run.report(facts.members());
    // Without the note, every run would end with the report, and no server would ever start.
    if (report.isPresent() && files.write(PersistedKey.MISSING_DATA_REPORTED.key(), "")) {
      ports.log().say(report.get());
      return new Done<>(new StartOrder.EndContainer(report.get()));
    }
    files.delete(PersistedKey.MISSING_DATA_REPORTED.key());
    run.data().unfilled().ifPresent(markers::mark);
    return new ContinueWith<>(
        await(Optional.of(WaitReason.INTERRUPTED).filter(_ -> run.followsInterruptedFill()))
            .then(_ -> await(run.reasonToWait(facts.members(), facts.rackConf())))
            .then(_ -> beginToDiscardSurplus())
            .then(_ -> PodTask.of(configure(run))));
  }

  private PodTask<?> await(Optional<WaitReason> reason) {
    return reason.isPresent() ? new AwaitMembers(ports, reason.get()) : PodTask.of(reason);
  }

  /**
   * Surplus records must not be loaded, because the deleted ones among them would return. The proof
   * needs the other servers, so it comes after the wait for them.
   */
  private PodTask<?> beginToDiscardSurplus() {
    files.delete(PersistedKey.EMPTIED_NAMESPACES.key());
    files.delete(PersistedKey.AWAITING_COPIES.key());
    files.delete(PersistedKey.MISSED_WRITES.key());
    files.delete(PersistedKey.TIMEOUT_COUNTS.key());
    return discardSurplus.apply(ports);
  }

  private StartOrder configure(ContainerRun run) {
    files.delete(PersistedKey.AWAITING_COPIES.key());
    List<String> emptied = MemberEntries.linesOf(facts.text(PersistedKey.EMPTIED_NAMESPACES.key()));
    boolean isUnfilled = facts.isUnfilled();
    StartSettings settings = facts.settings(isUnfilled);
    Optional<DataPath> markedForCrash = run.pathToMarkForCrash(emptied, isUnfilled);
    markedForCrash.ifPresent(markers::mark);
    markers.noteStart();
    // On a full disk, the file stays as it is.
    files
        .read(PodPaths.OWN_CONF)
        .ifPresent(conf -> files.replace(PodPaths.OWN_CONF, settings.applyTo(conf)));
    // After a power failure, this file must still end the operator's witness.
    files.write(PersistedKey.CONF_USED.key(), "");
    files.sync(PersistedKey.CONF_USED.key());
    // The state of the migration agent describes the settings of the last server.
    files.delete(MigrationStateFile.pathIn(ports.pod()));
    return new StartOrder.StartServer(
        writeEmptiedConf(emptied) ? StartSettings.EMPTIED_CONF : PodPaths.OWN_CONF,
        ContainerRun.filesToLock(ports.ownConf()),
        new UnwatchedMarks(ports).places(),
        settings.cluster().orElse(ClusterSettings.NONE),
        StartOrder.Fill.of(isUnfilled, markedForCrash));
  }

  private boolean writeEmptiedConf(List<String> emptied) {
    return !emptied.isEmpty()
        && files
            .read(PodPaths.OWN_CONF)
            .map(conf -> StartSettings.markEmptied(conf, emptied))
            .filter(conf -> files.write(StartSettings.EMPTIED_CONF, conf))
            .isPresent();
  }
}
