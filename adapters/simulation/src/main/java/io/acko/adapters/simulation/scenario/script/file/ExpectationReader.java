package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.simulation.scenario.script.Expectation;
import io.acko.adapters.simulation.scenario.script.Expectation.Subject;
import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses the value of {@code expect}. */
final class ExpectationReader {
  private static final List<String> FIELDS =
      List.of(
          "breaker",
          "breakerReason",
          "failedAttempts",
          "phase",
          "readyPods",
          "lostRecords",
          "conditions",
          "events");
  private static final int MAX_COUNT = 1_000_000;

  private final List<Expectation> expectations = new ArrayList<>();

  private ExpectationReader() {}

  /** Returns the valid expectations, and records an error for each of the others. */
  static List<Expectation> read(ScriptValue expect) {
    ExpectationReader reader = new ExpectationReader();
    if (hasFields(expect, "use {breaker: Open} or other fields of " + String.join(", ", FIELDS))) {
      expect.allowFields(FIELDS);
      reader.readFields(expect);
    }
    return reader.expectations;
  }

  private void readFields(ScriptValue expect) {
    add(expect.child("breaker"), Subject.BREAKER, "", one -> one.oneOf(List.of("Closed", "Open")));
    add(
        expect.child("breakerReason"),
        Subject.BREAKER_REASON,
        "",
        one -> one.oneOf(texts(BreakerOpenCause.values())));
    add(expect.child("failedAttempts"), Subject.FAILED_ATTEMPTS, "", ExpectationReader::count);
    add(expect.child("phase"), Subject.PHASE, "", one -> one.oneOf(texts(ClusterPhase.values())));
    add(expect.child("readyPods"), Subject.READY_PODS, "", ExpectationReader::count);
    add(
        expect.child("lostRecords"),
        Subject.LOST_RECORDS,
        "",
        one -> one.oneOf(List.of("0", Expectation.SOME)));
    expect.child("conditions").ifPresent(this::readConditions);
    expect.child("events").ifPresent(this::readEvents);
  }

  private void readConditions(ScriptValue conditions) {
    if (!hasFields(conditions, "use {Ready: True} or {Stalled: {reason: PermanentError}}")) {
      return;
    }
    List<String> types = texts(ConditionType.values());
    conditions.allowFields(types);
    for (String type : types) {
      conditions.child(type).ifPresent(condition -> readCondition(type, condition));
    }
  }

  private void readCondition(String type, ScriptValue condition) {
    if (!(condition.value() instanceof JsonObject)) {
      add(Optional.of(condition), Subject.CONDITION, type, ExpectationReader::status);
    } else if (hasFields(condition, "use {status: True, reason: PermanentError}")) {
      condition.allowFields(List.of("status", "reason"));
      add(condition.child("status"), Subject.CONDITION, type, ExpectationReader::status);
      add(
          condition.child("reason"),
          Subject.CONDITION_REASON,
          type,
          one -> one.text("use a reason such as PermanentError"));
    }
  }

  private void readEvents(ScriptValue events) {
    if (!hasFields(events, "use {PermanentError: 1}")) {
      return;
    }
    for (String reason : events.value().asMap().entries().keySet()) {
      add(events.child(reason), Subject.EVENTS, reason, one -> eventCount(reason, one));
    }
  }

  /** A misspelled reason would always meet a count of 0. */
  private static Optional<String> eventCount(String reason, ScriptValue part) {
    Optional<String> count = count(part);
    if (count.equals(Optional.of("0")) && !EventReasons.ALL.contains(reason)) {
      part.error(
          "is the count of an unknown event reason"
              + SpellingSuggestions.hint(reason, EventReasons.ALL),
          "use a reason that the operator emits");
      return Optional.empty();
    }
    return count;
  }

  private void add(
      Optional<ScriptValue> field,
      Subject subject,
      String name,
      Function<ScriptValue, Optional<String>> parser) {
    field
        .flatMap(parser)
        .map(expected -> new Expectation(field.get().location(), subject, name, expected))
        .ifPresent(expectations::add);
  }

  /** An empty object would pass without checking anything. */
  private static boolean hasFields(ScriptValue part, String fix) {
    if (part.value().equals(JsonObject.EMPTY)) {
      part.error("is empty", fix);
      return false;
    }
    return part.isObject(fix);
  }

  private static Optional<String> count(ScriptValue part) {
    return part.number(0, MAX_COUNT).map(String::valueOf);
  }

  /** YAML reads an unquoted {@code True} as a boolean. */
  private static Optional<String> status(ScriptValue part) {
    return switch (part.value().asText().orElse("")) {
      case "true" -> Optional.of("True");
      case "false" -> Optional.of("False");
      default -> part.oneOf(List.of("True", "False", "Unknown"));
    };
  }

  private static List<String> texts(ApiEnum[] values) {
    return Stream.of(values).map(ApiEnum::text).toList();
  }
}
