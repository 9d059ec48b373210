package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the events for a new template snapshot and for a template that has changed since. */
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
                    + "change, run: kubectl annotate asc "
                    + resource.key().name()
                    + " -n "
                    + resource.key().namespace()
                    + " "
                    + TemplateResolver.RESYNC
                    + "=true",
                "drift/" + snapshot.name() + "/" + snapshot.taken()))
        : Optional.empty();
  }
}
