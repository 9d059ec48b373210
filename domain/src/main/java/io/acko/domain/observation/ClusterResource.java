package io.acko.domain.observation;

import io.acko.domain.api.PublicApi;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An AerospikeCluster, as last read from the API server.
 *
 * @param spec the effective spec, with the template's values as defaults
 * @param status the status written by earlier reconciles
 * @param rawSpec the spec as the user wrote it
 * @param template the resolution of {@code spec.templateRef}
 * @param defaults see {@link RecordedDefaults}
 */
@PublicApi(only = {"key", "uid", "generation", "annotations"})
public record ClusterResource(
    ClusterKey key,
    Uid uid,
    ResourceVersion version,
    long generation,
    boolean deleting,
    SortedSet<String> finalizers,
    SortedMap<String, String> annotations,
    ClusterSpec spec,
    ClusterStatus status,
    JsonObject rawSpec,
    TemplateResolution template,
    ClusterDefaults defaults) {

  /** Creates a resource whose template has not been resolved. */
  public ClusterResource(
      ClusterKey key,
      Uid uid,
      ResourceVersion version,
      long generation,
      boolean deleting,
      SortedSet<String> finalizers,
      SortedMap<String, String> annotations,
      ClusterSpec spec,
      ClusterStatus status) {
    this(
        key,
        uid,
        version,
        generation,
        deleting,
        finalizers,
        annotations,
        spec,
        sharing(spec, status),
        spec.document(),
        unread(spec.document()),
        ClusterDefaults.latest(key.name()));
  }

  /**
   * Lets equal versions of the spec share one document. That saves memory, and the many comparisons
   * between them then read nothing.
   */
  private static ClusterStatus sharing(ClusterSpec spec, ClusterStatus status) {
    Function<JsonObject, JsonObject> shared = other -> spec.version(other).document();
    return status.toBuilder()
        .appliedSpec(status.appliedSpec().map(shared))
        .acceptedSpec(status.acceptedSpec().map(shared))
        .build();
  }

  private static TemplateResolution unread(JsonObject written) {
    return TemplateResolver.nameIn(written)
        .<TemplateResolution>map(
            name -> new TemplateResolution.Unavailable(name, "templates were not read"))
        .orElse(new TemplateResolution.None());
  }

  public ClusterResource {
    finalizers = Collections.unmodifiableSortedSet(new TreeSet<>(finalizers));
    annotations = ImmutableSortedMap.copyOf(annotations);
  }

  public ObjectNames names() {
    return new ObjectNames(key, defaults);
  }

  /**
   * Returns whether the cluster is the object's controller or may adopt it. Adoption needs no
   * separate step, because every manifest that the operator applies has the owner reference (ADR
   * 0072).
   */
  public boolean manages(ObservedObject object) {
    return object
        .owner()
        .map(uid::equals)
        .orElseGet(() -> names().isAdoptable(object.ref().kind(), object.body()));
  }

  public ClusterResource withDefaults(ClusterDefaults other) {
    return new ClusterResource(
        key,
        uid,
        version,
        generation,
        deleting,
        finalizers,
        annotations,
        spec,
        status,
        rawSpec,
        template,
        other);
  }

  /**
   * Returns the settings of a rack. A rack that the user has removed from the spec keeps its last
   * applied settings, or gets the defaults if no settings are recorded.
   */
  public Rack rack(int id) {
    return spec.rack(id)
        .or(
            () ->
                appliedSpec()
                    .flatMap(applied -> applied.rack(id))
                    .map(rack -> rack.withFactorsOf(spec)))
        .orElseGet(() -> Rack.withDefaults(id));
  }

  /** Returns the last applied spec. */
  public Optional<ClusterSpec> appliedSpec() {
    return status.appliedSpec().map(spec::version);
  }

  /**
   * Returns the desired spec and the last applied spec. During a change, a pod may run with either
   * spec.
   */
  public Stream<ClusterSpec> desiredAndAppliedSpecs() {
    return Stream.concat(Stream.of(spec), appliedSpec().stream());
  }

  /** Returns the objects for the Prometheus Operator that a spec asks for. */
  public List<ObjectRef> monitoringObjects(ClusterSpec desired) {
    List<ObjectRef> refs = new ArrayList<>();
    if (desired.monitoring().isScraped()) {
      refs.add(names().serviceMonitor());
    }
    if (desired.monitoring().hasAlerts()) {
      refs.add(names().prometheusRule());
    }
    return refs;
  }

  /** Returns {@code spec.lifecycle}, which a template cannot set. */
  public LifecycleSettings lifecycle() {
    return spec.lifecycle();
  }

  /**
   * Returns how long a Kubernetes node must be lost before its pod is replaced.
   *
   * <p>A replacement can delete PVCs. So if the user removes or lengthens this time, the edit takes
   * effect even while the operator still works with an earlier spec.
   */
  public Optional<Duration> replaceLostPodsAfter() {
    Optional<Duration> written = LifecycleSettings.in(rawSpec).replaceLostPodsAfter();
    return lifecycle()
        .replaceLostPodsAfter()
        .flatMap(time -> written.map(other -> Collections.max(List.of(time, other))));
  }

  /** Returns whether hibernation is requested, or the cluster has not yet resumed from it. */
  public boolean isHibernatedOrResuming() {
    return lifecycle().isHibernated() || hasStoppedForHibernation();
  }

  /**
   * Returns whether hibernation has started and the resume has not ended. The cluster is then
   * neither scaled nor restarted, and most edits of its spec wait.
   */
  public boolean hasStoppedForHibernation() {
    return status.operatorState().hibernation().isPresent();
  }

  /**
   * Returns a copy whose spec includes the edits that are postponed until the cluster has resumed
   * from hibernation.
   */
  public ClusterResource asRequested() {
    return hasStoppedForHibernation() ? withSpec(merged(template)) : this;
  }

  /**
   * Returns the spec that the user has written, even if this reconcile works with an earlier spec.
   */
  public ClusterSpec requestedSpec() {
    return spec.version(merged(template));
  }

  /**
   * Returns false if this reconcile works with an earlier spec than the one that the user has
   * written.
   */
  public boolean hasRequestedSpec() {
    return spec.document().equals(merged(template));
  }

  /** Returns the force-reconcile annotation, if there is one. */
  public Optional<ForceRetryAnnotation> retryToken() {
    return retryTokens().stream().findFirst();
  }

  /**
   * Returns the force-reconcile annotations that are set. The annotation has several accepted
   * names. If more than one is set, they cause only one retry.
   */
  public List<ForceRetryAnnotation> retryTokens() {
    List<ForceRetryAnnotation> tokens = new ArrayList<>();
    for (String name : ForceRetryAnnotation.KEYS) {
      Optional.ofNullable(annotations.get(name))
          .ifPresent(value -> tokens.add(new ForceRetryAnnotation(name, value)));
    }
    return List.copyOf(tokens);
  }

  /** Returns a copy with an earlier effective spec, as it is stored in the status. */
  public ClusterResource withSpec(JsonObject effective) {
    return effective.equals(spec.document())
        ? this
        : copy(finalizers, annotations, spec.version(effective), status, template);
  }

  /**
   * Returns an equal resource, which has the spec of an earlier reconcile unless it was edited.
   * Each status write yields a new resource, which would otherwise derive every value again.
   */
  public ClusterResource reusing(ClusterSpec earlier) {
    if (!earlier.equals(spec)) {
      return this;
    }
    return new ClusterResource(
        key,
        uid,
        version,
        generation,
        deleting,
        finalizers,
        annotations,
        earlier,
        sharing(earlier, status),
        rawSpec.equals(earlier.document()) ? earlier.document() : rawSpec,
        template,
        defaults);
  }

  public ClusterResource withStatus(ClusterStatus other) {
    return copy(finalizers, annotations, spec, other, template);
  }

  /**
   * Returns a copy for use in a cache key, which must not change with every status write. The copy
   * has no resourceVersion, and its status has only the applied spec and the accepted spec.
   */
  public ClusterResource withoutObservedState() {
    return new ClusterResource(
        key,
        uid,
        ResourceVersion.ZERO,
        generation,
        deleting,
        finalizers,
        annotations,
        spec,
        ClusterStatus.NONE.toBuilder()
            .appliedSpec(status.appliedSpec())
            .acceptedSpec(status.acceptedSpec())
            .build(),
        rawSpec,
        template,
        defaults);
  }

  public ClusterResource withoutAnnotation(String annotation) {
    TreeMap<String, String> rest = new TreeMap<>(annotations);
    rest.remove(annotation);
    return withMetadata(finalizers, rest);
  }

  /** Returns a copy with different finalizers and annotations. */
  public ClusterResource withMetadata(
      SortedSet<String> otherFinalizers, SortedMap<String, String> otherAnnotations) {
    return copy(otherFinalizers, otherAnnotations, spec, status, template);
  }

  /** Returns whether the status shows that the cluster has ever been stable. */
  public boolean hasEverFormed() {
    return status.appliedSpec().isPresent()
        || status.operatorState().disruption().lastStable().isPresent();
  }

  /** Returns the resolver that selects the template snapshot. */
  public TemplateResolver templateResolver() {
    boolean resyncRequested = "true".equals(annotations.get(TemplateResolver.RESYNC));
    return new TemplateResolver(rawSpec, status.templateSnapshot(), resyncRequested);
  }

  /** Returns a copy whose spec has the template's values as defaults. */
  public ClusterResource with(TemplateResolution use) {
    ClusterSpec merged = spec.version(merged(use));
    return copy(finalizers, annotations, merged, withTemplateDefaults(status), use);
  }

  private JsonObject merged(TemplateResolution use) {
    return EffectiveSpec.of(rawSpec, use.values().found().orElse(JsonObject.EMPTY), names());
  }

  /**
   * Merges the template's values into an applied spec that the Go operator has stored. The Go
   * operator stores that spec without these values, and this operator stores it with them. Without
   * the merge, every pod would look outdated after a takeover.
   */
  private ClusterStatus withTemplateDefaults(ClusterStatus stored) {
    return stored
        .templateSnapshot()
        .filter(_ -> stored.isWrittenByAcko())
        .flatMap(
            copy -> stored.appliedSpec().map(spec -> EffectiveSpec.of(spec, copy.spec(), names())))
        .map(stored::withAppliedSpec)
        .orElse(stored);
  }

  private ClusterResource copy(
      SortedSet<String> otherFinalizers,
      SortedMap<String, String> otherAnnotations,
      ClusterSpec otherSpec,
      ClusterStatus otherStatus,
      TemplateResolution otherTemplate) {
    return new ClusterResource(
        key,
        uid,
        version,
        generation,
        deleting,
        otherFinalizers,
        otherAnnotations,
        otherSpec,
        otherStatus,
        rawSpec,
        otherTemplate,
        defaults);
  }

  /** Returns whether the operator has already started to apply this spec. */
  public boolean isSpecAccepted() {
    return status.lastValidSpec().equals(Optional.of(spec.document()));
  }
}
