package io.acko.domain.pod.start;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.pod.ConfLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the server's container finds at the beginning of a run, and what follows from that. */
public record ContainerRun(String pod, StoredData data, Notes notes) {
  /**
   * What the init containers and the earlier runs have left in the pod.
   *
   * @param hasJustReported whether {@link PersistedKey#MISSING_DATA_REPORTED} exists
   * @param hasRunBefore whether {@link PersistedKey#CONF_USED} exists
   * @param isUnfilled whether {@link PersistedKey#UNFILLED} exists
   * @param refillOutcome the text of {@link PersistedKey#REFILL_OUTCOME}; "" if it is missing
   */
  public record Notes(
      boolean hasJustReported, boolean hasRunBefore, boolean isUnfilled, String refillOutcome) {}

  /**
   * Returns the message with which the container ends to report a missing data file. Only a
   * container that ends can report to the operator. The kubelet restarts it, and that run waits.
   */
  public Optional<String> report(MemberEntries entries) {
    // The operator knows that a pod is empty if it is no member, or if it has just been refilled.
    return data.missing()
        .filter(_ -> !notes.hasJustReported() && entries.lists(pod) && !wasRefilled())
        .map(missing -> PodProblem.DATA_MISSING + " " + missing.path());
  }

  private boolean wasRefilled() {
    return !notes.hasRunBefore()
        && notes.refillOutcome().lines().anyMatch(ObservedRefill.EMPTIED::equals);
  }

  /**
   * Returns whether the pod first waits with {@link WaitReason#INTERRUPTED}. A server that was
   * killed while it was filled lacks records of which one other member may have the only copy. The
   * operator takes its pod off the list of members, but that list arrives here late.
   */
  public boolean followsInterruptedFill() {
    return (notes.isUnfilled() || data.showsKill()) && data.missing().isEmpty();
  }

  /**
   * Returns why the pod then waits for other servers, or empty if it does not.
   *
   * <p>The cluster may have recovered without this pod since its init container ran. Its records
   * are then outdated, so it waits for the members like a pod without records. Without a minimum
   * above 1, every pod looks for the other servers.
   */
  public Optional<WaitReason> reasonToWait(MemberEntries entries, ConfLines rackConf) {
    if (data.missing().isPresent()) {
      return Optional.of(WaitReason.EMPTIED);
    }
    boolean isLeftOut = entries.members().isPresent() && !entries.lists(pod);
    boolean needsPeer = entries.minimum().orElse(1) == 1 && !rackConf.seeds().isEmpty();
    return isLeftOut || needsPeer ? Optional.of(WaitReason.OUTDATED) : Optional.empty();
  }

  /**
   * Returns the path that is marked as unfilled only for the case of a crash.
   *
   * <p>A server without surplus records makes up the minimum. If it is killed before it is filled,
   * the next one must not: it lacks the records that had just arrived, and their senders have
   * dropped them.
   *
   * @param emptied the Aerospike namespaces that start without stored records
   * @param startsUnfilled whether the pod is marked as unfilled already
   */
  public Optional<DataPath> pathToMarkForCrash(List<String> emptied, boolean startsUnfilled) {
    return data.last().filter(_ -> !emptied.isEmpty() && !startsUnfilled);
  }

  /**
   * Returns the data files and shadow files that the server must lock. The server takes no lock
   * itself, so two pods whose volumes lead to one directory would overwrite each other's records.
   */
  public static List<String> filesToLock(ConfLines conf) {
    List<String> paths = new ArrayList<>();
    for (List<String> words : conf.lines()) {
      // A log file has the same key, but opens a block.
      if (words.getFirst().equals("file") && !words.getLast().equals("{")) {
        paths.addAll(words.subList(1, Math.min(3, words.size())));
      }
    }
    // The server itself rejects a path that is listed twice.
    return paths.stream().distinct().toList();
  }
}
