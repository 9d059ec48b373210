package io.acko.adapters.cli.output;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.ui.text.RelativeTime;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Headline;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PodRestart;
import io.acko.domain.status.PodStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the status of one cluster for a terminal.
 *
 * <p>The phase and the conditions are printed from the stored JSON. The Go operator or a newer
 * version of this operator may have written a phase or condition that this version does not know,
 * and the parsed {@link ClusterStatus} omits such values.
 */
public final class StatusPrinter {
  private static final int MAX_EVENTS = 8;
  private static final int HASH_LENGTH = 8;
  private static final int NARROW_COLUMNS = 5;

  private final JsonObject metadata;
  private final JsonObject stored;
  private final ClusterStatus status;
  private final ClusterReport report;
  private final Instant now;
  private final boolean wide;

  /**
   * @param now the time that ages are relative to
   * @param wide whether to add hashes, node IDs, conditions and events
   */
  public StatusPrinter(ClusterReport report, Instant now, boolean wide) {
    this.wide = wide;
    this.metadata = report.object().map("metadata");
    this.stored = report.object().map("status");
    this.status = StatusMapping.read(stored);
    this.report = report;
    this.now = now;
  }

  /** Prints the status and flushes the output. */
  public void print(TextWriter out) {
    header(out);
    breaker(out);
    status.progress().ifPresent(progress -> entry(out, "progress", progress.summary()));

    if (hasStatus()) {
      entry(
          out,
          "aerospike",
          versions() + nodes() + status.migration().map(this::migration).orElse(""));
    }
    entry(out, "seed", seed());
    entry(out, "clients", status.admittedClients().orElse(""));
    status
        .namespaces()
        .forEach((name, one) -> entry(out, "namespace", name + ": " + one.summary()));
    status
        .namespaces()
        .forEach(
            (name, one) ->
                one.deletesSummary().ifPresent(text -> entry(out, "deletes", name + ": " + text)));
    status.faultTolerance().ifPresent(one -> entry(out, "replicas", one.summary()));
    if (hasStatus()) {
      entry(out, "backup", BackupPrinter.last(status, now));
    }
    status.templateSnapshot().ifPresent(snapshot -> entry(out, "template", template(snapshot)));
    status.operatorState().operation().ifPresent(run -> entry(out, "operation", operation(run)));
    entry(out, "restarts", list("pending: ", status.pendingRestartPods()));
    pods(out);
    restarts(out);
    BackupPrinter.print(report.backups(), now, out);
    if (wide) {
      conditions(out);
      events(out);
    }
    lastResorts(out);
    out.flush();
  }

  /**
   * Returns whether the operator has written a status. Until then, the API server returns the CRD's
   * default, which has only {@code observedGeneration}.
   */
  private boolean hasStatus() {
    return !stored.without("observedGeneration").isEmpty();
  }

  private void header(TextWriter out) {
    String phase = stored.text("phase").orElse("no phase yet");
    String health = status.health().isEmpty() ? "" : status.health() + " pods ready";
    Headline headline = Headline.of(status);
    out.line(
        String.join(
            "  ",
            namespace() + "/" + name(),
            headline.state().text(),
            health + (status.breaker().opening().isPresent() ? ", breaker open" : ""),
            "(" + headline.data() + ")"));
    if (headline.shown().isEmpty()) {
      entry(out, "phase", hasStatus() ? phase + ": " + ProgressPrinter.reason(status) : phase);
    } else {
      entry(out, "problem", headline.message());
      Advice advice = headline.advice().orElseThrow();
      entry(out, "action", advice.action());
      advice.command().ifPresent(out::command);
      // Omit the phase Completed. Next to a problem, it would suggest that the problem has ended.
      boolean completed = status.phase().equals(Optional.of(ClusterPhase.COMPLETED));
      entry(
          out,
          "details",
          "acko explain "
              + headline.shown().getFirst().reason().text()
              + (completed ? "" : "; the phase is " + phase));
    }
    for (Problem problem : headline.others(status)) {
      Optional<Advice> own = adviceToShow(problem, headline);
      entry(
          out,
          problem.needsPerson() ? "also" : "note",
          problem.reason().text()
              + ": "
              + problem.message()
              + own.map(advice -> "; " + advice.action()).orElse(""));
      own.flatMap(Advice::command).ifPresent(out::command);
    }
    entry(out, "note", Headline.unreadyServers(status).orElse(""));
    String generation = metadata.text("generation").orElse("");
    if (!hasStatus()) {
      entry(out, "note", "the operator has not written a status yet");
    } else if (!generation.equals(String.valueOf(status.observedGeneration()))) {
      entry(
          out,
          "note",
          "the status describes generation "
              + status.observedGeneration()
              + ", but the spec is at generation "
              + generation
              + ", which the operator has not observed yet");
    }
    if (metadata.text("deletionTimestamp").isPresent()) {
      entry(out, "note", "the cluster is being deleted");
    }
  }

  /**
   * Returns advice that is shown nowhere else: the numbers of a capacity problem, and the name of a
   * test pod.
   */
  private static Optional<Advice> adviceToShow(Problem problem, Headline headline) {
    if (problem.reason() == Reason.AGENT_IMAGE_UNUSABLE) {
      return Optional.of(problem.advice());
    }
    // One edit ends all problems that lack room, so the headline's action may already be that edit.
    boolean isShown = headline.shown().stream().limit(1).anyMatch(Problem::lacksRoom);
    return problem.lacksRoom() && !isShown ? Optional.of(problem.advice()) : Optional.empty();
  }

  private void breaker(TextWriter out) {
    entry(
        out,
        "breaker",
        switch (status.breaker().state()) {
          case BreakerClosedState closed when closed.failures() == 0 -> "";
          case BreakerClosedState closed ->
              "Closed, "
                  + closed.failures()
                  + " consecutive failures"
                  + closed.nextAttempt().map(at -> ", next attempt " + age(at)).orElse("");
          case BreakerOpenState open ->
              "OPEN since %s (%s), next trial %s; %s"
                  .formatted(
                      age(open.since()),
                      open.reason().text(),
                      age(open.nextTrial()),
                      howToClose(open));
          case BreakerHalfOpenState _ -> "HALFOPEN, a trial reconcile is in progress";
        });
  }

  /** A forced retry is not offered after a permanent failure, because it would fail again. */
  private String howToClose(BreakerOpenState open) {
    return switch (open.cause()) {
      case PERMANENT_ERROR -> "a spec change closes it";
      case CONSECUTIVE_FAILURES ->
          "to retry now: acko force-reconcile %s -n %s".formatted(name(), namespace());
    };
  }

  /** Prints the destructive ways out. */
  private void lastResorts(TextWriter out) {
    List<LastResort> all = Headline.lastResorts(status);
    if (all.isEmpty()) {
      return;
    }
    out.blank();
    out.line("Last resorts, if nothing above helps:");
    for (LastResort one : all) {
      out.blank();
      AdvicePrinter.print(one, out);
    }
  }

  /**
   * Returns the seed addresses for clients. The port comes from the status of the pods, because the
   * spec may contain a rejected or unfinished edit.
   */
  private String seed() {
    String service = new ObjectNames(new ClusterKey(namespace(), name())).headlessService().name();
    Stream<String> inside =
        status.pods().values().stream()
            .map(PodStatus::podPort)
            .filter(port -> port > 0)
            .distinct()
            .map(port -> service + "." + namespace() + ".svc:" + port);
    return Stream.concat(
            inside,
            status.seedsEndpoint().map(address -> address + " from outside Kubernetes").stream())
        .collect(Collectors.joining(", "));
  }

  private String versions() {
    return status.pods().values().stream()
        .flatMap(pod -> pod.serverVersion().stream())
        .distinct()
        .reduce((first, other) -> first + " and " + other)
        .map(text -> "version " + text + ", ")
        .orElse("");
  }

  private String nodes() {
    return status
        .aerospikeClusterSize()
        .map(size -> "cluster size " + size)
        .orElse("cluster size unknown: the nodes disagree, did not respond or were not queried");
  }

  private String migration(MigrationStatus migration) {
    long remaining = migration.remainingPartitions();
    String partitions =
        remaining == 0 ? "no partitions" : ValidationPrinter.counted(remaining, "partition");
    return "; " + partitions + " to migrate (since " + age(migration.lastChecked()) + ")";
  }

  private static String template(TemplateSnapshot snapshot) {
    String outdated = "; the template has changed, set acko.io/resync-template=true to apply it";
    return snapshot.name()
        + ", snapshot taken "
        + snapshot.taken()
        + (snapshot.synced() ? "" : outdated);
  }

  private static String operation(OperationState run) {
    return "%s %s: %s, done on ".formatted(run.kind().text(), run.id(), run.stage().text())
        + ValidationPrinter.counted(run.completed().size(), "pod")
        + list(", remaining: ", run.pendingPods().keySet())
        + list(", failed on ", run.failed())
        + (run.message().isEmpty() ? "" : "; " + run.message());
  }

  private void pods(TextWriter out) {
    List<List<String>> rows = new ArrayList<>();
    status.pods().forEach((name, pod) -> rows.add(columns(podRow(name, pod))));
    table(
        out,
        columns(
            List.of(
                "pod",
                "ready",
                "rack",
                "node",
                "zone",
                "config",
                "template",
                "node ID",
                "last restart")),
        rows,
        "pods  none in the status");
    if (!rows.isEmpty() && report.podNodes() instanceof Reading.Unknown<?>(String why)) {
      out.item("nodes  ", "unknown: " + why);
    }
  }

  private List<String> columns(List<String> row) {
    return wide ? row : row.subList(0, NARROW_COLUMNS);
  }

  private List<String> podRow(String name, PodStatus pod) {
    String node =
        report.podNodes().known().map(nodes -> nodes.getOrDefault(name, "-")).orElse("unknown");
    return List.of(
        name,
        pod.runningAndReady()
            ? "yes"
            : pod.unstableSince().map(at -> "no, " + age(at)).orElse("no"),
        String.valueOf(pod.rack()),
        node,
        report.zones().getOrDefault(node, "-"),
        abbreviate(pod.configHash()),
        abbreviate(pod.podSpecHash()),
        pod.nodeId().orElse("-"),
        pod.lastRestart().map(last -> age(last.at()) + ": " + last.reason().text()).orElse("-"));
  }

  private void restarts(TextWriter out) {
    List<List<String>> rows = new ArrayList<>();
    for (PodRestart restart : status.restarts()) {
      rows.add(List.of(age(restart.at()), orDash(restart.pod()), orDash(restart.cause())));
    }
    if (!rows.isEmpty()) {
      table(out, List.of("restart", "pod", "cause"), rows, "");
    }
  }

  private void conditions(TextWriter out) {
    List<List<String>> rows = new ArrayList<>();
    for (JsonObject condition : stored.list("conditions").maps()) {
      rows.add(
          List.of(
              condition.text("type").orElse(""),
              condition.text("status").orElse(""),
              condition
                  .text("lastTransitionTime")
                  .map(time -> RelativeTime.of(time, now))
                  .orElse(""),
              reasonOf(condition)));
    }
    table(
        out,
        List.of("condition", "status", "since", "reason"),
        rows,
        "conditions  none in the status");
  }

  private void events(TextWriter out) {
    switch (report.events()) {
      case Reading.Unknown<List<Event>>(String why) -> {
        out.blank();
        out.item("events  ", "unknown: " + why);
      }
      case Reading.Known<List<Event>>(List<Event> all) ->
          table(
              out,
              List.of("event", "type", "message"),
              all.reversed().stream().limit(MAX_EVENTS).map(this::eventRow).toList(),
              "events  none");
    }
  }

  private List<String> eventRow(Event event) {
    return List.of(
        event.at().map(this::age).orElse("-"),
        event.severity() == ClusterEvent.Severity.WARNING ? "warning" : "normal",
        event.reason() + ": " + event.message());
  }

  /**
   * Returns the reason and the message of a condition. Three conditions report an open circuit
   * breaker, so they only refer to the problem that has the same error.
   */
  private String reasonOf(JsonObject condition) {
    String reason = condition.text("reason").orElse("");
    boolean reportsBreaker =
        status.breaker().opening().filter(open -> open.cause().text().equals(reason)).isPresent();
    return reason
        + ": "
        + (reportsBreaker ? "(see the problem above)" : condition.text("message").orElse(""));
  }

  /** Prints a labeled line, unless the text is empty. */
  private static void entry(TextWriter out, String label, String text) {
    if (!text.isEmpty()) {
      out.entry(label, text);
    }
  }

  private static void table(
      TextWriter out, List<String> header, List<List<String>> rows, String ifEmpty) {
    out.blank();
    if (rows.isEmpty()) {
      out.line(ifEmpty);
    } else {
      out.table("", Stream.concat(Stream.of(header), rows.stream()).toList());
    }
  }

  private static String list(String prefix, Collection<String> pods) {
    return pods.isEmpty() ? "" : prefix + String.join(", ", pods);
  }

  private String namespace() {
    return metadata.text("namespace").orElse("");
  }

  private String name() {
    return metadata.text("name").orElse("");
  }

  private String age(Instant time) {
    return RelativeTime.of(time, now);
  }

  private static String abbreviate(String hash) {
    return orDash(hash.substring(0, Math.min(hash.length(), HASH_LENGTH)));
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
