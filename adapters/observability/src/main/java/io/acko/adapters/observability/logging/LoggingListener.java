package io.acko.adapters.observability.logging;

import io.acko.adapters.observability.summary.BreakerTransitions;
import io.acko.adapters.observability.summary.ReconcileSummary;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.spec.ClusterKey;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * One line for a pass that did something or failed; quiet passes are told at DEBUG only, so that a
 * log of a healthy operator is short enough to be read.
 */
public final class LoggingListener implements ReconcileListener {
  private static final Logger LOG = LoggerFactory.getLogger("io.acko.pass");

  /** Since the process began; in the order in which they ended. */
  private final AtomicLong passes = new AtomicLong();

  @Override
  public void passed(ReconcileReport report) {
    ReconcileSummary summary = ReconcileSummary.of(report);
    LoggingEventBuilder line =
        LOG.atLevel(level(summary))
            .addKeyValue("cluster", report.key().toString())
            .addKeyValue("pass", passes.incrementAndGet())
            .addKeyValue("course", summary.course())
            .addKeyValue("outcome", summary.outcome().text())
            .addKeyValue("breaker", BreakerTransitions.name(BreakerTransitions.end(report).state()))
            .addKeyValue("took_ms", report.took().toMillis());
    if (!summary.steps().isEmpty()) {
      line = line.addKeyValue("steps", summary.steps());
    }
    if (summary.failure().isPresent()) {
      var failure = summary.failure().get();
      line =
          line.addKeyValue("kind", failure.kind().name().toLowerCase(Locale.ROOT))
              .addKeyValue("reason", failure.reason().text());
    }
    line.log(message(report, summary));
  }

  @Override
  public void forgotten(ClusterKey key) {
    LOG.atInfo().addKeyValue("cluster", key.toString()).log("The cluster is gone");
  }

  private static Level level(ReconcileSummary summary) {
    return switch (summary.outcome()) {
      case FAILED -> Level.WARN;
      case WROTE -> Level.INFO;
      case SUPERSEDED, QUIET -> Level.DEBUG;
    };
  }

  private static String message(ReconcileReport report, ReconcileSummary summary) {
    return summary
        .failure()
        .map(failure -> "Pass failed: " + failure.message())
        .orElseGet(() -> report.remark().isEmpty() ? "Pass" : "Pass: " + report.remark());
  }
}
