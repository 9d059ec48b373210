package io.acko.bootstrap.board;

import static io.acko.domain.status.ConditionType.CONFIG_DEGRADED;
import static io.acko.domain.status.ConditionType.DATA_AT_RISK;
import static io.acko.domain.status.ConditionType.DISRUPTION_HELD;
import static io.acko.domain.status.ConditionType.DISRUPTION_OVERDUE;
import static io.acko.domain.status.ConditionType.PAUSED;
import static io.acko.domain.status.ConditionType.RECONCILING;
import static io.acko.domain.status.ConditionType.REVISION_PENDING;
import static io.acko.domain.status.ConditionType.SPEC_WARNINGS;
import static io.acko.domain.status.ConditionType.STALLED;

import io.acko.bootstrap.html.Html;
import io.acko.bootstrap.page.Ago;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Truth;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What is to be said of a cluster beside its pictures: what is awaited, and since when. */
final class Notices {
  /** What is told if it is true, in this order, and how it is begun. */
  private static final Map<ConditionType, String> TOLD = new LinkedHashMap<>();

  static {
    TOLD.put(STALLED, "stopped");
    TOLD.put(DISRUPTION_OVERDUE, "takes too long");
    TOLD.put(CONFIG_DEGRADED, "settings differ");
    TOLD.put(DISRUPTION_HELD, "waits");
    TOLD.put(RECONCILING, "at work");
    TOLD.put(PAUSED, "paused");
    TOLD.put(DATA_AT_RISK, "data at risk");
    TOLD.put(SPEC_WARNINGS, "advice");
    TOLD.put(REVISION_PENDING, "newer recipe");
  }

  private final ClusterStatus status;
  private final Instant now;
  private final List<Html> notices = new ArrayList<>();

  private Notices(ClusterStatus status, Instant now) {
    this.status = status;
    this.now = now;
  }

  static Html of(ClusterResource resource, Instant now) {
    Notices notices = new Notices(resource.status(), now);
    if (resource.status().phase().isEmpty()) {
      notices.add("new", "no operator has written a status yet", "");
    } else if (resource.status().observedGeneration() != resource.generation()) {
      notices.add("new", "the spec was changed, and the operator has not told of it yet", "");
    }
    TOLD.forEach(notices::tell);
    return Html.of("dl", "notices", notices.notices);
  }

  private void tell(ConditionType type, String head) {
    status
        .condition(type)
        .filter(one -> one.truth() == Truth.TRUE)
        .filter(one -> !isToldAlready(one))
        .ifPresent(one -> add(head, one.message(), "for " + age(one)));
  }

  /**
   * What is overdue is held too, and what is held is all that is at work. That one pod is away is
   * no news while another is made in its place.
   */
  private boolean isToldAlready(Condition one) {
    boolean held = isTrue(DISRUPTION_HELD) && one.type() == RECONCILING;
    boolean overdue = isTrue(DISRUPTION_OVERDUE) && one.type() == DISRUPTION_HELD;
    boolean usual = one.type() == DATA_AT_RISK && one.reason().equals("NodesLost");
    return held || overdue || usual;
  }

  private boolean isTrue(ConditionType type) {
    return status.condition(type).filter(one -> one.truth() == Truth.TRUE).isPresent();
  }

  private String age(Condition one) {
    return Ago.length(Duration.between(one.since(), now));
  }

  private void add(String head, String message, String since) {
    notices.add(
        Html.of(
            "div",
            "",
            Html.of("dt", "", head),
            Html.of(
                "dd",
                "",
                Html.text(Words.safe(message)),
                Html.of("small", "", since.isEmpty() ? "" : " " + since))));
  }
}
