package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterStatus;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the events about a cluster's template. A cluster uses a snapshot of its template, which
 * is kept in the status. One event reports a new snapshot, and another reports that the template no
 * longer matches the snapshot.
 */
final class TemplateEvents {
  private TemplateEvents() {}

  static Stream<ClusterEvent> of(ClusterResource resource, ClusterStatus after) {
    Optional<TemplateSnapshot> before = resource.status().templateSnapshot();
    return after.templateSnapshot().stream()
        .flatMap(
            snapshot ->
                before.filter(one -> isSame(one, snapshot)).isEmpty()
                    ? Stream.of(applied(snapshot))
                    : drifted(resource, before.get(), snapshot).stream());
  }

  /** Compares two snapshots, ignoring their {@code synced} flags. */
  private static boolean isSame(TemplateSnapshot one, TemplateSnapshot other) {
    return one.synced(true).equals(other.synced(true));
  }

  private static ClusterEvent applied(TemplateSnapshot snapshot) {
    return ClusterEvent.normal(
        "TemplateApplied",
        "Applied template " + snapshot.name() + " at resourceVersion " + snapshot.resourceVersion(),
        "template/" + snapshot.name() + "/" + snapshot.taken());
  }

  private static Optional<ClusterEvent> drifted(
      ClusterResource resource, TemplateSnapshot before, TemplateSnapshot snapshot) {
    return before.synced() && !snapshot.synced()
        ? Optional.of(
            ClusterEvent.warning(
                "TemplateDrifted",
                "Template "
                    + snapshot.name()
                    + " has changed; the cluster still uses its earlier snapshot. To apply the "
                    + "change, run: "
                    + TemplateResolver.resyncCommand(resource.key()),
                "drift/" + snapshot.name() + "/" + snapshot.taken()))
        : Optional.empty();
  }
}
