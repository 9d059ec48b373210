package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.status.Problem;

/**
 * Prints advice with a label before each part. A wrapped message never reaches the column of the
 * labels, so the log of a container, which a message can quote, cannot look like advice.
 */
final class AdvicePrinter {
  private AdvicePrinter() {}

  /** Prints the last resorts of a wait, after its action if the wait does not end by itself. */
  static void print(Problem wait, TextWriter out) {
    Advice advice = wait.advice();
    if (wait.needsPerson()) {
      out.entry("action", advice.action());
      advice.command().ifPresent(out::command);
    }
    advice.lastResorts().forEach(one -> print(one, out));
  }

  static void print(LastResort lastResort, TextWriter out) {
    out.entry("way out", lastResort.step());
    lastResort.command().ifPresent(out::command);
    out.entry("cost", lastResort.cost());
  }
}
