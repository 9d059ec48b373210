package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A pod that cannot start is one transient problem, however often the pod is replaced. */
@SimulationTest
class RepeatedRefusalTest {
  private static final JsonObject SYSCTL =
      Doc.of(
          "{podSpec: {securityContext: {sysctls: [{name: net.core.somaxconn, value: \"4096\"}]}}}");
  private static final JsonObject PROXY =
      Doc.of("{aerospikeConfig: {network: {service: {alternate-access-address: proxy.example}}}}");

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1);
  private final AtomicBoolean isPublished = new AtomicBoolean();

  @Test
  void newClusterReportsAForbiddenSysctlUntilItIsRemoved() {
    JsonObject plain = cluster.spec().build();
    cluster.spec().override(plain.overlaidBy(SYSCTL));
    cluster.create().advance(Duration.ofSeconds(20));
    List<String> first = cluster.podUids();
    long writes = cluster.apiWrites();

    assertOneProblem("forbidden sysctl", "allowedUnsafeSysctls");

    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(first);
    assertThat(cluster.apiWrites() - writes).isLessThan(10);
    cluster.edit(spec -> spec.override(plain)).awaitPhase(ClusterPhase.COMPLETED);
    assertThat(cluster.status().problems()).noneMatch(problem -> problem.concernsPod());
  }

  @Test
  void restartStopsAtTheFirstPodThatIsRefused() {
    cluster.spec().preflight(false);
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    JsonObject plain = cluster.spec().build();
    List<String> before = cluster.podUids();
    cluster.edit(spec -> spec.override(plain.overlaidBy(SYSCTL))).advance(Duration.ofMinutes(2));
    int events = cluster.events().size();

    assertOneProblem("forbidden sysctl", "allowedUnsafeSysctls");

    assertThat(cluster.events()).hasSize(events);
    assertThat(cluster.podUids()).filteredOn(before::contains).hasSize(2);
    cluster.edit(spec -> spec.override(plain)).awaitPhase(ClusterPhase.COMPLETED);
  }

  @Test
  void refusedPreflightPodsAreOneProblem() {
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    List<String> before = cluster.podUids();
    cluster.edit(spec -> spec.override(spec.build().overlaidBy(SYSCTL)));
    cluster.await(() -> cluster.isTrue(ConditionType.DEGRADED));

    assertOneProblem("forbidden sysctl", "allowedUnsafeSysctls");

    assertThat(cluster.podUids()).isEqualTo(before);
  }

  @Test
  void changeRollsOutByItselfWhenItsNameResolves() {
    resolveOnlyPublishedNames();
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    List<String> before = cluster.podUids();
    cluster.edit(spec -> spec.override(spec.build().overlaidBy(PROXY)));
    cluster.await(() -> cluster.isTrue(ConditionType.DEGRADED));

    assertOneProblem("proxy.example", "publish a DNS record");
    assertThat(cluster.podUids()).isEqualTo(before);

    isPublished.set(true);
    cluster.awaitPhase(ClusterPhase.COMPLETED);
    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(before);
  }

  @Test
  void newClusterStartsByItselfWhenItsNameResolves() {
    resolveOnlyPublishedNames();
    cluster.spec().override(cluster.spec().build().overlaidBy(PROXY));
    cluster.create().advance(Duration.ofMinutes(1));

    assertOneProblem("proxy.example", "publish a DNS record");

    isPublished.set(true);
    cluster.awaitPhase(ClusterPhase.COMPLETED);
  }

  private void resolveOnlyPublishedNames() {
    HostEnvironment host =
        new HostEnvironment() {
          @Override
          public boolean resolves(String name) {
            return isPublished.get() || !name.endsWith(".example");
          }
        };
    cluster.env().aerospike().setHosts(_ -> host);
  }

  /** Watches for a minute that the cluster stays degraded for one reason, since the same time. */
  private void assertOneProblem(String cause, String action) {
    Condition first = degraded();
    for (int sample = 0; sample < 200; sample++) {
      cluster.advance(Duration.ofMillis(300));
      assertThat(degraded().lastTransitionTime()).isEqualTo(first.lastTransitionTime());
      assertThat(degraded().reason()).isEqualTo(first.reason());
      assertThat(degraded().message()).contains(cause, action);
    }
    assertThat(cluster.events("PermanentError")).isEmpty();
  }

  private Condition degraded() {
    return cluster.status().trueCondition(ConditionType.DEGRADED).orElseThrow();
  }
}
