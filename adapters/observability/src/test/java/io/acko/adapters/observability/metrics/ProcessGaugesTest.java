package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ProcessGaugesTest {
  private final PrometheusRegistry registry = new PrometheusRegistry();

  @Test
  void exportsQueueLeaderVersionAndJvmMetrics() throws IOException {
    AtomicBoolean leads = new AtomicBoolean();
    WorkQueueState state =
        new WorkQueueState(9, 4, 2, Duration.ofMillis(1500), Duration.ofSeconds(61));
    ProcessGauges.register(registry, () -> state, leads::get, "1.2.3");
    assertThat(scrape())
        .contains("acko_queue_clusters 9.0")
        .contains("acko_queue_running 2.0")
        .contains("acko_queue_overdue_seconds 1.5")
        .contains("workqueue_depth{name=\"aerospikecluster\"} 4.0")
        .contains("workqueue_longest_running_processor_seconds{name=\"aerospikecluster\"} 61.0")
        .contains("acko_leader 0.0")
        .contains("acko_build_info{version=\"1.2.3\"} 1.0")
        .contains("jvm_memory_used_bytes{area=\"heap\"}")
        .contains("process_cpu_seconds_total");
    leads.set(true);
    assertThat(scrape()).contains("acko_leader 1.0");
  }

  private String scrape() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.builder().build().write(bytes, registry.scrape());
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
