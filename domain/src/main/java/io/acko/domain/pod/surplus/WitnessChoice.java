package io.acko.domain.pod.surplus;

import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.erasure.ErasureRule;
import io.acko.domain.pod.witness.NoteChange;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.StoredWitness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The witnesses with which a starting pod may try the proof. It has its own, and for a planned
 * restart the operator offers one in the ConfigMap.
 *
 * @param witnesses in the order to try them
 * @param reasonWithoutOne why the pod keeps its records if there is none
 */
public record WitnessChoice(List<StoredWitness> witnesses, String reasonWithoutOne) {
  /** Why a pod keeps the records of a namespace that the ConfigMap does not list. */
  public static final String NOT_ALLOWED = "the operator does not allow it for this namespace";

  public WitnessChoice {
    witnesses = List.copyOf(witnesses);
  }

  /**
   * Returns whether a pod may wait for the proof.
   *
   * @param allowed the entry {@link StartupFiles#SURPLUS_NAMESPACES}
   */
  public static boolean isAllowed(String namespace, String allowed) {
    return allowed.lines().anyMatch(namespace::equals);
  }

  /**
   * Returns the operator's witness if it is for this pod.
   *
   * @param entry the entry {@link StartupFiles#RESTART_WITNESS}
   */
  public static Optional<StoredWitness> offerTo(String pod, String entry) {
    return Optional.of(StoredWitness.read(entry))
        .filter(offer -> offer.text().startsWith(pod + " ") && offer.clusterKey().isPresent());
  }

  /**
   * Chooses. The witness of a stopped operator can be outdated, so the pod's own comes first.
   *
   * @param hasUnwatchedPods whether another pod is too old to mark the writes that it misses. Only
   *     the operator can vouch for such a pod, and it does so for its own restart
   */
  public static WitnessChoice of(
      StoredNotes notes, Optional<StoredWitness> offer, boolean hasUnwatchedPods) {
    if (notes.hasLateDeletes()) {
      return new WitnessChoice(List.of(), ErasureRule.LATE_DELETE);
    }
    StoredWitness own = notes.first();
    boolean namesSameCluster = offer.flatMap(StoredWitness::clusterKey).equals(own.clusterKey());
    // A write to a full disk leaves an empty file. It may have been meant to end the offer.
    boolean isOfferEnded = notes.hasEmptyFile() || (namesSameCluster && !own.listsMembers());
    Optional<StoredWitness> validOffer = offer.filter(_ -> !isOfferEnded);
    if (hasUnwatchedPods) {
      return new WitnessChoice(
          validOffer.stream().toList(), "another pod is too old to mark the writes that it misses");
    }
    return new WitnessChoice(
        Stream.concat(
                Stream.of(own).filter(StoredWitness::listsMembers),
                validOffer.stream().filter(_ -> !namesSameCluster))
            .toList(),
        "no witness shows that the cluster was stable with this pod");
  }

  /**
   * Returns what replaces the witness once the pod has decided. Its next server can get records
   * that the members of either witness lack. A note of late deletes stays.
   */
  public static Optional<NoteChange> afterDecision(
      String pod, StoredNotes notes, Optional<StoredWitness> offer) {
    return notes.hasLateDeletes()
        ? Optional.empty()
        : Optional.of(new NoteChange.First(ending(pod, offer)));
  }

  /** Ends a note of late deletes. No kill may leave the offer valid without that note. */
  public static NoteChange afterLateDeletes(String pod, Optional<StoredWitness> offer) {
    return new NoteChange.OnlyFirst(ending(pod, offer));
  }

  /** Keeps the doubt about an unwatched server that the others have not dropped in time. */
  public static NoteChange inPlaceOfUnwatchedMark(String pod) {
    return new NoteChange.Each(StoredWitness.ofLateDeletes(pod, "0"));
  }

  /**
   * Returns the offer unless a server has started in this pod already. The note that ends an offer
   * is not enough: a server clears it on a device, and the offer can arrive after the first start.
   */
  public static Optional<StoredWitness> unlessUsedUp(
      Optional<StoredWitness> offer, boolean hasStartedBefore) {
    return offer.filter(_ -> !hasStartedBefore);
  }

  private static StoredWitness ending(String pod, Optional<StoredWitness> offer) {
    return offer
        .flatMap(StoredWitness::clusterKey)
        .map(key -> StoredWitness.ending(pod, key))
        .orElse(StoredWitness.NONE);
  }
}
