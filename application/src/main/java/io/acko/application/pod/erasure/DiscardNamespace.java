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
import io.acko.domain.pod.surplus.WitnessChoice;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.StoredWitness;
import java.util.List;
import java.util.Optional;

/** Tries the proof with each witness of one namespace. The result says whether it starts empty. */
final class DiscardNamespace implements PodTask<Boolean> {
  private static final String CANNOT_EMPTY = "it cannot empty the storage";

  private final PodPorts ports;
  private final StoredNamespace namespace;
  private final Optional<StoredWitness> offer;
  private final EraseStorage storage;

  /** The notes from which the witnesses were chosen. */
  private StoredNotes notes = new StoredNotes(List.of(), false);

  DiscardNamespace(PodPorts ports, StoredNamespace namespace, Optional<StoredWitness> offer) {
    this.ports = ports;
    this.namespace = namespace;
    this.offer = offer;
    this.storage = new EraseStorage(ports);
  }

  @Override
  public Next<Boolean> step() {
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
      return new Done<>(true);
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

  private Next<Boolean> tryNext(List<StoredWitness> witnesses, String lastReason) {
    if (witnesses.isEmpty()) {
      return keep(lastReason);
    }
    List<StoredWitness> rest = witnesses.subList(1, witnesses.size());
    return switch (Claim.of(ports.pod().name(), namespace.name(), witnesses.getFirst())) {
      case Reading.Unknown<Claim>(String reason) -> tryNext(rest, reason);
      case Reading.Known<Claim>(Claim claim) -> tryClaim(claim, rest);
    };
  }

  /** Checks the files first, so that the pod does not wait for a proof that it cannot use. */
  private Next<Boolean> tryClaim(Claim claim, List<StoredWitness> rest) {
    if (check(claim) instanceof ErasureRule.Refused(String reason)) {
      return tryNext(rest, reason);
    }
    return new ContinueWith<>(
        new AwaitProof(ports, claim, this::isAllowed)
            .then(
                failure ->
                    () -> failure.map(why -> tryNext(rest, why)).orElseGet(() -> erase(claim))));
  }

  private ErasureRule.Verdict check(Claim claim) {
    return storage.check(
        List.of(new StoredNamespace(namespace.name(), usedPaths())),
        new ErasureRule.Origin.Cluster(claim.clusterKey()));
  }

  /** Checks the files again, because the wait can take hours and a device has no lock. */
  private Next<Boolean> erase(Claim claim) {
    return switch (check(claim)) {
      case ErasureRule.Refused(String reason) -> keep(reason);
      case ErasureRule.Permitted permit -> {
        // The notes were read without the locks, so the last server may have ended them since.
        if (!new WitnessFiles(ports).read(namespace).equals(notes)) {
          yield keep("the witness has changed");
        }
        if (!markAsEmptied(permit)
            || !storage.begin(permit)
            || !storage.finish(namespace.paths())) {
          yield keep(CANNOT_EMPTY);
        }
        say("starts empty, because the other servers hold every replica");
        yield new Done<>(true);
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

  private Next<Boolean> keep(String reason) {
    say("keeps its records: " + reason);
    new AgentNotes(ports).keep(namespace.name(), reason);
    return new Done<>(false);
  }

  private void say(String outcome) {
    ports.log().say("namespace " + namespace.name() + " " + outcome);
  }
}
