package io.acko.adapters.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Stage;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.KubernetesSettings.LeaseSettings;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.leader.LeaderElection;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@WithControlPlane(exclusive = true)
class KubernetesModuleTest {
  private final ControlPlane controlPlane;

  KubernetesModuleTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @Test
  void bindsAllPortsWithDefaultSettings() {
    Injector injector = injector();
    try (KubernetesSession _ = injector.getInstance(KubernetesSession.class);
        ApiContractEnvironment environment = new ApiContractEnvironment(controlPlane)) {
      List.of(
              ClusterObserver.class,
              ResourceWriter.class,
              StatusWriter.class,
              EventRecorder.class,
              ClusterWatch.class)
          .forEach(port -> assertThat(injector.getInstance(port)).isNotNull());
      assertThat(injector.getInstance(LeaderStatus.class).isLeader()).isFalse();
      assertThat(injector.getInstance(LeaderStatus.class))
          .isSameAs(injector.getInstance(LeaderElection.class));

      ClusterResource cluster = environment.createCluster();
      StepOutcome outcome =
          injector
              .getInstance(ForceRetryRequester.class)
              .annotate(
                  cluster.key(), new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true"));

      ClusterResource now = environment.cluster(cluster.key()).orElseThrow();
      assertThat(outcome).isEqualTo(new StepOutcome.Done(now.version()));
      assertThat(now.retryToken())
          .contains(new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true"));
    }
  }

  @Test
  void userAgentHasOperatorNameAndVersion() {
    Injector injector = injector();
    var log = controlPlane.auditLog();
    var mark = log.mark();
    try (KubernetesSession _ = injector.getInstance(KubernetesSession.class)) {
      injector.getInstance(RestClient.class).get(new ApiPath("/api/v1/namespaces/default"));
    }

    assertThat(log.entriesAfter(mark))
        .anyMatch(entry -> entry.userAgent().equals("acko/1.2.3"))
        .filteredOn(entry -> entry.userAgent().equals("acko/1.2.3"))
        .hasSize(1);
  }

  private Injector injector() {
    return Guice.createInjector(
        Stage.DEVELOPMENT,
        new KubernetesModule(),
        new AbstractModule() {
          @Override
          protected void configure() {
            binder().requireExplicitBindings();
            binder().disableCircularProxies();
            binder().requireExactBindingAnnotations();
            bind(TimeSource.class).toInstance(Instant::now);
            bind(KubernetesSettings.class)
                .toInstance(
                    KubernetesSettings.defaults(
                        Optional.of(controlPlane.kubeconfig()),
                        LeaseSettings.defaults("default", "operator-1"),
                        "1.2.3"));
          }
        });
  }
}
