package io.acko.application.template;

import io.acko.application.port.ClusterObserver;
import io.acko.application.port.TemplateCatalog;
import io.acko.application.port.Timekeeper;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.document.MapValue;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.TemplateChoice;

/** Sees clusters with the values of their templates where their authors leave them open. */
public final class TemplatedClusters implements ClusterObserver {
  private static final ReadResult<MapValue> NONE = new ReadResult.NotFound<>();

  private final ClusterObserver clusters;
  private final TemplateCatalog templates;
  private final Timekeeper time;

  public TemplatedClusters(ClusterObserver clusters, TemplateCatalog templates, Timekeeper time) {
    this.clusters = clusters;
    this.templates = templates;
    this.time = time;
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    return clusters
        .observe(key)
        .map(cluster -> cluster.withResource(completed(cluster.resource())));
  }

  /** A resource as a pass over it would see it. */
  public ClusterResource completed(ClusterResource resource) {
    TemplateChoice choice = resource.templateChoice();
    ReadResult<MapValue> live =
        resource.spec().templateName().map(templates::template).orElse(NONE);
    return resource.with(choice.with(live, time.now()));
  }
}
