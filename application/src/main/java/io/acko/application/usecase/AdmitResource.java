package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecDefaulter;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The use case: judges a change of a cluster or template and fills in its defaults.
 *
 * <p>The webhook, the command line and the reconcile pass all end in the same rules; this looks up
 * what those rules may see of the world.
 */
public final class AdmitResource {
  private final TemplateRepository templates;
  private final ClusterObserver clusters;

  public AdmitResource(TemplateRepository templates, ClusterObserver clusters) {
    this.templates = templates;
    this.clusters = clusters;
  }

  /** Whether a change may be stored. */
  public AdmissionResult judge(AdmissionRequest request) {
    return SpecValidator.judge(sighted(request));
  }

  /** Returns the requested object with its defaults filled in. */
  public JsonObject withDefaults(AdmissionRequest request) {
    return SpecDefaulter.complete(sighted(request));
  }

  /** Whether a cluster may have another size, as the scale subresource asks. */
  public AdmissionResult scale(ClusterKey key, int size) {
    return switch (clusters.observe(key)) {
      case ReadResult.Found(var cluster) -> judge(AdmissionRequest.scale(cluster.resource(), size));
      case ReadResult.NotFound<ObservedCluster> _ -> new AdmissionResult.Allowed(List.of());
      case ReadResult.Unknown(String why) -> AdmissionResult.unknown("spec.size", why);
    };
  }

  private AdmissionRequest sighted(AdmissionRequest request) {
    Map<String, ReadResult<JsonObject>> found = new TreeMap<>(request.templates());
    request.templateNames().forEach(name -> found.computeIfAbsent(name, templates::template));
    return request.withTemplates(found);
  }
}
