package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.scenario.script.ScriptAction;
import io.acko.adapters.simulation.scenario.script.ScriptEvent;
import io.acko.adapters.simulation.scenario.script.ScriptEvent.Moment;
import io.acko.adapters.simulation.scenario.script.ScriptedNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the events of a scenario file, in order. */
final class EventReader {
  private static final List<String> TRIGGERS = List.of("at", "when");
  private static final List<String> ACTIONS =
      List.of(
          "change",
          "apply",
          "drain",
          "failNode",
          "restoreNode",
          "crash",
          "delete",
          "api",
          "slow",
          "do");
  private static final List<String> COMMANDS =
      List.of("pause", "resume", "force-reconcile", "operator-crash", "leader-change");
  private static final List<String> RESPONSES =
      List.of("409", "429", "500", "503", "timeout", "lost-response");
  private static final Duration RETRY_AFTER = Duration.ofSeconds(2);
  private static final Pattern PERCENTAGE = Pattern.compile("(\\d{1,3})%");
  private static final String API = "use {response: 503, rate: 50%, for: 2m}";
  private static final String SLOW = "use {pod: NAME, by: 3s, for: 1m}";

  private final Versions versions;
  private final List<String> nodes;
  private final Duration limit;
  private Duration latest = Duration.ZERO;

  EventReader(Versions versions, int nodes, Duration limit) {
    this.versions = versions;
    this.nodes = ScriptedNodes.names(nodes);
    this.limit = limit;
  }

  /** Returns the event, or records its errors and returns empty. */
  Optional<ScriptEvent> read(Part event) {
    if (!event.isObject("specify at or when, and one action")) {
      return Optional.empty();
    }
    List<String> known = new ArrayList<>(TRIGGERS);
    known.addAll(ACTIONS);
    event.knowsOnly(known);
    Optional<Moment> moment = moment(event);
    Optional<ScriptAction> action = deed(event);
    return moment.isPresent() && action.isPresent()
        ? Optional.of(new ScriptEvent(event.place(), moment.get(), action.get()))
        : Optional.empty();
  }

  private Optional<Moment> moment(Part event) {
    Optional<Part> at = event.part("at");
    Optional<Part> when = event.part("when");
    if (at.isPresent() == when.isPresent()) {
      event.wrong(
          at.isPresent() ? "has both at and when" : "has neither at nor when",
          "use one of `at: 10m`, `when: settled` and `when: rolling`");
      return Optional.empty();
    }
    return at.isPresent()
        ? at.flatMap(this::time)
        : when.flatMap(part -> part.word(List.of("settled", "rolling")))
            .map(word -> word.equals("settled") ? new Moment.Settled() : new Moment.Rolling());
  }

  private Optional<Moment> time(Part part) {
    Optional<Duration> time = part.length();
    if (time.filter(there -> there.compareTo(limit) > 0).isPresent()) {
      part.wrong("is after the limit of " + limit.toMinutes() + "m", "increase limit");
      return Optional.empty();
    }
    if (time.filter(there -> there.compareTo(latest) < 0).isPresent()) {
      part.wrong("is earlier than a previous event", "list events in chronological order");
      return Optional.empty();
    }
    latest = time.orElse(latest);
    return time.map(Moment.At::new);
  }

  private Optional<ScriptAction> deed(Part event) {
    List<String> there = ACTIONS.stream().filter(name -> event.part(name).isPresent()).toList();
    if (there.size() != 1) {
      event.wrong(
          there.isEmpty() ? "has no action" : "has the actions " + String.join(" and ", there),
          "use exactly one of " + String.join(", ", ACTIONS));
      return Optional.empty();
    }
    Part part = event.part(there.getFirst()).orElseThrow();
    return switch (there.getFirst()) {
      case "change" -> versions.changed(part);
      case "apply" -> versions.replaced(part);
      case "drain" -> node(part, ScriptAction.Drain::new);
      case "failNode" -> node(part, ScriptAction.Lose::new);
      case "restoreNode" -> node(part, ScriptAction.Back::new);
      case "crash" -> pod(part).map(ScriptAction.Crash::new);
      case "delete" -> pod(part).map(ScriptAction.Delete::new);
      case "api" -> api(part);
      case "slow" -> slow(part);
      default -> part.word(COMMANDS).flatMap(word -> simple(part, word));
    };
  }

  private Optional<ScriptAction> simple(Part part, String word) {
    return switch (word) {
      case "pause" -> versions.paused(part, true);
      case "resume" -> versions.paused(part, false);
      case "force-reconcile" -> Optional.of(new ScriptAction.Force());
      case "operator-crash" -> Optional.of(new ScriptAction.OperatorCrash());
      default -> Optional.of(new ScriptAction.LeaderChange());
    };
  }

  private Optional<ScriptAction> node(Part part, Function<String, ScriptAction> action) {
    String range = nodes.getFirst() + " to " + nodes.getLast();
    String fix = "use a node name (" + range + ") or the name of a pod on that node";
    Optional<String> word = part.text(fix);
    boolean known = word.isEmpty() || nodes.contains(word.get()) || versions.canHavePod(word.get());
    if (!known) {
      part.wrong("is neither a Kubernetes node nor a pod of the cluster", fix);
    }
    return word.filter(_ -> known).map(action);
  }

  private Optional<String> pod(Part part) {
    String fix = "use a pod name such as " + versions.aPod();
    Optional<String> name = part.text(fix);
    if (name.isPresent() && !versions.canHavePod(name.get())) {
      part.wrong("is not a pod of the cluster", fix);
      return Optional.empty();
    }
    return name;
  }

  private static Optional<ScriptAction> api(Part part) {
    if (!part.isObject(API)) {
      return Optional.empty();
    }
    part.knowsOnly(List.of("response", "rate", "for"));
    Optional<String> response = required(part, "response", API).flatMap(one -> one.word(RESPONSES));
    Optional<Duration> length = required(part, "for", API).flatMap(Part::length);
    Optional<Double> share =
        part.part("rate").isEmpty()
            ? Optional.of(1.0)
            : part.part("rate").flatMap(EventReader::share);
    if (response.isEmpty() || length.isEmpty() || share.isEmpty()) {
      return Optional.empty();
    }
    String words =
        "the API server responds to "
            + (share.get() < 1 ? Math.round(100 * share.get()) + " % of" : "all")
            + " writes with "
            + response.get()
            + " for "
            + length.get().toSeconds()
            + " s";
    return Optional.of(
        new ScriptAction.ApiTrouble(words, fault(response.get()), share.get(), length.get()));
  }

  private static ApiFault fault(String response) {
    return switch (response) {
      case "409" -> ApiFault.conflict();
      case "429" -> ApiFault.throttled(RETRY_AFTER);
      case "500" -> ApiFault.serverError();
      case "503" -> ApiFault.unavailable();
      case "timeout" -> ApiFault.timeout();
      default -> ApiFault.timeout().althoughApplied();
    };
  }

  private static Optional<Double> share(Part part) {
    Matcher matcher = PERCENTAGE.matcher(part.value().asText().orElse(""));
    if (!matcher.matches() || Integer.parseInt(matcher.group(1)) > 100) {
      part.wrong("is not a percentage", "use a value such as 50%");
      return Optional.empty();
    }
    return Optional.of(Integer.parseInt(matcher.group(1)) / 100.0);
  }

  private Optional<ScriptAction> slow(Part part) {
    if (!part.isObject(SLOW)) {
      return Optional.empty();
    }
    part.knowsOnly(List.of("pod", "by", "for"));
    Optional<String> name = required(part, "pod", SLOW).flatMap(this::pod);
    Optional<Duration> by = required(part, "by", SLOW).flatMap(Part::length);
    Optional<Duration> length = required(part, "for", SLOW).flatMap(Part::length);
    return name.isEmpty() || by.isEmpty() || length.isEmpty()
        ? Optional.empty()
        : Optional.of(new ScriptAction.Slow(name.get(), by.get(), length.get()));
  }

  private static Optional<Part> required(Part part, String name, String fix) {
    Optional<Part> found = part.part(name);
    if (found.isEmpty()) {
      part.wrong("is missing the field " + name, fix);
    }
    return found;
  }
}
