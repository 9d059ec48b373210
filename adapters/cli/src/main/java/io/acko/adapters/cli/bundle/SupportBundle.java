package io.acko.adapters.cli.bundle;

import io.acko.adapters.cli.output.PlanPrinter;
import io.acko.adapters.cli.output.StatusDocument;
import io.acko.adapters.cli.output.StatusPrinter;
import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.ui.text.Redaction;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.PreviewResult;
import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * All that is known of a cluster, as files.
 *
 * @param version of the program that wrote it
 * @param object as it is stored
 * @param outlook what the next pass would do
 */
public record SupportBundle(
    String version,
    ClusterKey key,
    Instant at,
    JsonObject object,
    Reading<List<Event>> events,
    PreviewResult outlook) {
  private static final int WIDTH = 100;

  /** The archive; the same bundle is the same archive. */
  public void write(OutputStream to) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(to, StandardCharsets.UTF_8)) {
      for (Map.Entry<String, String> file : files().entrySet()) {
        ZipEntry entry = new ZipEntry(key.name() + "/" + file.getKey());
        entry.setTimeLocal(at.atZone(ZoneOffset.UTC).toLocalDateTime());
        zip.putNextEntry(entry);
        zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
      }
    }
  }

  /** The files by their names, without what may be a secret. */
  public Map<String, String> files() {
    Map<String, String> files = new TreeMap<>();
    files.put("README.txt", about());
    files.put("resource.json", json(object));
    files.put("status.txt", page(paper -> new StatusPrinter(object, events, at).print(paper)));
    files.put("status.json", json(StatusDocument.of(object, events)));
    files.put("breaker.json", json(object.map("status").map("circuitBreaker")));
    switch (outlook) {
      case PreviewResult.Unavailable(String why) ->
          files.put("plan.txt", "cannot be seen: " + why + "\n");
      case PreviewResult.Available(ChangePreview preview) -> seen(preview, files);
    }
    // Documents were gone through value by value; as a text they would lose quotes.
    files.replaceAll((name, text) -> name.endsWith(".json") ? text : Redaction.of(text));
    return files;
  }

  private static void seen(ChangePreview preview, Map<String, String> files) {
    files.put("plan.txt", page(paper -> new PlanPrinter(preview, "as it is now").print(paper)));
    Optional<ObservedCluster> seen = preview.seen();
    files.put("pods.json", json(document(seen.map(view -> ObservationDump.document(view.pods())))));
    files.put(
        "servers.json",
        json(document(seen.map(view -> ObservationDump.document(view.aerospike().nodes())))));
    files.put(
        "objects.json",
        json(
            document(
                seen.map(
                    view ->
                        JsonArray.ofTexts(
                            view.objects().keySet().stream().map(String::valueOf).toList())))));
  }

  private static JsonValue document(Optional<? extends JsonValue> found) {
    return found.<JsonValue>map(value -> value).orElseGet(() -> JsonValue.of("not seen"));
  }

  private static String json(JsonValue value) {
    return PrettyJson.write(Redaction.of(value)) + "\n";
  }

  private static String page(Consumer<TextWriter> printing) {
    StringWriter text = new StringWriter();
    TextWriter paper = new TextWriter(new PrintWriter(text), WIDTH, Redaction::of);
    printing.accept(paper);
    paper.flush();
    return text.toString();
  }

  private String about() {
    return """
    Report of the AerospikeCluster %s at %s, written by acko %s.
    The operator that wrote its status: %s.

    status.txt     how it stands: read this first
    plan.txt       what the next pass of the operator would do, and what it waits for
    resource.json  the resource as it is stored; status.json its status with the events
    breaker.json   the circuit breaker
    pods.json      the pods as the operator sees them; objects.json what else belongs to the cluster
    servers.json   what each database server answered

    No Secret was read. Passwords, tokens, keys and the values of environment variables are replaced by %s,
    by their names and by their looks: read it all the same before you give it away.
    The operator's log is not in it: kubectl logs -n NAMESPACE deployment/OPERATOR --since=2h
    """
        .formatted(
            key,
            at,
            version,
            object.map("status").text("operatorVersion").orElse("unknown"),
            Redaction.TAKEN);
  }
}
