package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecDefaulter;
import io.acko.domain.admission.SpecLimits;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Use case: validates a resource and applies its defaults.
 *
 * <p>Looks up the templates and stored clusters that the validation rules need. The webhook, the
 * CLI and the reconciler all use the same rules.
 */
public final class AdmitResource {
  private final TemplateRepository templates;
  private final ClusterObserver clusters;
  private final CronCalendar calendar;

  public AdmitResource(
      TemplateRepository templates, ClusterObserver clusters, CronCalendar calendar) {
    this.templates = templates;
    this.clusters = clusters;
    this.calendar = calendar;
  }

  /** Validates a request. */
  public AdmissionResult validate(AdmissionRequest request) {
    Optional<String> cronError =
        request
            .cronExpression()
            .filter(expression -> expression.length() <= SpecLimits.MAX_LENGTH)
            .flatMap(expression -> calendar.next(expression, "UTC", Instant.EPOCH).unknownReason());
    return SpecValidator.validate(withTemplates(request).withCronError(cronError));
  }

  /** Returns the requested object with its defaults filled in. */
  public JsonObject withDefaults(AdmissionRequest request) {
    return SpecDefaulter.applyDefaults(withTemplates(request));
  }

  /**
   * Validates an update of the scale subresource.
   *
   * <p>The webhook does not authenticate its callers, and the findings quote the stored spec. A
   * caller must therefore send the cluster's UID to prove that it knows the cluster. A wrong UID, a
   * missing cluster and an unreadable one all get the same denial, which does not reveal whether
   * the cluster exists.
   */
  public AdmissionResult scale(ClusterKey key, Uid uid, int size) {
    return clusters
        .observe(key)
        .found()
        .map(ObservedCluster::resource)
        .filter(stored -> stored.uid().equals(uid))
        .map(stored -> validate(AdmissionRequest.scale(stored, size)))
        .orElseGet(
            () ->
                AdmissionResult.unknown(
                    "spec.size", "the operator has not read a cluster with this name and UID"));
  }

  private AdmissionRequest withTemplates(AdmissionRequest request) {
    Map<String, ReadResult<JsonObject>> found = new TreeMap<>(request.templates());
    request.templateNames().forEach(name -> found.computeIfAbsent(name, templates::template));
    return request.withTemplates(found);
  }
}
