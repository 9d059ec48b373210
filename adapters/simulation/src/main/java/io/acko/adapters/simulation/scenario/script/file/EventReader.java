package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.scenario.script.ScriptAction;
import io.acko.adapters.simulation.scenario.script.ScriptEvent;
import io.acko.adapters.simulation.scenario.script.ScriptEvent.Trigger;
import io.acko.adapters.simulation.scenario.script.ScriptedNodes;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
          "do",
          "expect");
  private static final List<String> COMMANDS =
      List.of("pause", "resume", "force-reconcile", "operator-crash", "leader-change");
  private static final List<String> RESPONSES =
      List.of("409", "429", "500", "503", "timeout", "lost-response");
  private static final Duration RETRY_AFTER = Duration.ofSeconds(2);
  private static final String API = "use {response: 503, rate: 50%, for: 2m}";
  private static final String SLOW = "use {pod: NAME, by: 3s, for: 1m}";

  private final SpecHistory versions;
  private final List<String> nodes;
  private final Duration limit;
  private Duration latest = Duration.ZERO;

  EventReader(SpecHistory versions, int nodes, Duration limit) {
    this.versions = versions;
    this.nodes = ScriptedNodes.names(nodes);
    this.limit = limit;
  }

  /** Returns the event, or records its errors and returns empty. */
  Optional<ScriptEvent> read(ScriptValue event) {
    if (!event.isObject("specify at or when, and one action")) {
      return Optional.empty();
    }
    List<String> known = new ArrayList<>(TRIGGERS);
    known.addAll(ACTIONS);
    event.allowFields(known);
    Optional<Trigger> moment = moment(event);
    Optional<ScriptAction> action = scriptAction(event);
    return moment.isPresent() && action.isPresent()
        ? Optional.of(new ScriptEvent(event.location(), moment.get(), action.get()))
        : Optional.empty();
  }

  private Optional<Trigger> moment(ScriptValue event) {
    Optional<ScriptValue> at = event.child("at");
    Optional<ScriptValue> when = event.child("when");
    if (at.isPresent() == when.isPresent()) {
      event.error(
          at.isPresent() ? "has both at and when" : "has neither at nor when",
          "use one of `at: 10m`, `when: settled` and `when: rolling`");
      return Optional.empty();
    }
    return at.isPresent()
        ? at.flatMap(this::time)
        : when.flatMap(part -> part.oneOf(List.of("settled", "rolling")))
            .map(word -> word.equals("settled") ? new Trigger.Settled() : new Trigger.Rolling());
  }

  private Optional<Trigger> time(ScriptValue part) {
    Optional<Duration> time = part.duration();
    if (time.filter(there -> there.compareTo(limit) > 0).isPresent()) {
      part.error("is after the limit of " + limit.toMinutes() + "m", "increase limit");
      return Optional.empty();
    }
    if (time.filter(there -> there.compareTo(latest) < 0).isPresent()) {
      part.error("is earlier than a previous event", "list events in chronological order");
      return Optional.empty();
    }
    latest = time.orElse(latest);
    return time.map(Trigger.At::new);
  }

  private Optional<ScriptAction> scriptAction(ScriptValue event) {
    List<String> there = ACTIONS.stream().filter(name -> event.child(name).isPresent()).toList();
    if (there.size() != 1) {
      event.error(
          there.isEmpty() ? "has no action" : "has the actions " + String.join(" and ", there),
          "use exactly one of " + String.join(", ", ACTIONS));
      return Optional.empty();
    }
    ScriptValue part = event.child(there.getFirst()).orElseThrow();
    return switch (there.getFirst()) {
      case "change" -> versions.changed(part);
      case "apply" -> versions.replaced(part);
      case "drain" -> node(part, ScriptAction.Drain::new);
      case "failNode" -> node(part, ScriptAction.FailNode::new);
      case "restoreNode" -> node(part, ScriptAction.RestoreNode::new);
      case "crash" -> pod(part).map(ScriptAction.Crash::new);
      case "delete" -> pod(part).map(ScriptAction.Delete::new);
      case "api" -> api(part);
      case "expect" -> Optional.of(new ScriptAction.Expect(ExpectationReader.read(part)));
      case "slow" -> slow(part);
      default -> part.oneOf(COMMANDS).flatMap(word -> simple(part, word));
    };
  }

  private Optional<ScriptAction> simple(ScriptValue part, String word) {
    return switch (word) {
      case "pause" -> versions.paused(part, true);
      case "resume" -> versions.paused(part, false);
      case "force-reconcile" -> Optional.of(new ScriptAction.Force());
      case "operator-crash" -> Optional.of(new ScriptAction.OperatorCrash());
      default -> Optional.of(new ScriptAction.LeaderChange());
    };
  }

  private Optional<ScriptAction> node(ScriptValue part, Function<String, ScriptAction> action) {
    String range = nodes.getFirst() + " to " + nodes.getLast();
    String fix = "use a node name (" + range + ") or the name of a pod on that node";
    Optional<String> word = part.text(fix);
    boolean known = word.isEmpty() || nodes.contains(word.get()) || versions.canHavePod(word.get());
    if (!known) {
      part.error("is neither a Kubernetes node nor a pod of the cluster", fix);
    }
    return word.filter(_ -> known).map(action);
  }

  private Optional<String> pod(ScriptValue part) {
    String fix = "use a pod name such as " + versions.aPod();
    Optional<String> name = part.text(fix);
    if (name.isPresent() && !versions.canHavePod(name.get())) {
      part.error("is not a pod of the cluster", fix);
      return Optional.empty();
    }
    return name;
  }

  private static Optional<ScriptAction> api(ScriptValue part) {
    if (!part.isObject(API)) {
      return Optional.empty();
    }
    part.allowFields(List.of("response", "rate", "for", "kind"));
    List<String> known = Stream.of(ObjectKind.values()).map(ObjectKind::kind).toList();
    List<String> kinds = part.child("kind").flatMap(one -> one.oneOf(known)).stream().toList();
    Optional<String> response =
        required(part, "response", API).flatMap(one -> one.oneOf(RESPONSES));
    Optional<Duration> length = required(part, "for", API).flatMap(ScriptValue::duration);
    Optional<Double> share =
        part.child("rate").isEmpty()
            ? Optional.of(1.0)
            : part.child("rate").flatMap(ScriptValue::percentage).map(percent -> percent / 100.0);
    if (response.isEmpty() || length.isEmpty() || share.isEmpty()) {
      return Optional.empty();
    }
    String words =
        "the API server responds to "
            + (share.get() < 1 ? Math.round(100 * share.get()) + " % of" : "all")
            + kinds.stream().map(kind -> " " + kind).collect(Collectors.joining())
            + " writes with "
            + response.get()
            + " for "
            + length.get().toSeconds()
            + " s";
    return Optional.of(
        new ScriptAction.ApiErrors(words, fault(response.get()), share.get(), length.get(), kinds));
  }

  private static ApiFault fault(String response) {
    return switch (response) {
      case "409" -> ApiFault.conflict();
      case "429" -> ApiFault.throttled(RETRY_AFTER);
      case "500" -> ApiFault.serverError();
      case "503" -> ApiFault.unavailable();
      case "timeout" -> ApiFault.timeout();
      default -> ApiFault.timeout().butApplied();
    };
  }

  private Optional<ScriptAction> slow(ScriptValue part) {
    if (!part.isObject(SLOW)) {
      return Optional.empty();
    }
    part.allowFields(List.of("pod", "by", "for"));
    Optional<String> name = required(part, "pod", SLOW).flatMap(this::pod);
    Optional<Duration> by = required(part, "by", SLOW).flatMap(ScriptValue::duration);
    Optional<Duration> length = required(part, "for", SLOW).flatMap(ScriptValue::duration);
    return name.isEmpty() || by.isEmpty() || length.isEmpty()
        ? Optional.empty()
        : Optional.of(new ScriptAction.Slow(name.get(), by.get(), length.get()));
  }

  private static Optional<ScriptValue> required(ScriptValue part, String name, String fix) {
    Optional<ScriptValue> found = part.child(name);
    if (found.isEmpty()) {
      part.error("is missing the field " + name, fix);
    }
    return found;
  }
}
