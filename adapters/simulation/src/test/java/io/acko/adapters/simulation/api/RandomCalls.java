package io.acko.adapters.simulation.api;

import com.google.inject.util.Modules;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.domain.status.ConditionType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A user's test that calls the methods of {@link SimulatedCluster} in a random order. */
final class RandomCalls {
  private static final int CALLS = 14;

  /** The messages that tell users what is wrong with their own call, or what it has caused. */
  private static final Pattern ABOUT_THE_CALL =
      Pattern.compile(
          String.join(
              "|",
              "call start\\(\\)",
              "call this method before start\\(\\)",
              "^(\\S+:\\d+: )?spec\\.\\S+: ",
              "or call writeRecords first$",
              "^pod '.*' does not exist",
              "^'.*' is not a pod with a running server",
              "^'.*' is neither a Kubernetes node nor a scheduled pod",
              "^the cluster was not ready within",
              "^the condition did not hold within",
              "^the operator is not running; call startOperator",
              "If the test expects that, call acceptDataLoss"));

  private record Call(String method, Runnable action) {}

  private final RandomStream random;
  private final RandomManifest manifest;
  private final Path file;
  private final SimulatedCluster cluster;

  RandomCalls(long seed, Path directory) throws IOException {
    random = new Seed(seed).stream("calls");
    manifest = RandomManifest.valid(new Seed(seed).stream("manifest"));
    file = Files.writeString(directory.resolve(seed + ".yaml"), manifest.yaml());
    cluster = SimulatedCluster.fromFile(file).withSeed(seed).withTimeout(Duration.ofMinutes(10));
  }

  /** Returns the name of each method that a run can call, once for each overload. */
  List<String> methods() {
    Stream<String> drawn =
        Stream.of(settings(), changes(), faults(), repairs(), waits(), observations(), rareCalls())
            .flatMap(List::stream)
            .map(Call::method);
    return Stream.concat(drawn, Stream.of("run")).toList();
  }

  /** Fails with the manifest and the timeline, unless each failure was about the call itself. */
  void run() {
    try {
      settings().stream().filter(_ -> random.happens(0.3)).forEach(this::attempt);
      if (random.happens(0.1)) {
        // A call before the start must get a clear answer too.
        attempt(oneOf(oneOf(List.of(changes(), faults(), waits(), observations()))));
        repairs().forEach(this::attempt);
      }
      // Many waits cannot succeed, and a short timeout keeps them cheap.
      cluster.start().writeRecords(40).withTimeout(Duration.ofSeconds(90));
      attempt(new Call("run", () -> cluster.run(_ -> makeCalls())));
    } catch (RuntimeException | AssertionError failure) {
      cluster.explain(failure);
      throw new AssertionError(failure + "\n" + manifest.yaml(), failure);
    }
  }

  private void makeCalls() {
    // Faults block most changes, so only a run with few of them gets far into a rollout.
    List<List<Call>> groups = new ArrayList<>(List.of(repairs()));
    groups.addAll(Collections.nCopies(1 + random.nextInt(4), changes()));
    groups.addAll(Collections.nCopies(random.nextInt(4), faults()));
    for (int i = 0; i < CALLS; i++) {
      attempt(oneOf(random.happens(0.1) ? oneOf(List.of(settings(), rareCalls())) : oneOf(groups)));
      if (random.happens(0.6)) {
        attempt(oneOf(waits()));
      }
      attempt(oneOf(observations()));
    }
  }

  private void attempt(Call call) {
    try {
      call.action().run();
    } catch (IllegalArgumentException | IllegalStateException | AssertionError failure) {
      if (!cluster.unexpectedViolations().isEmpty()
          || !ABOUT_THE_CALL.matcher(String.valueOf(failure.getMessage())).find()) {
        throw failure;
      }
    }
  }

  private List<Call> settings() {
    return List.of(
        new Call("withSeed", () -> cluster.withSeed(random.nextInt(1_000))),
        new Call("withNodes", () -> cluster.withNodes(12 + random.nextInt(15))),
        new Call("withMigrationTime", () -> cluster.withMigrationTime(time())),
        new Call("with", () -> cluster.with(Modules.EMPTY_MODULE)),
        new Call("withTimeout", () -> cluster.withTimeout(time().plusMinutes(10))));
  }

  private List<Call> rareCalls() {
    return List.of(
        new Call("withoutWebhook", cluster::withoutWebhook),
        new Call("create", cluster::create),
        new Call("start", cluster::start),
        new Call("apply", () -> cluster.apply(file)));
  }

  private List<Call> changes() {
    return List.of(
        new Call("writeRecords", () -> cluster.writeRecords(random.nextInt(30))),
        new Call("deleteRecords", () -> cluster.deleteRecords(random.nextInt(50))),
        new Call("fill", () -> cluster.fill(oneOf(List.of(0.001, 0.3, 0.45, 0.55, 0.65, 1.0)))),
        new Call("startTraffic", cluster::startTraffic),
        new Call("patch", () -> cluster.patch("spec: {" + patch() + "}")),
        new Call("set", this::setNamespaceField),
        new Call(
            "setImage", () -> cluster.setImage("aerospike:ce-8.1.2." + (5 + random.nextInt(3)))),
        new Call("setSize", () -> cluster.setSize(cluster.pods().size() - 2 + random.nextInt(5))));
  }

  private String patch() {
    return oneOf(
        List.of(
            "paused: " + random.happens(0.5),
            "disablePDB: " + random.happens(0.5),
            "lifecycle: {hibernated: " + random.happens(0.7) + "}",
            "aerospikeConfig: {xdr: {}}",
            "aerospikeConfig: {service: {proto-fd-max: " + (14_000 + random.nextInt(9)) + "}}",
            "rackConfig: {racks: [{id: 1}, {id: 3}]}",
            "operations: [{kind: PodRestart, id: op" + random.nextInt(9) + "}]"));
  }

  private void setNamespaceField() {
    Map.Entry<String, Object> field =
        oneOf(
            List.<Map.Entry<String, Object>>of(
                Map.entry("replication-factor", 1 + random.nextInt(3)),
                Map.entry("storage-engine.evict-used-pct", 40),
                Map.entry("storage-engine.filesize", "3G"),
                Map.entry("storage-engine", Map.of("type", "memory", "data-size", "1G"))));
    int index = random.nextInt(manifest.namespaces().size());
    cluster.set(
        "spec.aerospikeConfig.namespaces[" + index + "]." + field.getKey(), field.getValue());
  }

  private List<Call> faults() {
    return List.of(
        new Call("failApiWrites", this::failApiWrites),
        new Call("crashPod", () -> cluster.crashPod(pod())),
        new Call("deletePod", () -> cluster.deletePod(pod())),
        new Call("isolatePod", () -> cluster.isolatePod(pod(), time())),
        new Call("drainNode", () -> cluster.drainNode(pod())),
        new Call("failNode", () -> cluster.failNode(pod())),
        new Call("crashOperator", cluster::crashOperator),
        new Call("stopOperator", cluster::stopOperator));
  }

  private void failApiWrites() {
    String[] kinds =
        Stream.of(
                "StatefulSet",
                "Pod",
                "ConfigMap",
                "PodDisruptionBudget",
                "AerospikeCluster",
                "Event")
            .filter(_ -> random.happens(0.2))
            .toArray(String[]::new);
    cluster.failApiWrites(oneOf(List.of(403, 409, 422, 429, 500, 503, 504)), kinds);
  }

  private List<Call> repairs() {
    return List.of(
        new Call("forceRetry", cluster::forceRetry),
        new Call("reconcile", cluster::reconcile),
        new Call(
            "acceptDataLoss",
            () ->
                cluster.acceptDataLoss(
                    manifest.namespaces().stream()
                        .filter(_ -> random.happens(0.7))
                        .toArray(String[]::new))),
        new Call("restoreApi", cluster::restoreApi),
        new Call("restoreNode", () -> cluster.restoreNode(pod())),
        new Call("startOperator", cluster::startOperator));
  }

  private List<Call> waits() {
    return List.of(
        new Call("advance", () -> cluster.advance(time())),
        new Call("await", this::awaitNextEvent),
        new Call("awaitReady", cluster::awaitReady));
  }

  private void awaitNextEvent() {
    int seen = cluster.events().size();
    Duration latest = cluster.elapsed().plusMinutes(1);
    cluster.await(() -> cluster.events().size() > seen || cluster.elapsed().compareTo(latest) > 0);
  }

  private List<Call> observations() {
    return List.of(
        new Call("breaker", cluster::breaker),
        new Call("phase", cluster::phase),
        new Call("condition", () -> cluster.condition(oneOf(List.of(ConditionType.values())))),
        new Call("isTrue", () -> cluster.isTrue(oneOf(List.of(ConditionType.values())))),
        new Call("events", cluster::events),
        new Call("events", () -> cluster.events("PermanentError")),
        new Call("pods", cluster::pods),
        new Call("records", cluster::records),
        new Call("deletes", cluster::deletes),
        new Call("apiWrites", cluster::apiWrites),
        new Call("elapsed", cluster::elapsed),
        new Call("timeline", cluster::timeline));
  }

  private String pod() {
    return cluster.pods().isEmpty() ? "absent" : oneOf(cluster.pods()).name();
  }

  private Duration time() {
    return Duration.ofMillis((long) random.logUniform(500, 120_000));
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
