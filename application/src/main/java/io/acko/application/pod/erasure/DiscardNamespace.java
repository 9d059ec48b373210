package io.acko.application.pod.erasure;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.pod.witness.WitnessFiles;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.erasure.ErasureRule;
import io.acko.domain.pod.surplus.Claim;
import io.acko.domain.pod.surplus.SurplusProof;
import io.acko.domain.pod.surplus.WitnessChoice;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.StoredWitness;
import java.util.List;
import java.util.Optional;

/** Tries the proof with each witness of one namespace. */
final class DiscardNamespace implements PodTask<DiscardNamespace.Result> {
  private static final String CANNOT_EMPTY = "it cannot empty the storage";

  private final PodPorts ports;
  private final StoredNamespace namespace;
  private final Optional<StoredWitness> offer;
  private final boolean areMembersSilent;
  private final EraseStorage storage;

  /** The notes from which the witnesses were chosen. */
  private StoredNotes notes = new StoredNotes(List.of(), false);

  /**
   * The pod's decision.
   *
   * @param unanswered the witness whose members have not responded
   */
  record Result(boolean isEmpty, Optional<StoredWitness> unanswered) {
    static final Result EMPTY = new Result(true, Optional.empty());
    static final Result KEPT = new Result(false, Optional.empty());
  }

  /**
   * Creates the task.
   *
   * @param areMembersSilent whether the pod has just waited in vain for another namespace
   */
  DiscardNamespace(
      PodPorts ports,
      StoredNamespace namespace,
      Optional<StoredWitness> offer,
      boolean areMembersSilent) {
    this.areMembersSilent = areMembersSilent;
    this.ports = ports;
    this.namespace = namespace;
    this.offer = offer;
    this.storage = new EraseStorage(ports);
  }

  @Override
  public Next<Result> step() {
    boolean isFinished = true;
    for (String path : namespace.paths()) {
      if (storage.inspect(path).unfinishedErasure().isPresent()) {
        WaitingNote.write(ports);
        isFinished &= storage.finish(List.of(path));
      }
    }
    if (!isFinished) {
      return keep(CANNOT_EMPTY);
    }
    if (usedPaths().isEmpty()) {
      return new Done<>(Result.EMPTY);
    }
    if (!isAllowed()) {
      return keep(WitnessChoice.NOT_ALLOWED);
    }
    notes = new WitnessFiles(ports).read(namespace);
    boolean hasStartedBefore = ports.files().exists(PersistedKey.CONF_USED.key());
    WitnessChoice choice =
        WitnessChoice.of(
            notes, WitnessChoice.unlessUsedUp(offer, hasStartedBefore), mayHaveUnwatchedPods());
    return tryNext(choice.witnesses(), choice.reasonWithoutOne());
  }

  private boolean mayHaveUnwatchedPods() {
    String entry = PodPaths.inConfigMap(StartupFiles.UNWATCHED_PODS);
    return ports
        .files()
        .read(entry)
        .map(pods -> !pods.isEmpty())
        .orElseGet(() -> ports.files().exists(entry));
  }

  private List<String> usedPaths() {
    return namespace.paths().stream().filter(path -> storage.inspect(path).mayHaveData()).toList();
  }

  private boolean isAllowed() {
    return WitnessChoice.isAllowed(
        namespace.name(), ports.configMapEntry(StartupFiles.SURPLUS_NAMESPACES).orElse(""));
  }

  private Next<Result> tryNext(List<StoredWitness> witnesses, String lastReason) {
    if (witnesses.isEmpty()) {
      return keep(lastReason);
    }
    List<StoredWitness> rest = witnesses.subList(1, witnesses.size());
    return switch (Claim.of(ports.pod().name(), namespace.name(), witnesses.getFirst())) {
      case Reading.Unknown<Claim>(String reason) -> tryNext(rest, reason);
      case Reading.Known<Claim>(Claim claim) -> tryClaim(claim, witnesses);
    };
  }

  /** Checks the files first, so that the pod does not wait for a proof that it cannot use. */
  private Next<Result> tryClaim(Claim claim, List<StoredWitness> witnesses) {
    List<StoredWitness> rest = witnesses.subList(1, witnesses.size());
    if (check(claim) instanceof ErasureRule.Refused(String reason)) {
      return tryNext(rest, reason);
    }
    PodTask<SurplusProof.Result> proof =
        areMembersSilent
            ? PodTask.of(new SurplusProof.Unanswered())
            : new AwaitProof(ports, claim, this::isAllowed);
    return new ContinueWith<>(
        proof.then(
            result ->
                () ->
                    switch (result) {
                      case SurplusProof.Proven _ -> erase(claim);
                      case SurplusProof.Failed(String reason) -> tryNext(rest, reason);
                      case SurplusProof.Unanswered _ -> keepUnanswered(witnesses.getFirst());
                    }));
  }

  /** The locks have kept an earlier server away only since {@link #check}. */
  private Next<Result> keepUnanswered(StoredWitness witness) {
    noteReason(SurplusProof.NO_RESPONSE);
    return new Done<>(new Result(false, Optional.of(witness).filter(_ -> areNotesUnchanged())));
  }

  private boolean areNotesUnchanged() {
    return new WitnessFiles(ports).read(namespace).equals(notes);
  }

  private ErasureRule.Verdict check(Claim claim) {
    return storage.check(
        List.of(new StoredNamespace(namespace.name(), usedPaths())),
        new ErasureRule.Origin.Cluster(claim.clusterKey()));
  }

  /** Checks the files again, because the wait can take hours and a device has no lock. */
  private Next<Result> erase(Claim claim) {
    return switch (check(claim)) {
      case ErasureRule.Refused(String reason) -> keep(reason);
      case ErasureRule.Permitted permit -> {
        // The notes were read without the locks, so the last server may have ended them since.
        if (!areNotesUnchanged()) {
          yield keep("the witness has changed");
        }
        if (!markAsEmptied(permit)
            || !storage.begin(permit)
            || !storage.finish(namespace.paths())) {
          yield keep(CANNOT_EMPTY);
        }
        say("starts empty, because the other servers hold every replica");
        yield new Done<>(Result.EMPTY);
      }
    };
  }

  /** The marker tells a later start that a file without a header is no loss. */
  private boolean markAsEmptied(ErasureRule.Permitted permit) {
    return permit.files().stream()
        .filter(file -> !file.isDevice())
        .allMatch(
            file -> ports.files().write(file.path() + PersistedKey.EMPTIED_DATA_FILE.key(), ""));
  }

  private Next<Result> keep(String reason) {
    noteReason(reason);
    return new Done<>(Result.KEPT);
  }

  private void noteReason(String reason) {
    say("keeps its records: " + reason);
    new AgentNotes(ports).keep(namespace.name(), reason);
  }

  private void say(String outcome) {
    ports.log().say("namespace " + namespace.name() + " " + outcome);
  }
}
