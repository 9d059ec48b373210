package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Selects the template snapshot for a reconcile. A snapshot is the copy of an
 * AerospikeClusterTemplate that a cluster keeps in its status.
 *
 * <p>The cluster uses its snapshot until the user sets the resync annotation or references a
 * different template. Editing a template therefore does not restart all its clusters. The exception
 * is a cluster that has never run: see {@link #of}.
 *
 * @param spec the spec as the user wrote it
 * @param snapshot the snapshot in the status
 * @param resyncRequested whether the resync annotation is set
 */
public record TemplateResolver(
    JsonObject spec, Optional<TemplateSnapshot> snapshot, boolean resyncRequested) {
  /** The annotation that requests a new snapshot if its value is {@code true}. */
  public static final String RESYNC = PersistedKey.RESYNC_TEMPLATE.key();

  /**
   * Returns the resolver for a cluster. If the cluster has never run and cannot start, it follows a
   * change of its template without the resync annotation. The change may fix the failure, and there
   * is no running server to restart.
   */
  public static TemplateResolver of(ObservedCluster observed) {
    TemplateResolver resolver = observed.resource().templateResolver();
    return resolver.snapshot().isPresent() && cannotStart(observed)
        ? new TemplateResolver(resolver.spec(), resolver.snapshot(), /* resyncRequested= */ true)
        : resolver;
  }

  /**
   * Returns whether the cluster has never run and is failing to start. A cluster that has lost its
   * status also looks as if it had never run. Its servers may be unready only because they are
   * restarting or hibernated. This method therefore also requires that the status shows a failure,
   * or that the cluster has no pods, StatefulSets and PVCs.
   */
  private static boolean cannotStart(ObservedCluster observed) {
    ClusterStatus status = observed.resource().status();
    if (observed.resource().hasEverFormed()
        || observed.pods().stream().anyMatch(ObservedPod::isServerReady)) {
      return false;
    }
    boolean hasNoObjects =
        observed.pods().isEmpty()
            && observed.objects(ObjectKind.STATEFUL_SET).findAny().isEmpty()
            && observed.objects(ObjectKind.PERSISTENT_VOLUME_CLAIM).findAny().isEmpty();
    return hasNoObjects
        || status.breaker().opening().isPresent()
        || status.problems().stream().anyMatch(TemplateResolver::keepsPodDown);
  }

  private static boolean keepsPodDown(Problem problem) {
    return problem.is(Category.POD)
        || (problem.reason() == Reason.POD_PENDING && problem.severity() != Problem.Severity.INFO);
  }

  /** Returns the command that requests a new snapshot for a cluster. */
  public static String resyncCommand(ClusterKey cluster) {
    return "kubectl annotate asc %s -n %s %s=true"
        .formatted(cluster.name(), cluster.namespace(), RESYNC);
  }

  /** Returns the name of the template that a spec references. */
  public static Optional<String> nameIn(JsonObject spec) {
    return spec.map("templateRef").nonEmptyText("name");
  }

  /**
   * Resolves the reference.
   *
   * @param live the result of reading the current template object
   */
  public TemplateResolution with(ReadResult<JsonObject> live, Instant now) {
    return nameIn(spec).map(name -> named(name, live, now)).orElse(new TemplateResolution.None());
  }

  private TemplateResolution named(String name, ReadResult<JsonObject> live, Instant now) {
    Optional<TemplateSnapshot> own = snapshot.filter(copy -> copy.name().equals(name));
    Optional<JsonObject> found = live.found();
    if (own.isPresent() && (!resyncRequested || isPaused() || found.isEmpty())) {
      return new TemplateResolution.Applied(compared(own.get(), live));
    }
    return found
        .<TemplateResolution>map(
            template -> new TemplateResolution.Applied(copy(name, template, own, now)))
        .orElseGet(() -> unavailable(name, live));
  }

  /** A paused cluster keeps its snapshot even if a resync is requested. */
  private boolean isPaused() {
    return spec.isTrue("paused");
  }

  /**
   * Returns the snapshot with its flag {@code synced} updated. The flag shows whether the template
   * still has the same values.
   */
  private static TemplateSnapshot compared(TemplateSnapshot own, ReadResult<JsonObject> live) {
    return switch (live) {
      case ReadResult.Found(JsonObject template) -> own.synced(values(template).equals(own.spec()));
      case ReadResult.NotFound<JsonObject> _ -> own.synced(false);
      case ReadResult.Unknown<JsonObject> _ -> own;
    };
  }

  /**
   * Takes a new snapshot of the template. If the existing snapshot has the same values, it is kept,
   * so that a repeated resync causes no write.
   */
  private static TemplateSnapshot copy(
      String name, JsonObject template, Optional<TemplateSnapshot> own, Instant now) {
    return own.filter(copy -> copy.spec().equals(values(template)))
        .map(copy -> copy.synced(true))
        .orElseGet(
            () ->
                new TemplateSnapshot(
                    name,
                    template.text("metadata", "resourceVersion").orElse(""),
                    now.truncatedTo(ChronoUnit.SECONDS),
                    /* synced= */ true,
                    values(template)));
  }

  private static JsonObject values(JsonObject template) {
    return template.map("spec");
  }

  private static TemplateResolution unavailable(String name, ReadResult<JsonObject> live) {
    return new TemplateResolution.Unavailable(
        name,
        live instanceof ReadResult.Unknown<JsonObject>(String reason)
            ? reason
            : "AerospikeClusterTemplate " + name + " does not exist");
  }
}
