package io.acko.adapters.kubernetes;

import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.kubernetes.informer.CompositeWatch;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterObserver;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.kubernetes.informer.InformerTemplateRepository;
import io.acko.adapters.kubernetes.read.KubernetesLiveVersionReader;
import io.acko.adapters.kubernetes.read.KubernetesUnwatchedResourceReader;
import io.acko.adapters.kubernetes.write.KubernetesEventRecorder;
import io.acko.adapters.kubernetes.write.KubernetesResourceWriter;
import io.acko.adapters.kubernetes.write.KubernetesStatusWriter;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.operator.KubernetesPorts;
import io.acko.adapters.simulation.operator.StoreUnwatchedResourceReader;
import io.acko.adapters.testkit.apiclient.SimulatedHttp;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ResourceVersion;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The real adapter with an in-process transport. */
final class WirePorts implements KubernetesPorts {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final KubernetesFailureMapper mapper = new KubernetesFailureMapper();
  private final SimulatedHttp http;
  private final SimulatedKubernetes kubernetes;
  private final TimeSource time;
  private final KubernetesClient client;
  private final RestClient api;
  private final InformerTemplateRepository templates;
  private final CompositeWatch watch;
  private final ClusterObserver observer;

  WirePorts(
      SimulatedHttp http,
      SimulatedKubernetes kubernetes,
      TimeSource time,
      Consumer<ClusterKey> onChange) {
    this.http = http;
    this.kubernetes = kubernetes;
    this.time = time;
    client = http.client();
    api = new RestClient(client, TIMEOUT);
    ConversionCache conversions = new ConversionCache();
    InformerClusterWatch clusters = new InformerClusterWatch(client, Set.of(), conversions, time);
    templates = new InformerTemplateRepository(client);
    observer = new InformerClusterObserver(clusters, conversions, new UncachedReader(api, mapper));
    watch = new CompositeWatch(clusters, templates);
    watch.start(onChange::accept);
  }

  @Override
  public ClusterObserver observer() {
    return observer;
  }

  @Override
  public LiveVersionReader versionReader() {
    return new KubernetesLiveVersionReader(api, mapper);
  }

  /**
   * Takes the health of Kubernetes nodes and the facts for scheduling from the simulation. The
   * simulated API server has no Node objects, so the adapter would report each node as deleted.
   */
  @Override
  public UnwatchedResourceReader unwatchedReader() {
    var reader = new KubernetesUnwatchedResourceReader(api, new UncachedReader(api, mapper));
    return (cluster, query) -> {
      UnwatchedResources read = reader.read(cluster, query);
      UnwatchedResources simulated =
          new StoreUnwatchedResourceReader(kubernetes).read(cluster, query);
      var health = new TreeMap<>(read.nodeHealth());
      health.replaceAll((node, _) -> new Reading.Known<>(kubernetes.health(node)));
      return new UnwatchedResources(
          read.objects(),
          simulated.schedulableNodes(),
          read.volumeNodes(),
          read.events(),
          read.nodeAddresses(),
          health,
          read.volumeHosts(),
          simulated.scheduling(),
          read.selectors());
    };
  }

  @Override
  public TemplateRepository templates() {
    return templates;
  }

  /**
   * Reports an apply that changed nothing as the simulated writer does, which the oracles expect.
   * The adapter cannot tell, because the API server responds in the same way.
   */
  @Override
  public ResourceWriter writer() {
    var real = new KubernetesResourceWriter(api, mapper, KubernetesSettings.FIELD_MANAGER);
    return new ResourceWriter() {
      @Override
      public StepOutcome write(ClusterResource owner, WriteStep.ApiWrite step) {
        Optional<StepOutcome> sameVersion =
            kubernetes
                .store()
                .get(ObjectKey.of(owner.key().namespace(), step.target()))
                .map(
                    stored ->
                        new StepOutcome.Done(
                            new ResourceVersion(String.valueOf(stored.version()))));
        StepOutcome outcome = real.write(owner, step);
        return step instanceof WriteStep.Apply && sameVersion.equals(Optional.of(outcome))
            ? new StepOutcome.Unchanged()
            : outcome;
      }

      @Override
      public Optional<Failure> dryRun(ClusterResource owner, WriteStep.Apply step) {
        return real.dryRun(owner, step);
      }

      @Override
      public PodAdmission dryRunPod(ClusterKey cluster, JsonObject pod) {
        return real.dryRunPod(cluster, pod);
      }
    };
  }

  @Override
  public StatusWriter statusWriter() {
    return new KubernetesStatusWriter(api, mapper, KubernetesSettings.FIELD_MANAGER);
  }

  @Override
  public EventRecorder eventRecorder() {
    return new KubernetesEventRecorder(api, mapper, time, "operator-1");
  }

  @Override
  public void close() {
    watch.close();
    client.close();
    http.forget();
  }
}
