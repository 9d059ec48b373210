package io.acko.application.plan;

import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import java.time.Instant;
import java.util.Map;

/**
 * The templates that the user applies together with a cluster.
 *
 * @param specs the template specs by name, which replace the stored ones
 * @param resync whether the cluster's manifest has the resync annotation. Without the annotation,
 *     the cluster ignores an edit of the template and keeps its earlier copy
 */
public record TemplateChange(Map<String, JsonObject> specs, boolean resync) {
  /** Leaves the stored templates as they are. */
  public static final TemplateChange NONE = new TemplateChange(Map.of(), /* resync= */ false);

  public TemplateChange {
    specs = ImmutableSortedMap.copyOf(specs);
  }

  /** Returns the resource with the template values that it would have after the change. */
  public ClusterResource resolve(ClusterResource resource, TemplateRepository stored, Instant now) {
    TemplateResolver current = resource.templateResolver();
    TemplateResolver resolver =
        new TemplateResolver(
            current.spec(), current.snapshot(), resync || current.resyncRequested());
    ReadResult<JsonObject> template =
        resource
            .spec()
            .templateName()
            .map(name -> template(name, stored))
            .orElseGet(ReadResult.NotFound::new);
    return resource.with(resolver.with(template, now));
  }

  private ReadResult<JsonObject> template(String name, TemplateRepository stored) {
    JsonObject spec = specs.get(name);
    return spec == null
        ? stored.template(name)
        : new ReadResult.Found<>(JsonObject.of("spec", spec));
  }
}
