package io.acko.domain.pod.surplus;

import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.pod.witness.MemberReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The proof that a starting pod's records of one namespace are surplus: the running servers hold
 * every replica without it. Doubt means keep. The proof has two parts:
 *
 * <ol>
 *   <li>A witness says that the cluster was stable with this pod, and lists the process and the
 *       {@code cluster_generation} of each other member.
 *   <li>Now, each of those processes still runs and has seen exactly one change, the departure of
 *       this pod. Their migrations have ended, the replication factor is in effect without it, and
 *       none of them has missed a write.
 * </ol>
 *
 * <p>The pod questions the members in rounds, one after the other. This is the state of that wait.
 * It ends without a proof only on evidence that the proof cannot come, after {@link
 * #SILENCE_TIMEOUT}, or after {@link #STALL_TIMEOUT}.
 *
 * @param wasConvincing whether the last round has shown that the records are surplus
 */
public record SurplusProof(Claim claim, Round round, boolean wasConvincing, ProofTimes times) {
  /** A pod stops waiting once no member has responded for this long. */
  public static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(30);

  /** A pod that could join the members stops waiting if they make no progress for this long. */
  public static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

  /**
   * A pod stops waiting if a member is stable for this long, but lacks replicas. A namespace shows
   * a new cluster a moment later than its node, but not seconds later.
   */
  public static final Duration SHORTFALL_TIMEOUT = Duration.ofSeconds(2);

  /** Why a pod keeps its records after {@link Unanswered}. */
  public static final String NO_RESPONSE =
      "no other server has responded for " + SILENCE_TIMEOUT.toSeconds() + " s";

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration PAUSE_BEFORE_REPETITION = Duration.ofMillis(200);

  /**
   * The present round.
   *
   * @param asked how many members have been questioned
   * @param isConvincing whether each of them has shown that the records are surplus
   * @param newKey the key of the cluster without this pod, once a member has named it
   * @param silent the hosts of those that have not responded
   */
  public record Round(
      int asked, boolean isConvincing, Optional<String> newKey, List<String> silent) {
    private static final Round NEW = new Round(0, true, Optional.empty(), List.of());

    private Round after(boolean convinces, Optional<String> key) {
      return new Round(asked + 1, isConvincing && convinces, key, silent);
    }

    private Round afterSilenceOf(String host) {
      return new Round(
          asked + 1, false, newKey, Stream.concat(silent.stream(), Stream.of(host)).toList());
    }
  }

  /** The result of one question. */
  public sealed interface Answer {}

  /** The member has responded between these two times of the wall clock. */
  public record Response(MemberReport report, Instant askedAt, Instant answeredAt)
      implements Answer {}

  /**
   * The member has not responded.
   *
   * @param agent the state of the member's agent, if that has responded
   * @param canBeJoined false if the member's heartbeat port is known to be out of reach
   */
  public record Silence(Optional<AgentState> agent, boolean canBeJoined) implements Answer {}

  /** What follows from an answer. */
  public sealed interface Outcome {}

  /** The wait has ended. */
  public sealed interface Result extends Outcome {}

  /** The records are surplus. */
  public record Proven() implements Result {}

  /** This witness cannot give the proof. */
  public record Failed(String reason) implements Result {}

  /** No member responds. Nothing has contradicted the witness, so it may serve another start. */
  public record Unanswered() implements Result {}

  /** The round goes on with the next member. */
  public record NextMember(SurplusProof proof) implements Outcome {}

  /**
   * Another round begins after the pause.
   *
   * @param silent the hosts of the members that have not responded in the last round
   */
  public record NextRound(SurplusProof proof, Duration pause, List<String> silent)
      implements Outcome {}

  public static SurplusProof begin(Claim claim, Duration now) {
    return new SurplusProof(claim, Round.NEW, false, ProofTimes.begin(now));
  }

  /** Returns the member to question next. */
  public RestartWitness.Member member() {
    return claim.members().get(round.asked());
  }

  /** Takes the answer of {@link #member}. */
  public Outcome after(Answer answer, Duration now) {
    return switch (answer) {
      case Silence silence -> afterSilence(silence, now);
      case Response response -> afterResponse(response, now);
    };
  }

  /** A refused connection is no evidence: some network plugins refuse those of a new pod. */
  private Outcome afterSilence(Silence silence, Duration now) {
    if (silence.agent().filter(agent -> agent.server() != AgentState.Server.STARTED).isPresent()) {
      return new Failed(member().host() + " has restarted");
    }
    // A pod that could not join the members loses nothing by waiting.
    ProofTimes next = silence.canBeJoined() ? times : times.withProgressAt(now);
    return proceed(round.afterSilenceOf(member().host()), next, now);
  }

  private Outcome afterResponse(Response response, Duration now) {
    MemberReport report = response.report();
    ProofTimes next = times.afterResponse(member().host(), report.progress(), now);
    Optional<String> key = Optional.of(report.clusterKey());
    return switch (MemberFinding.of(
        claim, member(), report, response.askedAt(), response.answeredAt(), round.newKey())) {
      case MemberFinding.Objection(String reason) -> new Failed(reason);
      case MemberFinding.Unaware _ -> proceed(round.after(false, round.newKey()), next, now);
      case MemberFinding.Migrating _ ->
          proceed(round.after(false, key), next.withoutShortfall(), now);
      case MemberFinding.Complete _ -> proceed(round.after(true, key), next, now);
      case MemberFinding.Shortfall _ ->
          hasLasted(next.shortfallSince().orElse(now), SHORTFALL_TIMEOUT, now)
              ? new Failed(
                  "%s is stable, but does not show %d replicas of every partition"
                      .formatted(member().host(), claim.factor()))
              : proceed(round.after(false, key), next.withShortfallAt(now), now);
    };
  }

  private Outcome proceed(Round done, ProofTimes next, Duration now) {
    if (done.asked() < claim.members().size()) {
      return new NextMember(new SurplusProof(claim, done, wasConvincing, next));
    }
    SurplusProof again = new SurplusProof(claim, Round.NEW, done.isConvincing(), next);
    if (done.isConvincing()) {
      // The servers also look stable for some milliseconds after a change, so the proof must
      // repeat.
      return wasConvincing
          ? new Proven()
          : new NextRound(again, PAUSE_BEFORE_REPETITION, List.of());
    }
    if (done.silent().size() == done.asked()
        && hasLasted(next.responseAt(), SILENCE_TIMEOUT, now)) {
      return new Unanswered();
    }
    return hasLasted(next.progressAt(), STALL_TIMEOUT, now)
        ? new Failed(
            "the other servers have made no progress for " + STALL_TIMEOUT.toMinutes() + " minutes")
        : new NextRound(again, PAUSE, done.silent());
  }

  private static boolean hasLasted(Duration since, Duration limit, Duration now) {
    return now.minus(since).compareTo(limit) >= 0;
  }
}
