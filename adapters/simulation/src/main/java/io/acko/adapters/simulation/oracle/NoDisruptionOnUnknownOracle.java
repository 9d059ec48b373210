package io.acko.adapters.simulation.oracle;

import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that a reconcile disrupts nothing while any Aerospike node's state is unknown. */
public final class NoDisruptionOnUnknownOracle implements Oracle {
  private final OracleViolations violations;
  private final Map<ClusterKey, SortedMap<String, Reading<AerospikeNodeInfo>>> answers =
      new TreeMap<>();

  public NoDisruptionOnUnknownOracle(OracleViolations violations) {
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    answers.remove(key);
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      answers.put(key, nodes);
    }
    if (call instanceof IoRequest.Write(var _, WriteStep step) && step.disrupts()) {
      evaluate(step, answers.getOrDefault(key, Collections.emptySortedMap()));
    }
  }

  private void evaluate(WriteStep step, SortedMap<String, Reading<AerospikeNodeInfo>> nodes) {
    if (nodes.isEmpty()) {
      violations.report(this, step + " without querying any Aerospike node");
    }
    nodes.forEach(
        (pod, reading) ->
            reading
                .unknownReason()
                .or(() -> reading.known().flatMap(NoDisruptionOnUnknownOracle::open))
                .ifPresent(why -> violations.report(this, step + " although " + pod + ": " + why)));
  }

  private static Optional<String> open(AerospikeNodeInfo node) {
    return Stream.of(
            node.membership().size(),
            node.membership().key(),
            node.membership().integrity(),
            node.membership().member(),
            node.membership().stability(),
            node.migrations().allowed(),
            node.migrations().partitionsRemaining(),
            node.namespaces())
        .flatMap(fact -> fact.unknownReason().stream())
        .findFirst();
  }
}
