package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import java.util.Locale;

/** The categories of timeline entries that are displayed differently. */
enum EventType {
  USER,
  FAULT,
  EVENT,
  FAILURE,
  PHASE,
  POD,
  OTHER;

  static EventType of(Entry entry) {
    return switch (entry.actor()) {
      case USER -> USER;
      case FAULT -> FAULT;
      case KUBERNETES, AEROSPIKE -> POD;
      case OPERATOR -> ofOperator(entry.text());
    };
  }

  private static EventType ofOperator(String text) {
    if (text.startsWith("event ")) {
      return EVENT;
    }
    if (text.startsWith("could not ")) {
      return FAILURE;
    }
    return text.startsWith("phase ") ? PHASE : OTHER;
  }

  /** Whether the entry is a user action or an injected fault. */
  static boolean isExternal(Entry entry) {
    return of(entry) == USER || of(entry) == FAULT;
  }

  /** The entry's text, with a prefix if it is external. */
  static String describe(Entry entry) {
    return switch (entry.actor()) {
      case USER -> "▶ user " + entry.text();
      case FAULT -> "⚡ " + entry.text();
      case OPERATOR, KUBERNETES, AEROSPIKE -> entry.text();
    };
  }

  String cssClass() {
    return "e-" + name().toLowerCase(Locale.ROOT);
  }
}
