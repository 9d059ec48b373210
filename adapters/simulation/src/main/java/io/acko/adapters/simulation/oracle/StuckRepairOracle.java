package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Category;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a deadlock in which the repair of a pod waits for a state that only the repair can reach.
 *
 * <p>The situation is that one pod cannot return unless the operator replaces it, all other pods
 * serve, and no partition moves. Nothing will change by itself then. The operator must replace the
 * pod, or its status must ask the user for a decision.
 */
public final class StuckRepairOracle implements Oracle {
  private static final Duration LIMIT = Duration.ofMinutes(8);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final Mesh mesh;
  private final OracleViolations violations;
  private Optional<Standstill> standstill = Optional.empty();
  private Instant since = Instant.MAX;

  /**
   * The broken pod, and the number of partitions that still have to migrate. A change of either
   * counts as progress, and restarts the time limit.
   */
  private record Standstill(String pod, Uid uid, int partitionsLeft) {}

  public StuckRepairOracle(
      SimulationEngine engine, ObjectStore store, Mesh mesh, OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.mesh = mesh;
    this.violations = violations;
  }

  @Override
  public void onCrash() {
    standstill = Optional.empty();
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    Optional<Standstill> seen =
        end.report()
            .decision()
            .filter(StuckRepairOracle::onlyWaits)
            .flatMap(decision -> standstillOf(decision.observed()));
    if (!seen.equals(standstill)) {
      standstill = seen;
      since = engine.now();
    } else if (seen.isPresent() && Duration.between(since, engine.now()).compareTo(LIMIT) > 0) {
      violations.reportBlocking(
          this, "a needed replacement has waited for " + LIMIT + ": " + seen.get());
      since = engine.now();
    }
  }

  /**
   * Returns whether the operator plans no step and reports no reason to wait. {@code RestartFailed}
   * does not count as a reason: it advises the user to fix the spec, and an outdated pod shows that
   * the user has already changed the spec.
   */
  private static boolean onlyWaits(ReconcileDecision decision) {
    return decision.mode() instanceof ReconcileMode.Active
        && decision.plan().steps().isEmpty()
        && decision.observed().status().problems().stream()
            .filter(problem -> problem.reason() != Reason.RESTART_FAILED)
            .noneMatch(
                problem ->
                    problem.is(Category.BLOCKED)
                        || problem.is(Category.EXPECTED_WAIT)
                        || problem.is(Category.RETRYING));
  }

  private Optional<Standstill> standstillOf(ObservedCluster observed) {
    List<StoredObject> pods =
        store.list(Kinds.POD).stream().filter(pod -> !pod.isPreflightPod()).toList();
    List<StoredObject> unready = pods.stream().filter(pod -> !pod.pod().ready()).toList();
    if (unready.size() != 1 || !needsReplacement(unready.getFirst(), observed.spec())) {
      return Optional.empty();
    }
    int others = observed.spec().size() - 1;
    List<Server> servers =
        mesh.running().stream().filter(server -> server.clusterView().size() == others).toList();
    long responses =
        pods.stream().filter(pod -> observed.node(pod.key().name()).known().isPresent()).count();
    if (servers.size() != others || responses != others || pods.size() != others + 1) {
      return Optional.empty();
    }
    int partitionsLeft =
        servers.stream()
            .flatMap(server -> server.namespaces().stream())
            .mapToInt(namespace -> namespace.counters().remaining())
            .sum();
    StoredObject broken = unready.getFirst();
    return Optional.of(new Standstill(broken.key().name(), broken.uid(), partitionsLeft));
  }

  private boolean needsReplacement(StoredObject pod, ClusterSpec spec) {
    if (pod.pod().nodeUnreachable()) {
      return spec.lifecycle().replaceLostPodsAfter().isPresent();
    }
    if (SimulatedKubernetes.hasLostVolume(store, pod)) {
      return spec.document().map("storage").isTrue("deleteLocalStorageOnRestart");
    }
    return !pod.terminating()
        && store.list(Kinds.STATEFUL_SET).stream()
            .filter(set -> pod.owner().equals(Optional.of(set.uid())))
            .map(set -> set.spec().map("template").map("metadata").map("annotations"))
            .anyMatch(
                desired ->
                    Stream.of(ObjectNames.CONFIG_HASH, ObjectNames.POD_SPEC_HASH)
                        .anyMatch(hash -> !desired.text(hash).equals(pod.annotation(hash))));
  }
}
