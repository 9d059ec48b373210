package io.acko.domain.pod.surplus;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.pod.witness.StoredWitness;
import java.util.List;
import java.util.Optional;

/**
 * What an intact witness says about one namespace of this pod.
 *
 * @param clusterKey the key of the last stable cluster with the pod
 * @param factor the replication factor that was in effect
 * @param members the other members of that cluster; at least two
 */
public record Claim(
    String namespace, String clusterKey, int factor, List<RestartWitness.Member> members) {
  private static final int MAX_FACTOR = 8;

  public Claim {
    members = List.copyOf(members);
  }

  /** Reads a witness, or says why it proves nothing. */
  public static Reading<Claim> of(String pod, String namespace, StoredWitness stored) {
    Optional<RestartWitness> intact =
        stored.members().filter(one -> one.pod().equals(pod) && one.others().size() >= 2);
    return Reading.of(intact, "the witness is damaged")
        .flatMap(
            witness ->
                Reading.of(
                    Optional.ofNullable(witness.factors().get(namespace))
                        .filter(factor -> factor >= 2 && factor <= MAX_FACTOR)
                        .map(
                            factor ->
                                new Claim(
                                    namespace, witness.clusterKey(), factor, witness.others())),
                    "the witness does not list this namespace"));
  }
}
