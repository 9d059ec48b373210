package io.acko.domain.observation;

import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The AerospikeCluster resource as the API server last told.
 *
 * @param spec with the template's values where its author leaves them open
 * @param status what earlier passes wrote; read for the breaker and for transition times only
 * @param written the spec as its author wrote it
 * @param template what is had of the template that it refers to
 */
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
    JsonObject written,
    TemplateResolution template) {

  /** A resource whose spec is as it is written: no template lies under it. */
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
        status,
        spec.document(),
        unread(spec.document()));
  }

  private static TemplateResolution unread(JsonObject written) {
    return TemplateResolver.nameIn(written)
        .<TemplateResolution>map(
            name -> new TemplateResolution.Unavailable(name, "templates were not read"))
        .orElse(TemplateResolution.NONE);
  }

  public ClusterResource {
    finalizers = Collections.unmodifiableSortedSet(new TreeSet<>(finalizers));
    annotations = ImmutableSortedMap.copyOf(annotations);
  }

  public ObjectNames names() {
    return new ObjectNames(key);
  }

  /** What is asked for the cluster as a whole; no template has a say in it. */
  public LifecycleSettings lifecycle() {
    return spec.lifecycle();
  }

  /**
   * Whether it sleeps, is to sleep or is not awake yet: then no pod comes new, and none is taken
   * for what may as well be when all are made anew.
   */
  public boolean rests() {
    return lifecycle().isHibernated() || status.ledger().hibernation().isPresent();
  }

  /** The user's wish for a trial, if the resource carries one. */
  public Optional<ForceRetryAnnotation> retryToken() {
    return retryTokens().stream().findFirst();
  }

  /** Every form of the wish that the resource carries; one trial serves all. */
  public List<ForceRetryAnnotation> retryTokens() {
    List<ForceRetryAnnotation> tokens = new ArrayList<>();
    for (String name : ForceRetryAnnotation.KEYS) {
      Optional.ofNullable(annotations.get(name))
          .ifPresent(value -> tokens.add(new ForceRetryAnnotation(name, value)));
    }
    return List.copyOf(tokens);
  }

  public ClusterResource withStatus(ClusterStatus other) {
    return copy(finalizers, annotations, spec, other, template);
  }

  public ClusterResource withoutAnnotation(String annotation) {
    TreeMap<String, String> rest = new TreeMap<>(annotations);
    rest.remove(annotation);
    return bearing(finalizers, rest);
  }

  /** The same with other metadata. */
  public ClusterResource bearing(
      SortedSet<String> otherFinalizers, SortedMap<String, String> otherAnnotations) {
    return copy(otherFinalizers, otherAnnotations, spec, status, template);
  }

  /** What there is to choose a copy of the template by. */
  public TemplateResolver templateChoice() {
    boolean asked = "true".equals(annotations.get(TemplateResolver.RESYNC));
    return new TemplateResolver(written, status.templateSnapshot(), asked);
  }

  /** The resource with what it has of its template under its own values. */
  public ClusterResource with(TemplateResolution use) {
    JsonObject below = use.values().found().orElse(JsonObject.EMPTY);
    JsonObject effective = EffectiveSpec.of(written, below, names());
    ClusterSpec laid = effective.equals(spec.document()) ? spec : ClusterSpec.read(effective);
    return copy(finalizers, annotations, laid, laidUnder(status), use);
  }

  /**
   * The peer keeps the spec that it brought about as it is written, the operator with the
   * template's values: as it stands, every pod of a cluster that is taken over would count as
   * wanted otherwise.
   */
  private ClusterStatus laidUnder(ClusterStatus told) {
    return told.templateSnapshot()
        .filter(_ -> told.isForeign())
        .flatMap(
            copy -> told.appliedSpec().map(spec -> EffectiveSpec.of(spec, copy.spec(), names())))
        .map(told::applied)
        .orElse(told);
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
        written,
        otherTemplate);
  }
}
