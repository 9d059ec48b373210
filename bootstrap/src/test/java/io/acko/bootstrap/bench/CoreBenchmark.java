package io.acko.bootstrap.bench;

import io.acko.domain.Clusters;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** JMH benchmarks of the most frequent domain operations, run by {@link CoreBenchmarkIT}. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class CoreBenchmark {
  private final ReconcilePlanner reconciliation =
      new ReconcilePlanner("bench", CircuitBreakerConfig.DEFAULT);

  @Param({"3", "8"})
  private int nodes;

  private ObservedCluster desired;
  private ObservedCluster settled;
  private AdmissionRequest edit;

  /** Prepares a new cluster, a converged cluster and a spec change. */
  @Setup
  public void prepare() {
    desired = Clusters.bare(Clusters.resource(Clusters.spec(nodes)));
    ObservedCluster running =
        Clusters.withPods(Clusters.after(desired, firstReconcile().plan().steps()), nodes, nodes);
    ReconcileDecision decision = reconciliation.plan(running, Clusters.NOON);
    ReconcileResult completed = reconciliation.complete(decision, List.of(), Clusters.NOON);
    settled = running.withResource(running.resource().withStatus(completed.status().orElseThrow()));
    JsonObject before = object(nodes);
    edit =
        AdmissionRequest.of(
            AdmissionOperation.UPDATE,
            ValidatedResourceKind.CLUSTER,
            Optional.of(before),
            object(nodes - 1));
  }

  private static JsonObject object(int size) {
    JsonObject metadata =
        JsonObject.build()
            .put("name", Clusters.KEY.name())
            .put("namespace", Clusters.KEY.namespace())
            .build();
    return JsonObject.build()
        .put("metadata", metadata)
        .put(
            "spec", Clusters.specDocument(size).with("image", JsonValue.of("aerospike:ce-8.1.1.1")))
        .build();
  }

  /** Plans all objects of a new cluster. */
  @Benchmark
  public ReconcileDecision firstReconcile() {
    return reconciliation.plan(desired, Clusters.NOON);
  }

  /** Plans the periodic reconcile of an idle cluster. */
  @Benchmark
  public ReconcileResult idleReconcile() {
    var later = Clusters.NOON.plus(Duration.ofMinutes(1));
    return reconciliation.complete(reconciliation.plan(settled, later), List.of(), later);
  }

  /** Renders {@code aerospike.conf}. */
  @Benchmark
  public String configuration() {
    ClusterSpec spec = desired.resource().spec();
    return ServerConfig.of(spec, spec.racks().getFirst())
        .render(desired.resource().names(), spec, List.of());
  }

  /** Validates an update, as the webhook does. */
  @Benchmark
  public AdmissionResult admission() {
    return SpecValidator.validate(edit);
  }
}
