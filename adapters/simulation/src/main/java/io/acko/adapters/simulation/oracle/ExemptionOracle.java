package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Condition;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts how often a run uses each {@link Exemption}, which is an accepted reason why a guarantee
 * was not met. If an exemption requires an event or a condition, checks that the operator has
 * reported it. The {@link PartialUpdateOracle} and the {@link ReturnReportOracle} check the reports
 * that are due only under a condition.
 */
public final class ExemptionOracle implements Oracle {
  private final SimulationEngine engine;
  private final OracleViolations violations;
  private final SortedMap<Exemption, Integer> counts = new TreeMap<>();

  /** When each event reason and each true condition was last shown. */
  private final Map<String, Instant> shown = new TreeMap<>();

  /** When the cause of each exemption last began. */
  private final Map<Exemption, Instant> causes = new TreeMap<>();

  /** The true conditions in the status writes that were refused since the last successful one. */
  private List<String> unwritten = List.of();

  public ExemptionOracle(SimulationEngine engine, OracleViolations violations) {
    this.engine = engine;
    this.violations = violations;
  }

  /** Returns how often each exemption was used. */
  public SortedMap<Exemption, Integer> counts() {
    return Collections.unmodifiableSortedMap(counts);
  }

  void use(Exemption exemption) {
    use(exemption, engine.now());
  }

  /**
   * Counts an exemption.
   *
   * @param cause when its cause began. An event or a condition from before that time is not
   *     accepted as the operator's report.
   */
  void use(Exemption exemption, Instant cause) {
    counts.merge(exemption, 1, Integer::sum);
    causes.put(exemption, cause);
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)) {
      if (change.isRemoved()) {
        // The user has deleted the resource before the operator could repeat the refused write.
        unwritten.forEach(condition -> shown.put(condition, engine.now()));
      }
      Stream.of(change.before(), change.after())
          .flatMap(cluster -> cluster.clusterStatus().conditionList().stream())
          .filter(condition -> condition.status() == Condition.Status.TRUE)
          .forEach(condition -> shown.put(condition.type().text(), engine.now()));
    }
  }

  /** An event counts once it is sent, because Kubernetes does not guarantee its delivery. */
  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (call instanceof IoRequest.RecordEvent request) {
      shown.put(request.event().reason(), engine.now());
    } else if (call instanceof IoRequest.UpdateStatus update
        && response instanceof IoResponse.Executed(var outcome)) {
      unwritten =
          outcome.succeeded()
              ? List.of()
              : Stream.concat(
                      unwritten.stream(),
                      update.status().conditionList().stream()
                          .filter(condition -> condition.status() == Condition.Status.TRUE)
                          .map(condition -> condition.type().text()))
                  .distinct()
                  .toList();
    }
  }

  @Override
  public void ended() {
    causes.forEach(
        (exemption, cause) ->
            exemption
                .notice()
                .filter(_ -> exemption.condition().isEmpty())
                .filter(notice -> shown.getOrDefault(notice, Instant.MIN).isBefore(cause))
                .ifPresent(
                    notice ->
                        violations.reportBlocking(
                            this,
                            exemption + " at " + cause + " was not reported with " + notice)));
  }
}
