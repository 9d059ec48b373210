package io.acko.adapters.statuspage.page;

import io.acko.adapters.ui.text.Redaction;
import io.acko.adapters.ui.text.RelativeTime;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.LastRestart;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PodStatus;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The values that {@code overview.mustache} shows for one cluster. The template calls the
 * package-private methods by name, and treats an empty string and zero as absent.
 */
final class ClusterView {
  private static final int HASH_LENGTH = 8;

  record BreakerView(String cssClass, boolean closed, String state, String detail) {}

  record Highlight(String label, String message, String age) {}

  record RackView(int rack, List<PodView> pods) {}

  record PodView(
      String name,
      String shortName,
      PodDisplayState state,
      String error,
      boolean outdated,
      int rack,
      String node,
      String revision,
      long migrating,
      String lastRestart) {}

  record ConditionView(String type, String status, String age, String explanation) {}

  private final ClusterResource resource;
  private final ClusterStatus status;
  private final Instant now;
  private final Attention attention;
  private final List<PodView> pods;

  ClusterView(ObservedCluster cluster, Instant now) {
    this.resource = cluster.resource();
    this.status = resource.status();
    this.now = now;
    this.attention = Attention.of(resource);
    this.pods = cluster.pods().stream().map(this::pod).toList();
  }

  String namespace() {
    return resource.key().namespace();
  }

  String name() {
    return resource.key().name();
  }

  String id() {
    return namespace() + "/" + name();
  }

  ClusterStatus status() {
    return status;
  }

  Attention attention() {
    return attention;
  }

  /**
   * Returns the phase while the cluster is being updated or deleted, and otherwise an empty string.
   * A failed or degraded cluster does not count as being updated, because a phase such as "rolling
   * restart" would make an outage look like progress.
   */
  String phase() {
    if (resource.deleting()) {
      return "deleting";
    }
    return attention.state() == Headline.State.UPDATING
        ? status.phase().map(ClusterPhase::text).map(ClusterView::words).orElse("new")
        : "";
  }

  /**
   * Returns whether the page shows the circuit breaker, which it does only after a failure. A user
   * could otherwise take a closed breaker as a sign that the database is healthy.
   */
  boolean showsBreaker() {
    return status.breaker().state().failures() > 0;
  }

  String health() {
    return Redaction.of(status.health());
  }

  BreakerView breaker() {
    return switch (status.breaker().state()) {
      case BreakerClosedState closed ->
          new BreakerView(
              "failing",
              /* closed= */ true,
              "closed",
              count(closed.failures(), "failure")
                  + " in a row"
                  + closed
                      .nextAttempt()
                      .map(at -> ", next retry " + RelativeTime.of(at, now))
                      .orElse(""));
      case BreakerHalfOpenState _ ->
          new BreakerView(
              "half-open", /* closed= */ false, "half open", "trial reconcile in progress");
      case BreakerOpenState open ->
          new BreakerView(
              "open",
              /* closed= */ false,
              "open",
              "for "
                  + age(open.since())
                  + ", next trial "
                  + RelativeTime.of(open.nextTrial(), now));
    };
  }

  /**
   * Returns the labelled messages about the cluster, starting with its main problem if it has one.
   */
  List<Highlight> highlights() {
    List<Highlight> highlights = new ArrayList<>();
    Headline headline = Headline.of(status);
    Highlight data = new Highlight("data", Redaction.of(headline.data()), "");
    if (!headline.shown().isEmpty()) {
      highlights.add(
          highlight("problem", headline.message(), headline.shown().getFirst().condition()));
      highlights.add(data);
      highlights.add(
          new Highlight("action", Redaction.of(headline.advice().orElseThrow().text()), ""));
    } else if (headline.state() != Headline.State.HEALTHY && status.phase().isPresent()) {
      highlights.add(highlight("phase", headline.message(), ConditionType.RECONCILING));
    }
    if (headline.shown().isEmpty() && status.phase().isPresent()) {
      highlights.add(data);
    }
    if (status.phase().isEmpty()) {
      highlights.add(new Highlight("new", "the operator has not written a status yet", ""));
    } else if (status.observedGeneration() != resource.generation()) {
      highlights.add(new Highlight("new", "the operator has not observed the latest spec yet", ""));
    }
    status
        .progress()
        .ifPresent(one -> highlights.add(new Highlight("progress", one.summary(), "")));
    for (Problem problem : headline.others(status)) {
      highlights.add(
          highlight(
              problem.needsPerson() ? "also" : "note", problem.message(), problem.condition()));
    }
    for (LastResort one : Headline.lastResorts(status)) {
      highlights.add(
          new Highlight("last resort", Redaction.of(one.text() + "; cost: " + one.cost()), ""));
    }
    return highlights;
  }

  private Highlight highlight(String label, String message, ConditionType condition) {
    return new Highlight(
        label,
        Redaction.of(message),
        status
            .trueCondition(condition)
            .map(Condition::lastTransitionTime)
            .map(this::age)
            .orElse(""));
  }

  List<PodView> pods() {
    return pods;
  }

  boolean hasPods() {
    return !pods.isEmpty();
  }

  List<RackView> racks() {
    return pods.stream()
        .collect(Collectors.groupingBy(PodView::rack, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(rack -> new RackView(rack.getKey(), rack.getValue()))
        .toList();
  }

  boolean hasSeveralRacks() {
    return pods.stream().map(PodView::rack).distinct().count() > 1;
  }

  int missingPods() {
    return resource.deleting() ? 0 : Math.max(0, resource.spec().size() - pods.size());
  }

  /** The most partitions that one pod has left to migrate. */
  long maxMigrating() {
    return pods.stream().mapToLong(PodView::migrating).max().orElse(0);
  }

  private PodView pod(ObservedPod pod) {
    Optional<PodStatus> reported = Optional.ofNullable(status.pods().get(pod.name()));
    String prefix = name() + "-";
    return new PodView(
        pod.name(),
        pod.name().startsWith(prefix) ? pod.name().substring(prefix.length()) : pod.name(),
        PodDisplayState.of(pod, Optional.ofNullable(status.members().get(pod.name()))),
        Redaction.of(pod.problem().orElse("")),
        !pod.terminating() && status.pendingRestartPods().contains(pod.name()),
        pod.rack(),
        pod.nodeName().orElse(""),
        abbreviate(pod.revision().configHash()) + " / " + abbreviate(pod.revision().podSpecHash()),
        reported.flatMap(PodStatus::migratingPartitions).orElse(0L),
        reported.flatMap(PodStatus::lastRestart).map(this::describe).orElse("none"));
  }

  /** The line that stays visible while the tables are collapsed. */
  String summary() {
    List<String> parts = new ArrayList<>();
    status.aerospikeClusterSize().ifPresent(size -> parts.add("Aerospike cluster size " + size));
    status.namespaces().forEach((name, one) -> parts.add(name + ": " + one.summary()));
    status
        .migration()
        .map(MigrationStatus::remainingPartitions)
        .filter(remaining -> remaining > 0)
        .ifPresent(remaining -> parts.add(count(remaining, "partition") + " to migrate"));
    status
        .operatorState()
        .operation()
        .filter(OperationState::isInProgress)
        .ifPresent(
            run ->
                parts.add(run.id() + ": " + count(run.pendingPods().size(), "pod") + " remaining"));
    parts.add(
        status
            .lastBackup()
            .map(
                last ->
                    "last backup "
                        + RelativeTime.of(last.startTime(), now)
                        + ", "
                        + last.name()
                        + (last.isUnconfirmed(status) ? " (unconfirmed)" : ""))
            .orElse("no backup"));
    status.faultTolerance().ifPresent(one -> parts.add(one.summary()));
    parts.add(
        status.restarts().stream()
            .findFirst()
            .map(
                last ->
                    "last restart "
                        + RelativeTime.of(last.at(), now)
                        + ", "
                        + last.pod()
                        + ": "
                        + Redaction.of(last.cause()))
            .orElse("no restart yet"));
    return String.join(" · ", parts);
  }

  List<ConditionView> conditions() {
    return status.conditionList().stream()
        .map(
            condition ->
                new ConditionView(
                    condition.type().text(),
                    condition.status().text(),
                    age(condition.lastTransitionTime()),
                    Redaction.of(condition.reason() + ": " + condition.message())))
        .toList();
  }

  boolean hasConditions() {
    return !status.conditionList().isEmpty();
  }

  private String describe(LastRestart restart) {
    return RelativeTime.of(restart.at(), now) + ", " + words(restart.reason().text());
  }

  private String age(Instant since) {
    return RelativeTime.length(Duration.between(since, now));
  }

  private static String abbreviate(String hash) {
    return hash.substring(0, Math.min(hash.length(), HASH_LENGTH));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Turns {@code RollingRestart} into {@code rolling restart}. Acronyms keep their case. */
  private static String words(String camelCase) {
    List<String> words = new ArrayList<>();
    for (String word : camelCase.split("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", -1)) {
      words.add(word.matches("[A-Z]{2,}") ? word : word.toLowerCase(Locale.ROOT));
    }
    return String.join(" ", words);
  }
}
