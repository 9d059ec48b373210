package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A time interval during which a value did not change. */
record Span(Duration from, Duration to, String value) {

  /** Splits the timeline into contiguous spans of one property. */
  static List<Span> of(EventLog timeline, Function<Entry, String> feature) {
    List<Span> spans = new ArrayList<>();
    Duration from = Duration.ZERO;
    String value = null;
    for (Entry entry : timeline.entries()) {
      String now = feature.apply(entry);
      if (value != null && !value.equals(now)) {
        spans.add(new Span(from, entry.at(), value));
        from = entry.at();
      }
      value = now;
    }
    if (value != null) {
      spans.add(new Span(from, timeline.took(), value));
    }
    return spans;
  }
}
