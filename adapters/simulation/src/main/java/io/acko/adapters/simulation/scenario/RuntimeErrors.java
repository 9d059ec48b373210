package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Injects errors that validation cannot detect, such as an image that cannot be pulled. Each error
 * lasts for a random time. Some runs disable the preflight, in which the operator first tries a
 * change on a separate pod.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified.
 */
final class RuntimeErrors {
  /** The fraction of runs that have such errors. */
  private static final double SHARE = 0.25;

  /** An address that the simulated hosts do not have, so a server cannot listen on it. */
  private static final String FOREIGN_ADDRESS = "10.255.255.1";

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final RandomStream random;
  private final List<ObjectKey> failing = new ArrayList<>();
  private boolean over;

  private enum Kind {
    REJECTED_CONFIG,
    UNPULLABLE_IMAGE,
    UNPULLABLE_SIDECAR,
    FAILING_OBJECT
  }

  RuntimeErrors(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.random = engine.seed().stream("runtime errors");
  }

  /** Schedules up to two errors in some of the runs. Each lasts for at most {@code within}. */
  void plan(Duration within) {
    int count = random.happens(SHARE) ? 1 + random.nextInt(2) : 0;
    if (env.faultScheduler().flag("cluster", "no preflight", count > 0 && random.happens(0.5))) {
      env.user().spec().preflight(false);
    }
    env.kubernetes()
        .api()
        .add((_, key) -> Optional.of(ApiFault.forbidden()).filter(_ -> failing.contains(key)));
    env.faultScheduler()
        .plan("runtime errors", count, () -> drawn(within), one -> inject(one, within));
  }

  /** Corrects the errors. The caller applies the spec. */
  void end() {
    over = true;
    failing.clear();
    env.user().spec().serviceAddress("").registry("").sidecar("");
  }

  private PlannedAction drawn(Duration within) {
    Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
    return new PlannedAction(kind.name(), random.between(Duration.ZERO, within));
  }

  private void inject(ScheduledAction scheduled, Duration longest) {
    if (over) {
      return;
    }
    scheduled.markStarted();
    engine.addTrace("runtime errors", "inject", scheduled.name());
    Duration span = scheduled.time("for", () -> random.between(Duration.ZERO, longest));
    SpecBuilder spec = env.user().spec();
    switch (Kind.valueOf(scheduled.name())) {
      case REJECTED_CONFIG -> {
        env.aerospike().setHosts(_ -> HostEnvironment.without(FOREIGN_ADDRESS));
        editFor(span, spec::serviceAddress, FOREIGN_ADDRESS);
      }
      case UNPULLABLE_IMAGE -> editFor(span, spec::registry, StoredObject.EMPTY_REGISTRY);
      case UNPULLABLE_SIDECAR -> {
        // Skip this error with OrderedReady. There, a lost pod is not recreated while a pod with a
        // lower ordinal is unready, so the cluster could not recover without the user.
        if (!spec.isOrdered()) {
          editFor(span, spec::sidecar, StoredObject.EMPTY_REGISTRY + "x:1");
        }
      }
      case FAILING_OBJECT -> failOneObject(scheduled, span);
    }
  }

  private void editFor(Duration span, Consumer<String> field, String value) {
    edit(field, value);
    engine.after(span, () -> edit(field, ""));
  }

  private void edit(Consumer<String> field, String value) {
    field.accept(value);
    if (!over && env.user().cluster().filter(cluster -> !cluster.terminating()).isPresent()) {
      env.user().applySpec();
    }
  }

  /**
   * Makes the API server reject the writes of one random object. Few spec changes write a Service,
   * so a chosen Service is also deleted. The operator then has to try to create it again.
   */
  private void failOneObject(ScheduledAction scheduled, Duration span) {
    List<ObjectKey> objects =
        Stream.of(Kinds.SERVICE, ObjectKind.CONFIG_MAP.kind(), Kinds.STATEFUL_SET)
            .flatMap(kind -> env.kubernetes().store().list(kind).stream())
            .map(StoredObject::key)
            .toList();
    if (objects.isEmpty()) {
      return;
    }
    int index = scheduled.number("object", () -> random.nextInt(objects.size()));
    ObjectKey key = objects.get(index % objects.size());
    failing.add(key);
    engine.after(span, () -> failing.remove(key));
    if (key.kind().equals(Kinds.SERVICE)) {
      env.user().delete(key.kind(), key.name());
    }
  }
}
