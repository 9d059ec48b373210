package io.acko.application.pod.erasure;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.pod.state.AgentQuery;
import io.acko.application.pod.witness.MemberQuery;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.pod.surplus.Claim;
import io.acko.domain.pod.surplus.SurplusProof;
import io.acko.domain.pod.surplus.WitnessChoice;
import io.acko.domain.pod.witness.MemberReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Questions the members of a witness. The result is empty for a proof, or says why there is none.
 */
final class AwaitProof implements PodTask<Optional<String>> {
  private final PodPorts ports;
  private final BooleanSupplier isAllowed;
  private SurplusProof proof;

  /**
   * Begins the wait.
   *
   * @param isAllowed reads whether the ConfigMap still lists the namespace
   */
  AwaitProof(PodPorts ports, Claim claim, BooleanSupplier isAllowed) {
    this.ports = ports;
    this.isAllowed = isAllowed;
    this.proof = SurplusProof.begin(claim, ports.clock().elapsed());
  }

  @Override
  public Next<Optional<String>> step() {
    if (!isAllowed.getAsBoolean()) {
      return new Done<>(Optional.of(WitnessChoice.NOT_ALLOWED));
    }
    return switch (proof.after(ask(), ports.clock().elapsed())) {
      case SurplusProof.Proven _ -> new Done<>(Optional.empty());
      case SurplusProof.Failed(String reason) -> new Done<>(Optional.of(reason));
      case SurplusProof.NextMember(SurplusProof next) -> {
        proof = next;
        yield new ContinueWith<>(this);
      }
      case SurplusProof.NextRound(SurplusProof next, Duration pause) -> {
        proof = next;
        announceWait();
        yield new Wait<>(pause);
      }
    };
  }

  private SurplusProof.Answer ask() {
    Instant askedAt = ports.clock().wallTime();
    String host = proof.member().host();
    Optional<MemberReport> report = MemberQuery.ask(ports, host);
    Instant answeredAt = ports.clock().wallTime();
    Optional<AgentState> agent = report.isEmpty() ? AgentQuery.ask(ports, host) : Optional.empty();
    return new SurplusProof.Answer(report, askedAt, answeredAt, agent);
  }

  private void announceWait() {
    new AgentNotes(ports).waitFor(AgentWait.forCopies(proof.claim().namespace()));
    if (WaitingNote.write(ports)) {
      ports
          .log()
          .say(
              "waiting until the other servers have copied the records of namespace "
                  + proof.claim().namespace());
    }
  }
}
