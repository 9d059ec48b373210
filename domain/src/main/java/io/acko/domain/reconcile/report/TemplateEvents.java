package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** What is told of a template: that a copy was taken, and that the template went on without it. */
final class TemplateEvents {
  private TemplateEvents() {}

  static Stream<ClusterEvent> of(ClusterResource resource, ClusterStatus after) {
    Optional<TemplateSnapshot> before = resource.status().templateSnapshot();
    return after.templateSnapshot().stream()
        .flatMap(
            copy ->
                before.filter(one -> isSame(one, copy)).isEmpty()
                    ? Stream.of(taken(copy))
                    : drifted(resource, before.get(), copy).stream());
  }

  private static boolean isSame(TemplateSnapshot one, TemplateSnapshot other) {
    return one.synced(true).equals(other.synced(true));
  }

  private static ClusterEvent taken(TemplateSnapshot copy) {
    return new ClusterEvent(
        Severity.NORMAL,
        "TemplateApplied",
        "template " + copy.name() + " as of resourceVersion " + copy.resourceVersion(),
        "template/" + copy.name() + "/" + copy.taken());
  }

  private static Optional<ClusterEvent> drifted(
      ClusterResource resource, TemplateSnapshot before, TemplateSnapshot copy) {
    return before.synced() && !copy.synced()
        ? Optional.of(
            new ClusterEvent(
                Severity.WARNING,
                "TemplateDrifted",
                "template "
                    + copy.name()
                    + " is not what it was when it was copied; the copy stays in use. To take it"
                    + " over: kubectl annotate asc "
                    + resource.key().name()
                    + " -n "
                    + resource.key().namespace()
                    + " "
                    + TemplateResolver.RESYNC
                    + "=true",
                "drift/" + copy.name() + "/" + copy.taken()))
        : Optional.empty();
  }
}
