package io.acko.planted.ports.application.reconcile;

import io.acko.planted.ports.application.port.InnocentPort;
import io.acko.planted.ports.domain.Wanted;
import java.time.Instant;

/** A service that publishes its collaborator. */
public record ServiceAsRecord(InnocentPort delegate) implements InnocentPort {
  @Override
  public Seen see(Wanted wanted, Instant at) {
    return delegate.see(wanted, at);
  }
}
