package io.acko.domain.pod.surplus;

import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.pod.witness.MemberReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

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
 *
 * @param silences how many questions in a row have got no response
 * @param shortfalls how often a member was stable without all replicas
 */
public record SurplusProof(
    Claim claim, Round round, History history, int silences, int shortfalls) {

  /** A pod stops waiting if the other servers make no progress for this long. */
  public static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  /** A pod stops waiting once this many questions in a row have got no response. */
  public static final int MAX_SILENCES = 3;

  /**
   * A pod stops waiting after about this many rounds in which each member is stable but lacks
   * replicas. A namespace shows a new cluster a moment later than its node, but not seconds later.
   */
  public static final int MAX_SHORTFALLS = 3;

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration PAUSE_BEFORE_REPETITION = Duration.ofMillis(200);

  /**
   * The present round.
   *
   * @param answered how many members have been questioned
   * @param isConvincing whether each of them has shown that the records are surplus
   * @param newKey the key of the cluster without this pod, once a member has named it
   * @param progress the sum of their {@link MemberReport#progress}
   */
  public record Round(int answered, boolean isConvincing, Optional<String> newKey, long progress) {
    private static final Round NEW = new Round(0, true, Optional.empty(), 0);
  }

  /**
   * The earlier rounds.
   *
   * @param wasConvincing whether the last one has shown that the records are surplus
   * @param progressAt when {@code progress} last changed, by the agent's clock
   */
  public record History(boolean wasConvincing, Optional<Long> progress, Duration progressAt) {}

  /**
   * The result of one question.
   *
   * @param report empty if the member did not respond
   * @param askedAt the wall-clock time before the question
   * @param answeredAt the wall-clock time after it
   * @param agent the state of the member's agent, which the pod asks only if there is no report
   */
  public record Answer(
      Optional<MemberReport> report,
      Instant askedAt,
      Instant answeredAt,
      Optional<AgentState> agent) {}

  /** What follows from an answer. */
  public sealed interface Outcome {}

  /** The records are surplus. */
  public record Proven() implements Outcome {}

  /** This witness cannot give the proof. */
  public record Failed(String reason) implements Outcome {}

  /** The round goes on with the next member. */
  public record NextMember(SurplusProof proof) implements Outcome {}

  /** Another round begins after the pause. */
  public record NextRound(SurplusProof proof, Duration pause) implements Outcome {}

  public static SurplusProof begin(Claim claim, Duration now) {
    return new SurplusProof(claim, Round.NEW, new History(false, Optional.empty(), now), 0, 0);
  }

  /** Returns the member to question next. */
  public RestartWitness.Member member() {
    return claim.members().get(round.answered());
  }

  /** Takes the answer of {@link #member}. */
  public Outcome after(Answer answer, Duration now) {
    if (answer.agent().filter(agent -> agent.server() != AgentState.Server.STARTED).isPresent()) {
      return new Failed(member().host() + " has restarted");
    }
    if (answer.report().isEmpty()) {
      // It may only be busy. If it has failed, any member that responds will soon show that.
      return silences + 1 >= MAX_SILENCES
          ? new Failed(member().host() + " does not respond")
          : proceed(next(false, round.newKey(), 0), silences + 1, shortfalls, now);
    }
    MemberReport report = answer.report().get();
    return switch (MemberFinding.of(
        claim, member(), report, answer.askedAt(), answer.answeredAt(), round.newKey())) {
      case MemberFinding.Objection(String reason) -> new Failed(reason);
      case MemberFinding.Unaware _ ->
          proceed(next(false, round.newKey(), report.progress()), 0, shortfalls, now);
      case MemberFinding.Migrating _ -> proceed(next(false, report), 0, shortfalls, now);
      case MemberFinding.Complete _ -> proceed(next(true, report), 0, shortfalls, now);
      case MemberFinding.Shortfall _ ->
          shortfalls + 1 >= MAX_SHORTFALLS * claim.members().size()
              ? new Failed(
                  "%s is stable, but does not show %d replicas of every partition"
                      .formatted(member().host(), claim.factor()))
              : proceed(next(false, report), 0, shortfalls + 1, now);
    };
  }

  private Round next(boolean convinces, MemberReport report) {
    return next(convinces, Optional.of(report.clusterKey()), report.progress());
  }

  private Round next(boolean convinces, Optional<String> newKey, long progress) {
    return new Round(
        round.answered() + 1,
        round.isConvincing() && convinces,
        newKey,
        round.progress() + progress);
  }

  private Outcome proceed(Round next, int silent, int lacking, Duration now) {
    if (next.answered() < claim.members().size()) {
      return new NextMember(new SurplusProof(claim, next, history, silent, lacking));
    }
    // The servers also look stable for some milliseconds after a change, so the proof must repeat.
    if (next.isConvincing() && history.wasConvincing()) {
      return new Proven();
    }
    Optional<Long> progress = Optional.of(next.progress());
    Duration progressAt = progress.equals(history.progress()) ? history.progressAt() : now;
    if (now.minus(progressAt).compareTo(STALL_TIMEOUT) >= 0) {
      return new Failed(
          "the other servers have made no progress for " + STALL_TIMEOUT.toSeconds() + " s");
    }
    History past = new History(next.isConvincing(), progress, progressAt);
    return new NextRound(
        new SurplusProof(claim, Round.NEW, past, silent, lacking),
        next.isConvincing() ? PAUSE_BEFORE_REPETITION : PAUSE);
  }
}
