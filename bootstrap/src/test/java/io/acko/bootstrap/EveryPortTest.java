package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Binder;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.name.Names;
import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.wiring.BuiltIn;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.usecase.ForceRetry;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterKey;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * In both wirings, a user's adapter for a port is either used or rejected. The reference says
 * which, and a port that it does not list fails these tests.
 */
class EveryPortTest {
  private static final Path SOURCES = Path.of("../application/src/main/java");
  private static final Path REFERENCE = Path.of("docs/reference/java-api.md");
  private static final int REAL = 2;
  private static final int SIMULATED = 3;
  private static final String MANIFEST =
      """
      apiVersion: acko.io/v1alpha1
      kind: AerospikeClusterTemplate
      metadata: {name: small}
      spec: {size: 2}
      ---
      apiVersion: acko.io/v1alpha1
      kind: AerospikeCluster
      metadata: {name: shop}
      spec:
        templateRef: {name: small}
        size: 3
        image: aerospike:ce-8.1.2.4
        aerospikeConfig:
          namespaces:
            - {name: carts, replication-factor: 2, storage-engine: {type: memory, data-size: 1G}}
      """;

  private final Set<Class<?>> called = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> reconciled = new CompletableFuture<>();
  @TempDir Path folder;

  interface Chat extends EventRecorder {}

  @Test
  @Tag("full")
  void simulationCallsEveryPortThatItAccepts() throws Exception {
    List<Class<?>> ports = ports(SIMULATED, "Yes");

    List<String> timeline = exercise(cluster().with(decorators(ports)));

    assertThat(called).containsExactlyInAnyOrderElementsOf(ports);
    assertThat(timeline).isEqualTo(exercise(cluster()));
  }

  /** Without an API server a reconcile ends early, so it calls only some of the ports. */
  @Test
  @Tag("full")
  void realOperatorIsBuiltFromEveryPortThatItAccepts() throws Exception {
    List<Class<?>> ports = ports(REAL, "Yes");
    Wiring.Wired wired = real(decorators(ports));
    try (Operator operator = wired.operator()) {
      Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
      collect(operator, parts);
      List<Object> adapters = parts.stream().filter(Proxy.class::isInstance).toList();
      assertThat(ports).allMatch(port -> adapters.stream().anyMatch(port::isInstance));

      wired.loop().enqueueNow(new ClusterKey("default", "shop"));

      assertThat(reconciled).succeedsWithin(Duration.ofMinutes(1));
      assertThat(called).contains(ReconcileExecutor.class, ClusterObserver.class, TimeSource.class);
    }
  }

  @Test
  void everyOtherPortIsRejected() throws Exception {
    for (Class<?> port : ports(REAL, "No")) {
      assertThatThrownBy(() -> real(decorators(List.of(port))))
          .hasMessageContaining(port.getSimpleName() + " cannot be replaced here");
    }
    for (Class<?> port : ports(SIMULATED, "No")) {
      assertThatThrownBy(cluster().with(decorators(List.of(port)))::create)
          .hasMessageContaining(port.getSimpleName() + " cannot be replaced here");
    }
  }

  @Test
  @Tag("full")
  void bindingThatIsNotAPortIsRejected() {
    rejects(bindingOf(Key.get(ReconcileCluster.class)), "is not a port");
    rejects(bindingOf(Key.get(EventRecorder.class, BuiltIn.class)), "only on the parameter");
    for (Class<?> type : List.of(ForceRetry.class, ReconcilePolicy.class, Chat.class)) {
      rejects(bindingOf(Key.get(type)), type.getSimpleName() + " is bound, but nothing injects it");
    }
    rejects(bindingOf(Key.get(EventRecorder.class, Names.named("mine"))), "nothing injects it");
    rejects(
        binder ->
            Multibinder.newSetBinder(binder, EventRecorder.class)
                .addBinding()
                .toInstance((_, _) -> {}),
        "nothing injects it");
  }

  @Test
  @Tag("full")
  void subtypeIsCalledOnceThePortIsBoundToIt() {
    List<ClusterEvent> events = new ArrayList<>();
    Module module =
        binder -> {
          binder.bind(Chat.class).toInstance((_, event) -> events.add(event));
          binder.bind(EventRecorder.class).to(Chat.class);
          binder.bind(String.class).toInstance("unrelated to the operator");
        };

    cluster().with(module).start();

    assertThat(events).isNotEmpty();
  }

  private void rejects(Module module, String message) {
    assertThatThrownBy(cluster().with(module)::create).hasMessageContaining(message);
    assertThatThrownBy(() -> real(module)).hasMessageContaining(message);
  }

  private static <T> Module bindingOf(Key<T> key) {
    Provider<T> unused =
        () -> {
          throw new AssertionError(key + " was injected");
        };
    return binder -> binder.bind(key).toProvider(unused);
  }

  /** Scans for ports, and returns those with this answer in a column of the reference. */
  private static List<Class<?>> ports(int column, String answer) throws Exception {
    List<String> page = Files.readAllLines(REFERENCE);
    List<Class<?>> ports = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES.resolve("io/acko/application/port"))) {
      for (Path file :
          files.filter(one -> one.toString().matches(".*/[A-Z]\\w+\\.java")).toList()) {
        Class<?> port =
            Class.forName(
                SOURCES.relativize(file).toString().replace(".java", "").replace('/', '.'));
        assertThat(port.getInterfaces())
            .as("supertypes, which a user might bind instead")
            .isEmpty();
        List<String> rows =
            page.stream()
                .filter(row -> row.startsWith("| `" + port.getSimpleName() + "` |"))
                .toList();
        assertThat(rows).as("the row of %s in %s", port, REFERENCE).hasSize(1);
        String cell = rows.getFirst().split("\\|", -1)[column].strip();
        assertThat(cell).isIn("Yes", "No");
        if (cell.equals(answer)) {
          ports.add(port);
        }
      }
    }
    assertThat(ports).isNotEmpty();
    return ports;
  }

  private Module decorators(List<Class<?>> ports) {
    return binder -> ports.forEach(port -> decorate(binder, port));
  }

  private <T> void decorate(Binder binder, Class<T> port) {
    Provider<T> builtIn = binder.getProvider(Key.get(port, BuiltIn.class));
    Provider<T> decorator = () -> recording(port, builtIn.get());
    binder.bind(port).toProvider(decorator);
  }

  private <T> T recording(Class<T> port, T builtIn) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, arguments) -> {
              called.add(method.getDeclaringClass());
              if (method.getName().equals("onReconciled")) {
                reconciled.complete(true);
              }
              return method.invoke(builtIn, arguments);
            }));
  }

  /** Collects everything that an object of this project refers to. */
  private static void collect(Object part, Set<Object> parts) throws IllegalAccessException {
    if (part == null || !parts.add(part)) {
      return;
    }
    for (Class<?> type = part.getClass();
        type.getName().startsWith("io.acko.");
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        field.setAccessible(true);
        collect(field.get(part), parts);
      }
    }
  }

  private static SimulatedCluster cluster() {
    return SimulatedCluster.fromYaml(MANIFEST);
  }

  private static List<String> exercise(SimulatedCluster cluster) {
    return cluster
        .start()
        .setSize(2)
        .awaitReady()
        .setImage("aerospike:ce-8.1.2.5")
        .awaitReady()
        .timeline();
  }

  private Wiring.Wired real(Module module) throws IOException {
    Path kubeconfig = Files.writeString(folder.resolve("config"), OverridesTest.KUBECONFIG);
    return Wiring.wire(
        Map.of(Setting.KUBECONFIG, kubeconfig.toString(), Setting.WEBHOOK, "self-managed"),
        new SystemTimeSource(),
        module);
  }
}
