package io.acko.domain.pod.surplus;

import io.acko.domain.pod.witness.MemberReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The times, by the agent's clock, from which the limits of a {@link SurplusProof} count.
 *
 * @param responseAt when any member last responded
 * @param progress the last {@link MemberReport#progress} of each member, by its host
 * @param progressAt when one of those values last changed, or the pod last could not have joined
 * @param shortfallSince since when a member has been stable without all replicas
 */
public record ProofTimes(
    Duration responseAt,
    Map<String, Long> progress,
    Duration progressAt,
    Optional<Duration> shortfallSince) {
  public ProofTimes {
    progress = Map.copyOf(progress);
  }

  static ProofTimes begin(Duration now) {
    return new ProofTimes(now, Map.of(), now, Optional.empty());
  }

  ProofTimes afterResponse(String host, long value, Duration now) {
    Map<String, Long> next = new TreeMap<>(progress);
    next.put(host, value);
    return new ProofTimes(now, next, next.equals(progress) ? progressAt : now, shortfallSince);
  }

  ProofTimes withProgressAt(Duration now) {
    return new ProofTimes(responseAt, progress, now, shortfallSince);
  }

  ProofTimes withShortfallAt(Duration now) {
    return new ProofTimes(
        responseAt, progress, progressAt, Optional.of(shortfallSince.orElse(now)));
  }

  ProofTimes withoutShortfall() {
    return new ProofTimes(responseAt, progress, progressAt, Optional.empty());
  }
}
