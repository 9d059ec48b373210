package io.acko.adapters.simulation.api;

import io.acko.adapters.crd.mapping.JsonPatches;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.OracleSet;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SpecBuilder;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.domain.Doc;
import io.acko.domain.failure.Advice;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@link SimulatedCluster} with access to the simulator's internals, for this project's tests
 * only. Its spec comes from a {@link SpecBuilder}, and is stored without validation or defaults.
 */
public final class WhiteBoxCluster extends SimulatedCluster {
  private static final Pattern PATCH =
      Pattern.compile("kubectl patch asc demo -n \\S+ --type=(json|merge) -p '([^']+)'");

  private static final ClusterManifest NAME_ONLY =
      ClusterManifest.parse(
          "demo", "{apiVersion: acko.io/v1alpha1, kind: AerospikeCluster, metadata: {name: demo}}");

  private final Set<String> expectedViolations = new TreeSet<>();

  public WhiteBoxCluster(long seed) {
    this(seed, MeshSettings.fast());
  }

  public WhiteBoxCluster(long seed, MeshSettings servers) {
    super(NAME_ONLY);
    withSeed(seed).withNodes(8).withTimeout(Duration.ofHours(1));
    withTraffic(40, Duration.ofMillis(1_500));
    settings().servers = servers;
  }

  /** Sets how many keys each client rewrites, and its pause after a write. */
  public WhiteBoxCluster withTraffic(int keys, Duration pause) {
    settings().trafficKeys = keys;
    settings().trafficPause = pause;
    return this;
  }

  /** Leaves out the oracles that take every write for one of the cluster's reconciles. */
  public WhiteBoxCluster withBackups() {
    settings().hasBackups = true;
    return this;
  }

  /** Returns the spec that {@link #create} and {@link #edit} apply. */
  public SpecBuilder spec() {
    return env().user().spec();
  }

  /**
   * Like {@link #fill}, followed by random updates: 55 % of data occupies about 80 % of the blocks.
   */
  public WhiteBoxCluster fillFragmented(double fraction) {
    fill(fraction);
    env().aerospike().mesh().fragment();
    return this;
  }

  @Override
  public WhiteBoxCluster create() {
    env().operator().start();
    return edit(_ -> {});
  }

  /** Changes the spec and applies it. This undoes any {@link #patch} or {@link #set}. */
  public WhiteBoxCluster edit(Consumer<SpecBuilder> change) {
    change.accept(spec());
    simulation().addClients(spec().build());
    env().user().applySpec();
    simulation().log.add(EventLog.Actor.USER, "applies the spec");
    return this;
  }

  /** Runs the {@code kubectl patch} command of the advice as it is printed. */
  public WhiteBoxCluster follow(Advice advice) {
    Matcher command = PATCH.matcher(advice.command().orElse(""));
    if (!command.matches()) {
      throw new AssertionError("the advice has no patch command: " + advice.text());
    }
    JsonObject patch = Doc.of("{\"patch\":" + command.group(2) + "}");
    env()
        .user()
        .edit(
            whole ->
                command.group(1).equals("json")
                    ? JsonPatches.apply(whole, patch.list("patch"))
                    : JsonPatches.merge(whole, patch.map("patch")));
    return this;
  }

  /** Waits for a phase that the operator has set for the current spec. */
  public WhiteBoxCluster awaitPhase(ClusterPhase phase) {
    await(
        () ->
            phase() == phase
                && env().user().cluster().orElseThrow().generation()
                    == status().observedGeneration());
    return this;
  }

  /** Accepts the violations of these oracles. At the end of the test, each must have one. */
  public WhiteBoxCluster expectViolations(String oracle, String... more) {
    expectedViolations.add(oracle);
    expectedViolations.addAll(List.of(more));
    return this;
  }

  /** Returns the client of the namespace {@code test}. */
  public ClientLoad client() {
    return client("test");
  }

  public ClientLoad client(String namespace) {
    return simulation().client(namespace);
  }

  /** Returns the UIDs of the pods, which change when a pod is replaced. */
  public List<String> podUids() {
    return pods().stream().map(Pod::uid).toList();
  }

  public OracleSet oracles() {
    return simulation().oracles;
  }

  @Override
  public SimulationEnvironment env() {
    return super.env();
  }

  @Override
  public ClusterStatus status() {
    return super.status();
  }

  @Override
  List<OracleViolation> unexpectedViolations() {
    return super.unexpectedViolations().stream()
        .filter(violation -> !expectedViolations.contains(violation.oracle()))
        .toList();
  }

  @Override
  void verify() {
    super.verify();
    List<String> found =
        super.unexpectedViolations().stream().map(OracleViolation::oracle).toList();
    if (!found.containsAll(expectedViolations)) {
      throw failure("expected violations of " + expectedViolations + ", but found " + found);
    }
  }
}
