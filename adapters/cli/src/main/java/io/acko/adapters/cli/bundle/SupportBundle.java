package io.acko.adapters.cli.bundle;

import io.acko.adapters.cli.output.ClusterReport;
import io.acko.adapters.cli.output.PlanPrinter;
import io.acko.adapters.cli.output.StatusDocument;
import io.acko.adapters.cli.output.StatusPrinter;
import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.ui.text.Redaction;
import io.acko.adapters.ui.text.SafeText;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The diagnostic files of one cluster, with secrets redacted.
 *
 * @param version the CLI version
 * @param preview what the next reconcile would do
 */
public record SupportBundle(
    String version,
    ClusterKey key,
    Instant at,
    ClusterReport report,
    Reading<ChangePreview> preview) {
  private static final int WIDTH = 100;

  /** Writes a zip archive. Equal bundles produce identical bytes. */
  public void write(OutputStream to) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(to, StandardCharsets.UTF_8)) {
      for (Map.Entry<String, String> file : files().entrySet()) {
        ZipEntry entry = new ZipEntry(key.name() + "/" + file.getKey());
        entry.setTimeLocal(at.atZone(ZoneOffset.UTC).toLocalDateTime());
        zip.putNextEntry(entry);
        zip.write(SafeText.escape(file.getValue()).getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
      }
    }
  }

  /** Returns the redacted file contents by file name. */
  public Map<String, String> files() {
    Map<String, String> files = new TreeMap<>();
    files.put("README.txt", about());
    files.put("resource.json", json(report.object()));
    files.put(
        "status.txt", page(out -> new StatusPrinter(report, at, /* wide= */ true).print(out)));
    files.put("status.json", json(StatusDocument.of(report)));
    files.put("backups.json", dump(report.backups().known()));
    files.put("breaker.json", json(report.object().map("status").map("circuitBreaker")));
    switch (preview) {
      case Reading.Unknown(String why) ->
          files.put("plan.txt", "cannot read the cluster: " + why + "\n");
      case Reading.Known(ChangePreview change) -> addPreview(change, files);
    }
    // JSON is already redacted value by value. Redacting it as text would remove quotes.
    files.replaceAll((name, text) -> name.endsWith(".json") ? text : Redaction.of(text));
    return files;
  }

  private void addPreview(ChangePreview preview, Map<String, String> files) {
    files.put("plan.txt", page(out -> PlanPrinter.live(preview, at).print(out)));
    Optional<ObservedCluster> seen = preview.observed();
    files.put("pods.json", dump(seen.map(ObservedCluster::pods)));
    files.put("servers.json", dump(seen.map(view -> view.aerospike().nodes())));
    files.put(
        "objects.json",
        dump(seen.map(view -> view.objects().keySet().stream().map(String::valueOf).toList())));
  }

  private static String dump(Optional<?> found) {
    return json(found.map(ObservationDump::document).orElse(JsonValue.of("not observed")));
  }

  private static String json(JsonValue value) {
    return PrettyJson.write(Redaction.of(value)) + "\n";
  }

  private static String page(Consumer<TextWriter> printing) {
    StringWriter text = new StringWriter();
    TextWriter out = new TextWriter(new PrintWriter(text), WIDTH, Redaction::of);
    printing.accept(out);
    out.flush();
    return text.toString();
  }

  private String about() {
    return """
    Support bundle of AerospikeCluster %s at %s, written by acko %s.
    Operator version in the status: %s.

    status.txt     status summary (start here)
    plan.txt       what the next reconcile would do or wait for
    resource.json  the stored resource (status.json has its status and events)
    breaker.json   the circuit breaker
    backups.json   the backups, restores and schedules
    pods.json      the observed pods (objects.json lists the other owned objects)
    servers.json   the info responses of each Aerospike node

    No Secret was read. Passwords, tokens, keys and the values of environment variables are replaced by %s,
    based on name and format. Review the files before you share them.
    The operator log is not included. Get it with: kubectl logs -n NAMESPACE deployment/OPERATOR --since=2h
    """
        .formatted(
            key,
            at,
            version,
            report.object().map("status").text("operatorVersion").orElse("unknown"),
            Redaction.PLACEHOLDER);
  }
}
