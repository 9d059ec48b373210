package io.acko.adapters.simulation.kubernetes;

import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An in-memory webhook certificate store with fault injection. */
public final class SimulatedWebhookCertificateStore implements WebhookCertificateStore {
  private final Map<String, Registration> registrations = new TreeMap<>();
  private Optional<Keys> kept = Optional.empty();
  private Optional<String> readFailure = Optional.empty();
  private long version;
  private int writes;

  /** Adds a webhook configuration with empty CA bundles. */
  public synchronized void install(String name, int webhooks) {
    put(name, /* injected= */ false, Collections.nCopies(webhooks, ""));
  }

  /** Marks a configuration's CA bundle as externally injected. */
  public synchronized void inject(String name, String bundle) {
    put(name, /* injected= */ true, List.of(bundle));
  }

  /** Deletes the stored certificates. */
  public synchronized void deleteKeys() {
    kept = Optional.empty();
  }

  /** Makes reads fail with the given reason, or succeed again if it is empty. */
  public synchronized void failReads(Optional<String> why) {
    readFailure = why;
  }

  public synchronized int writes() {
    return writes;
  }

  @Override
  public synchronized ReadResult<Keys> keys() {
    return readFailure
        .<ReadResult<Keys>>map(ReadResult.Unknown::new)
        .orElseGet(() -> ReadResult.of(kept));
  }

  @Override
  public synchronized StepOutcome save(Keys keys) {
    if (!kept.flatMap(Keys::seen).equals(keys.seen())) {
      return new StepOutcome.Conflict("the certificates have changed");
    }
    WritePrecondition now = next("keys");
    kept = Optional.of(new Keys(keys.entries(), Optional.of(now)));
    writes++;
    return new StepOutcome.Done(now.version());
  }

  @Override
  public synchronized Reading<List<Registration>> registrations() {
    return readFailure
        .<Reading<List<Registration>>>map(Reading.Unknown::new)
        .orElseGet(() -> new Reading.Known<>(List.copyOf(registrations.values())));
  }

  @Override
  public synchronized StepOutcome setCaBundle(Registration registration, String bundle) {
    Registration now = registrations.get(registration.name());
    if (now == null || !now.seen().equals(registration.seen())) {
      return new StepOutcome.Conflict(registration.name() + " has changed");
    }
    put(now.name(), now.injected(), Collections.nCopies(now.bundles().size(), bundle));
    writes++;
    return new StepOutcome.Done(new ResourceVersion(String.valueOf(version)));
  }

  private void put(String name, boolean injected, List<String> bundles) {
    registrations.put(name, new Registration(name, next(name), injected, bundles));
  }

  private WritePrecondition next(String name) {
    version++;
    return new WritePrecondition(new Uid(name), new ResourceVersion(String.valueOf(version)));
  }
}
