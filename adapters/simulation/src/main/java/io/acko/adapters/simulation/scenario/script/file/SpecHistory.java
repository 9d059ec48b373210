package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.crd.mapping.JsonPatches;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.scenario.script.ScriptAction;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies a scenario's spec changes in order and validates each result as the webhook would. */
final class SpecHistory {
  private static final int MAX_CHANGES_SHOWN = 3;

  private static final String NAMESPACE = "default";

  private final ClusterLoader clusters;
  private final boolean webhook;
  private final List<String> errors;
  private final ClusterKey key;
  private JsonObject current;

  /** The value of the allow-data-loss annotation at the previous change. */
  private String usedOverride = "";

  private SpecHistory(
      ClusterLoader clusters, boolean webhook, List<String> errors, ParsedResource first) {
    this.clusters = clusters;
    this.webhook = webhook;
    this.errors = errors;
    String namespace = first.namespace().isEmpty() ? NAMESPACE : first.namespace();
    key = new ClusterKey(namespace, first.name());
    evaluate(first, Optional.empty());
    current = clusters.withDefaults(first, Optional.empty());
    if (current.map("spec").text("paused").equals(Optional.of("true"))) {
      reject(first, "paused", "a paused cluster never becomes ready", "use `do: pause` later");
    }
  }

  static SpecHistory of(
      ParsedResource first, ClusterLoader clusters, boolean webhook, List<String> errors) {
    return new SpecHistory(clusters, webhook, errors, first);
  }

  private void reject(ParsedResource given, String field, String why, String fix) {
    String path = "spec." + field;
    if (current.map("spec").get(field).isPresent()) {
      errors.add(given.location(path) + ": " + path + ": " + why + "; " + fix);
    }
  }

  ClusterKey key() {
    return key;
  }

  JsonObject spec() {
    return current.map("spec");
  }

  /** Whether the name could belong to a pod of this cluster. */
  boolean canHavePod(String name) {
    return name.startsWith(key.name() + "-");
  }

  /** Returns an example pod name for error messages. */
  String aPod() {
    return key.name() + "-0-1";
  }

  /** Applies a merge patch to the current spec. */
  Optional<ScriptAction> changed(ScriptValue part) {
    if (!part.isObject("use {spec: {...}} with the fields to change")) {
      return Optional.empty();
    }
    part.allowFields(List.of("spec", "metadata"));
    part.child("metadata").ifPresent(metadata -> metadata.allowFields(List.of("annotations")));
    JsonObject patch = part.value().asMap();
    if (!DataLossOverride.valueIn(patch).isEmpty()) {
      usedOverride = "";
    }
    JsonObject patched = JsonPatches.merge(current, patch);
    return next(part.file().nested(part.path(), patched), summary(patch));
  }

  /** Describes the first few changes of a merge patch. */
  private static String summary(JsonObject patch) {
    List<String> changes = changes("", patch).toList();
    int more = changes.size() - MAX_CHANGES_SHOWN;
    return "changes "
        + changes.stream().limit(MAX_CHANGES_SHOWN).collect(Collectors.joining(", "))
        + (more > 0 ? " and " + more + " more" : "");
  }

  private static Stream<String> changes(String path, JsonValue value) {
    return value instanceof JsonObject map
        ? map.entries().entrySet().stream()
            .flatMap(
                entry ->
                    changes(
                        path.isEmpty() ? entry.getKey() : path + "." + entry.getKey(),
                        entry.getValue()))
        : Stream.of(path + value.asText().map(text -> " to " + text).orElse(""));
  }

  /** Replaces the cluster with one of the same name from a different file. */
  Optional<ScriptAction> replaced(ScriptValue part) {
    Optional<ParsedResource> given = part.cluster(clusters, "use a file name");
    if (given.filter(one -> !one.name().equals(key.name())).isPresent()) {
      part.error(
          "defines the cluster '" + given.get().name() + "'", "rename it to '" + key.name() + "'");
      return Optional.empty();
    }
    return given.flatMap(one -> next(one, "applies " + part.value().asText().orElse("")));
  }

  Optional<ScriptAction> paused(ScriptValue part, boolean paused) {
    JsonObject next = current.with("spec", spec().with("paused", JsonValue.of(paused)));
    return next(
        part.file().nested(part.path(), next),
        paused ? "pauses the cluster" : "resumes the cluster");
  }

  private Optional<ScriptAction> next(ParsedResource given, String words) {
    JsonObject before = spec();
    evaluate(given, Optional.of(current));
    current = clusters.withDefaults(given, Optional.of(current));
    String override = DataLossOverride.valueIn(current);
    boolean specChanged = !spec().equals(before);
    List<String> allowed =
        override.equals(usedOverride) ? List.of() : DataLossOverride.namespacesIn(override);
    usedOverride = specChanged ? override : usedOverride;
    return Optional.of(new ScriptAction.Apply(spec(), words, allowed));
  }

  private void evaluate(ParsedResource given, Optional<JsonObject> before) {
    for (ValidationFinding problem : clusters.validate(given, before).problems()) {
      if (problem.isError() && webhook) {
        errors.add(
            given.location(problem.path())
                + ": "
                + problem.path()
                + " "
                + problem.message()
                + " ["
                + problem.rule()
                + "]; "
                + problem.fix()
                + " (set `webhook: false` to simulate it without the webhook)");
      }
    }
  }
}
