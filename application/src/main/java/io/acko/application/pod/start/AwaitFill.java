package io.acko.application.pod.start;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.start.FillProgress;
import io.acko.domain.pod.start.StartOrder;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs beside a server that has started without its records. When the migrations have filled the
 * server, it removes the pod's markers, and ends the raised {@code min-cluster-size}. Its result is
 * whether it has lowered that setting.
 */
public final class AwaitFill implements PodTask<Boolean> {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final PodPorts ports;
  private final Optional<Integer> raised;
  private FillProgress progress = FillProgress.BEGIN;

  /**
   * Creates the task.
   *
   * @param raised the raised minimum in the settings of the {@link StartOrder}
   */
  public AwaitFill(PodPorts ports, Optional<Integer> raised) {
    this.ports = ports;
    this.raised = raised;
  }

  @Override
  public Next<Boolean> step() {
    InfoReply reply;
    try (PodNetwork.Connection server = connect()) {
      reply = server.ask("cluster-stable:ignore-migrations=false", TIMEOUT);
    }
    progress = progress.after(reply.clusterKey());
    if (!progress.isFilled()) {
      return progress.key().isPresent() ? new Wait<>(INTERVAL) : new Idle<>(INTERVAL);
    }
    new UnfilledMarkers(ports.files()).remove();
    return FillProgress.Lowering.of(raised, new StartFacts(ports).members())
        .<Next<Boolean>>map(lowering -> new ContinueWith<>(() -> lower(lowering)))
        .orElseGet(() -> new Done<>(false));
  }

  private Next<Boolean> lower(FillProgress.Lowering lowering) {
    try (PodNetwork.Connection server = connect()) {
      Optional<String> config = server.ask("get-config:context=service", TIMEOUT).text();
      if (config.isEmpty()) {
        return new Wait<>(INTERVAL);
      }
      Optional<String> command = lowering.command(config.get());
      if (command.isPresent() && server.ask(command.get(), TIMEOUT).text().isEmpty()) {
        return new Wait<>(INTERVAL);
      }
      return new Done<>(command.isPresent());
    }
  }

  private PodNetwork.Connection connect() {
    return ports.network().connect(ports.pod().ownServer(), TIMEOUT);
  }
}
