package io.acko.adapters.kubernetes;

import io.acko.adapters.kubernetes.client.ApiServer;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.OneShot;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterObserver;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.kubernetes.informer.InformerTemplateCatalog;
import io.acko.adapters.kubernetes.informer.WholeWatch;
import io.acko.adapters.kubernetes.read.KubernetesLatestVersions;
import io.acko.adapters.kubernetes.read.KubernetesSurveyor;
import io.acko.adapters.kubernetes.read.WaitingPods;
import io.acko.adapters.kubernetes.write.EventNoticeBoard;
import io.acko.adapters.kubernetes.write.KubernetesClusterWriter;
import io.acko.adapters.kubernetes.write.KubernetesStatusWriter;
import io.acko.adapters.simulation.operator.KubernetesPorts;
import io.acko.adapters.testkit.apiclient.SimulatedHttp;
import io.acko.application.port.ClusterObserver;
import io.acko.application.port.ClusterWriter;
import io.acko.application.port.LatestVersions;
import io.acko.application.port.NoticeBoard;
import io.acko.application.port.StatusWriter;
import io.acko.application.port.Surveyor;
import io.acko.application.port.TemplateCatalog;
import io.acko.application.port.Timekeeper;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.cluster.ClusterSelector;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** The real adapter over a transport that never leaves the process. */
final class WirePorts implements KubernetesPorts {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final KubernetesFailureMapper mapper = new KubernetesFailureMapper();
  private final SimulatedHttp way;
  private final Timekeeper time;
  private final KubernetesClient client;
  private final ApiServer api;
  private final InformerTemplateCatalog templates;
  private final WholeWatch watch;
  private final ClusterObserver observer;

  WirePorts(SimulatedHttp way, Timekeeper time, Consumer<ClusterKey> onChange) {
    this.way = way;
    this.time = time;
    client = way.client();
    api = new ApiServer(client, TIMEOUT);
    ConversionCache conversions = new ConversionCache();
    InformerClusterWatch clusters =
        new InformerClusterWatch(client, Set.of(), ClusterSelector.ALL, conversions, time);
    templates = new InformerTemplateCatalog(client);
    observer =
        new InformerClusterObserver(
            clusters, conversions, new WaitingPods(new OneShot(api, mapper)));
    watch = new WholeWatch(clusters, templates);
    watch.start(onChange::accept);
  }

  @Override
  public ClusterObserver observer() {
    return observer;
  }

  @Override
  public LatestVersions latest() {
    return new KubernetesLatestVersions(api, mapper);
  }

  @Override
  public Surveyor surveyor() {
    return new KubernetesSurveyor(api, new OneShot(api, mapper));
  }

  @Override
  public TemplateCatalog templates() {
    return templates;
  }

  @Override
  public ClusterWriter writer() {
    return new KubernetesClusterWriter(api, mapper, KubernetesSettings.FIELD_MANAGER);
  }

  @Override
  public StatusWriter statusWriter() {
    return new KubernetesStatusWriter(api, mapper, KubernetesSettings.FIELD_MANAGER);
  }

  @Override
  public NoticeBoard notices() {
    return new EventNoticeBoard(api, mapper, time, "operator-1");
  }

  @Override
  public void close() {
    watch.close();
    client.close();
    way.forget();
  }
}
