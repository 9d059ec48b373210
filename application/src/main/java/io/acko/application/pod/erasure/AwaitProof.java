package io.acko.application.pod.erasure;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.pod.state.AgentQuery;
import io.acko.application.pod.witness.MemberQuery;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.pod.PortState;
import io.acko.domain.pod.start.MemberEntries;
import io.acko.domain.pod.surplus.Claim;
import io.acko.domain.pod.surplus.SurplusProof;
import io.acko.domain.pod.surplus.WitnessChoice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Questions the members of a witness until the {@link SurplusProof} has a result. */
final class AwaitProof implements PodTask<SurplusProof.Result> {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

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
  public Next<SurplusProof.Result> step() {
    if (!isAllowed.getAsBoolean()) {
      return new Done<>(new SurplusProof.Failed(WitnessChoice.NOT_ALLOWED));
    }
    return switch (proof.after(ask(proof.member().host()), ports.clock().elapsed())) {
      case SurplusProof.Result result -> new Done<>(result);
      case SurplusProof.NextMember(SurplusProof next) -> {
        proof = next;
        yield new ContinueWith<>(this);
      }
      case SurplusProof.NextRound(SurplusProof next, Duration pause, List<String> silent) -> {
        proof = next;
        announceWait(silent);
        yield new Wait<>(pause);
      }
    };
  }

  private SurplusProof.Answer ask(String host) {
    Instant askedAt = ports.clock().wallTime();
    return MemberQuery.ask(ports, host)
        .<SurplusProof.Answer>map(
            report -> new SurplusProof.Response(report, askedAt, ports.clock().wallTime()))
        .orElseGet(() -> new SurplusProof.Silence(AgentQuery.ask(ports, host), canBeJoined(host)));
  }

  /**
   * All seeds have the same heartbeat port. A server can also learn a member's address from the
   * others, so a missing name is no obstacle.
   */
  private boolean canBeJoined(String host) {
    return ports.ownConf().seeds().stream()
        .limit(1)
        .allMatch(
            seed -> {
              try (var member =
                  ports.network().connect(new HostAndPort(host, seed.port()), CONNECT_TIMEOUT)) {
                return member.state() == PortState.OPEN || member.state() == PortState.UNRESOLVED;
              }
            });
  }

  private void announceWait(List<String> silent) {
    String namespace = proof.claim().namespace();
    List<String> pods = silent.stream().map(MemberEntries::podOf).toList();
    new AgentNotes(ports).waitFor(AgentWait.forCopies(namespace, pods));
    if (WaitingNote.write(ports)) {
      ports
          .log()
          .say("waiting until the other servers have copied the records of namespace " + namespace);
    }
  }
}
