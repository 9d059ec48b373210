package io.acko.application.pod.refill;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.erasure.EraseStorage;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.erasure.ErasureRule;
import io.acko.domain.pod.refill.PeerView;
import io.acko.domain.pod.refill.RefillCommand;
import io.acko.domain.pod.refill.RefillOutcome;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.pod.refill.RefillWait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The job of the init container for a refill. It empties the pod's storage if the operator
 * authorizes that and the other Aerospike nodes confirm it, and otherwise lets the server start
 * with its records. The termination message tells the operator which has happened.
 *
 * <p>The process of a deleted pod must end between two steps, or it would still empty the storage.
 * It must not end during a step, because a namespace that is emptied in part can bring deleted
 * records back. The whole erasure is therefore one step.
 */
public final class RunRefill implements PodTask<InitResult> {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(4);

  private final PodPorts ports;
  private final RefillStorage storage;
  private final EraseStorage eraser;
  private RefillWait wait;
  private Optional<RefillCommand.Authorization> confirmed = Optional.empty();
  private String lastLine = "";

  public RunRefill(PodPorts ports, RefillStorage storage) {
    this.ports = ports;
    this.storage = storage;
    eraser = new EraseStorage(ports);
    wait = RefillWait.startingAt(ports.clock().elapsed());
  }

  @Override
  public Next<InitResult> step() {
    if (confirmed.isPresent()) {
      return empty(confirmed.get());
    }
    if (ports.files().exists(RefillOutcome.FILE)) {
      return ports
          .files()
          .read(RefillOutcome.FILE)
          .map(text -> resume(RefillOutcome.parse(text)))
          .orElseGet(() -> fail("cannot read " + RefillOutcome.FILE));
    }
    RefillCommand command = RefillCommand.parse(ports.files().read(RefillCommand.FILE).orElse(""));
    boolean isDue = ports.files().exists(PodPaths.inConfigMap(StartupFiles.REFILL_DUE));
    Map<String, PeerView> views = views(command);
    return switch (wait.decide(command, isDue, views, ports.clock().elapsed())) {
      case RefillWait.Continue(RefillWait next, String reason) -> {
        wait = next;
        say(reason);
        new AgentNotes(ports).waitFor(AgentWait.forRefill(reason));
        yield new Wait<>(RefillWait.PAUSE);
      }
      case RefillWait.Keep(String reason) -> end(reason);
      case RefillWait.Empty(RefillCommand.Authorization authorization) -> {
        // The questions can take seconds. If the pod was deleted meanwhile, it gets no further
        // step.
        confirmed = Optional.of(authorization);
        yield new Wait<>(Duration.ZERO);
      }
    };
  }

  private Map<String, PeerView> views(RefillCommand command) {
    Map<String, PeerView> views = new TreeMap<>();
    if (command instanceof RefillCommand.Authorization authorization) {
      for (String peer : authorization.peers()) {
        PeerView.address(peer)
            .flatMap(address -> ask(address, authorization))
            .ifPresent(view -> views.put(peer, view));
      }
    }
    return views;
  }

  private Optional<PeerView> ask(HostAndPort peer, RefillCommand.Authorization authorization) {
    Duration deadline = ports.clock().elapsed().plus(PeerView.TIMEOUT);
    try (PodNetwork.Connection connection = ports.network().connect(peer, PeerView.TIMEOUT)) {
      InfoReply statistics = connection.ask("statistics", timeUntil(deadline));
      if (statistics.text().isEmpty()) {
        return Optional.empty();
      }
      InfoReply stability = connection.ask(authorization.stabilityQuery(), timeUntil(deadline));
      List<InfoReply> namespaces =
          authorization.namespaces().stream()
              .map(name -> connection.ask("namespace/" + name, timeUntil(deadline)))
              .toList();
      return PeerView.of(statistics, stability, namespaces);
    }
  }

  private Duration timeUntil(Duration deadline) {
    long left = deadline.minus(ports.clock().elapsed()).toMillis();
    return Duration.ofMillis(Math.clamp(left, 1, READ_TIMEOUT.toMillis()));
  }

  private Next<InitResult> empty(RefillCommand.Authorization authorization) {
    List<String> namespaces = authorization.namespaces();
    return switch (eraser.check(storage.of(namespaces), authorization.origin())) {
      case ErasureRule.Refused(String reason) -> end(reason);
      case ErasureRule.Permitted permit -> {
        RefillOutcome erasing = new RefillOutcome.Erasing(namespaces);
        if (!eraser.begin(permit)) {
          yield fail("cannot empty the storage");
        }
        yield store(erasing) ? resume(erasing) : fail("cannot write " + RefillOutcome.FILE);
      }
    };
  }

  private Next<InitResult> resume(RefillOutcome outcome) {
    return switch (outcome) {
      case RefillOutcome.Ended(String report) -> end(report);
      case RefillOutcome.Erasing(List<String> namespaces) ->
          eraser.finish(storage.pathsOf(namespaces))
              ? end(ObservedRefill.EMPTIED)
              : fail("cannot write zeros to a device");
    };
  }

  private Next<InitResult> end(String report) {
    RefillOutcome.Ended outcome = new RefillOutcome.Ended(report);
    if (!store(outcome)) {
      return fail("cannot write " + RefillOutcome.FILE);
    }
    // A failure to report must not block the server.
    ports.files().write(PodPaths.TERMINATION_LOG, report);
    return done(InitResult.SUCCEEDED, outcome.logLine());
  }

  private boolean store(RefillOutcome outcome) {
    return ports.files().replace(RefillOutcome.FILE, outcome.text())
        && ports.files().sync(RefillOutcome.FILE);
  }

  private Next<InitResult> fail(String why) {
    return done(InitResult.FAILED, why);
  }

  private Next<InitResult> done(InitResult result, String line) {
    ports.storage().releaseLocks();
    new AgentNotes(ports).endWait();
    say(line);
    return new Done<>(result);
  }

  private void say(String line) {
    if (!line.equals(lastLine)) {
      ports.log().say("aerospike-refill: " + line);
    }
    lastLine = line;
  }
}
