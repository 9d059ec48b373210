package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.script.ScriptEvent;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses a scenario file. */
public final class ScriptReader {
  private static final List<String> NAMES =
      List.of(
          "cluster",
          "nodes",
          "seed",
          "limit",
          "migrationSlowdown",
          "webhook",
          "load",
          "events",
          "fill",
          "expect");
  private static final String CLUSTER = "set `cluster: FILE` or embed the AerospikeCluster";
  private static final Duration LIMIT = Duration.ofHours(4);
  private static final Duration LONGEST_LIMIT = Duration.ofDays(3);
  private static final int MOST_SLOWER = 1_000;
  private static final int MOST_KEYS = 2_000;
  private static final int MAX_WRITES = 20;
  private static final int SECOND = 1_000;

  private final ScriptValue file;
  private final ClusterLoader clusters;
  private final List<String> errors = new ArrayList<>();

  private ScriptReader(ParsedResource file, ClusterLoader clusters) {
    this.clusters = clusters;
    this.file = ScriptValue.of(file, errors);
  }

  /**
   * Parses and validates the file.
   *
   * @throws InvalidScriptException with all errors in the file
   */
  public static Script read(ParsedResource file, ClusterLoader clusters)
      throws InvalidScriptException {
    return new ScriptReader(file, clusters).read();
  }

  private Script read() throws InvalidScriptException {
    file.allowFields(NAMES);
    Optional<ParsedResource> cluster = cluster();
    failOnErrors(cluster.isEmpty());
    boolean webhook =
        file.child("webhook")
            .flatMap(part -> part.oneOf(List.of("true", "false")))
            .map(Boolean::valueOf)
            .orElse(true);
    SpecHistory versions = SpecHistory.of(cluster.orElseThrow(), clusters, webhook, errors);
    JsonObject spec = versions.spec();
    int size = spec.get("size").flatMap(JsonValue::asInteger).orElse(ClusterSpec.MAX_SIZE);
    Map<String, JsonObject> templates = clusters.templates();
    int nodes = number("nodes", 1, Script.MAX_NODES, Math.min(Script.MAX_NODES, size + 1));
    Duration limit = limit();
    List<Script.Writer> writers = writers(spec);
    List<ScriptEvent> scriptEvents = new ArrayList<>();
    EventReader events = new EventReader(versions, nodes, limit);
    file.child("events")
        .ifPresentOrElse(
            part -> part.items().forEach(event -> events.read(event).ifPresent(scriptEvents::add)),
            () -> file.error("events is missing", "list the actions under `events:`"));
    Script script =
        new Script(
            versions.key(),
            spec,
            templates,
            number("seed", 0, Integer.MAX_VALUE, 1),
            nodes,
            file.child("fill").flatMap(ScriptValue::percentage).orElse(0),
            number("migrationSlowdown", 1, MOST_SLOWER, 1),
            writers,
            limit,
            scriptEvents,
            file.child("expect").map(ExpectationReader::read).orElse(List.of()));
    failOnErrors(false);
    return script;
  }

  private void failOnErrors(boolean anyway) throws InvalidScriptException {
    if (anyway || !errors.isEmpty()) {
      throw new InvalidScriptException(errors);
    }
  }

  private Optional<ParsedResource> cluster() {
    Optional<ScriptValue> part = file.child("cluster");
    if (part.isEmpty()) {
      file.error("cluster is missing", CLUSTER);
      return Optional.empty();
    }
    if (part.get().value() instanceof JsonObject inline) {
      return Optional.of(file.file().nested("cluster", inline));
    }
    return part.get().cluster(clusters, CLUSTER);
  }

  private int number(String name, int least, int most, int usual) {
    return file.child(name).flatMap(part -> part.number(least, most)).orElse(usual);
  }

  private Duration limit() {
    Duration desired = file.child("limit").flatMap(ScriptValue::duration).orElse(LIMIT);
    if (desired.compareTo(LONGEST_LIMIT) > 0) {
      file.child("limit").ifPresent(part -> part.error("exceeds 72h", "use a lower limit"));
    }
    return desired;
  }

  private List<Script.Writer> writers(JsonObject spec) {
    List<Script.Writer> defaults = Script.Writer.forEachNamespace(spec);
    Optional<ScriptValue> load = file.child("load");
    if (load.isEmpty()) {
      return defaults;
    }
    List<String> namespaces = defaults.stream().map(Script.Writer::namespace).toList();
    List<Script.Writer> writers = new ArrayList<>();
    for (ScriptValue item : load.get().items()) {
      writer(item, namespaces).ifPresent(writers::add);
    }
    if (writers.stream().map(Script.Writer::namespace).distinct().count() < writers.size()) {
      load.get().error("lists a namespace twice", "use one entry with more keys");
    }
    return writers;
  }

  private static Optional<Script.Writer> writer(ScriptValue part, List<String> namespaces) {
    if (!part.isObject("use {namespace: NAME, keys: 100, writesPerSecond: 1}")) {
      return Optional.empty();
    }
    part.allowFields(List.of("namespace", "keys", "writesPerSecond"));
    Optional<ScriptValue> namespace = part.child("namespace");
    if (namespace.isEmpty()) {
      part.error("is missing the field namespace", "use one of " + String.join(", ", namespaces));
      return Optional.empty();
    }
    int keys =
        part.child("keys")
            .flatMap(one -> one.number(1, MOST_KEYS))
            .orElse(Script.Writer.DEFAULT_KEYS);
    int rate = part.child("writesPerSecond").flatMap(one -> one.number(1, MAX_WRITES)).orElse(1);
    return namespace
        .flatMap(one -> one.oneOf(namespaces))
        .map(name -> new Script.Writer(name, keys, Duration.ofMillis(SECOND / rate)));
  }
}
