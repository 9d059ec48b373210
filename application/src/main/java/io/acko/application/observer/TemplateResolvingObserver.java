package io.acko.application.observer;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.RecordedDefaults;
import io.acko.domain.observation.StatusBackup;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.spec.ClusterKey;

/**
 * Completes an observed cluster before it is reconciled. First, it reads back what the operator has
 * recorded on the cluster's objects: the defaults that the cluster uses, and backup copies of parts
 * of the status, which are used if the status has lost those parts. Then it fills the unset fields
 * of the spec from the cluster's template.
 */
public final class TemplateResolvingObserver implements ClusterObserver {
  private static final ReadResult<JsonObject> NONE = new ReadResult.NotFound<>();

  private final ClusterObserver clusters;
  private final TemplateRepository templates;
  private final TimeSource time;

  public TemplateResolvingObserver(
      ClusterObserver clusters, TemplateRepository templates, TimeSource time) {
    this.clusters = clusters;
    this.templates = templates;
    this.time = time;
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    return clusters
        .observe(key)
        .map(cluster -> cluster.withResource(withRecordedState(cluster)))
        .map(
            cluster ->
                cluster.withResource(resolve(cluster.resource(), TemplateResolver.of(cluster))));
  }

  private static ClusterResource withRecordedState(ObservedCluster cluster) {
    return cluster
        .resource()
        .withStatus(StatusBackup.restore(cluster))
        .withDefaults(RecordedDefaults.of(cluster));
  }

  /** Returns the resource with its template applied, as a reconcile sees it. */
  public ClusterResource resolve(ClusterResource resource) {
    return resolve(resource, resource.templateResolver());
  }

  private ClusterResource resolve(ClusterResource resource, TemplateResolver resolver) {
    ReadResult<JsonObject> live =
        resource.spec().templateName().map(templates::template).orElse(NONE);
    return resource.with(resolver.with(live, time.now()));
  }
}
