package io.acko.adapters.simulation.scenario.demo;

import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.script.ScriptAction;
import io.acko.adapters.simulation.scenario.script.ScriptEvent;
import io.acko.adapters.simulation.scenario.script.ScriptedNodes;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The standard scenarios of {@code acko simulate MANIFEST}. */
public enum StandardScenario {
  UPGRADE,
  DRAIN,
  LOST_MACHINE;

  /** Each pod needs its own Kubernetes node, and the racks may put all pods into one zone. */
  private static final int NODES = Script.MAX_NODES;

  /**
   * Slows the simulated migrations, so that a server needs about a minute to send all its
   * partitions.
   */
  private static final int MIGRATION_SLOWDOWN = 15;

  /** The last percentage below the default of {@code stop-writes-used-pct}. */
  private static final int WRITABLE_PERCENT = 69;

  /** About the usage up to which the other pods have the room that lets a pod start empty. */
  private static final int ROOM_FOR_EMPTY_START_PERCENT = 63;

  private static final Duration LIMIT = Duration.ofHours(2);
  private static final Pattern PATCH_VERSION = Pattern.compile("(.*:[^/]*\\d\\.)(\\d{1,6})");

  /** Returns a name such as {@code lost machine}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /**
   * Returns this scenario for a valid cluster.
   *
   * @param deletes how many records are deleted before the event, by Aerospike namespace
   */
  public Script script(
      InputCluster cluster, int fillPercent, Map<String, Integer> deletes, long seed) {
    JsonObject spec = running(cluster.withDefaults(Optional.empty()).map("spec"));
    JsonObject effective = effectiveSpec(cluster);
    ScriptAction action =
        switch (this) {
          case UPGRADE -> upgrade(spec, effective.text("image").orElse(""));
          case DRAIN -> new ScriptAction.Drain(ScriptedNodes.FIRST_POD);
          case LOST_MACHINE -> new ScriptAction.FailNode(ScriptedNodes.FIRST_POD);
        };
    return new Script(
        cluster.key(),
        spec,
        cluster.validator().templateValues(),
        seed,
        NODES,
        fillPercent,
        MIGRATION_SLOWDOWN,
        Script.Writer.forEachNamespace(effective, deletes),
        LIMIT,
        List.of(new ScriptEvent(new ScriptEvent.Trigger.At(Duration.ZERO), action)));
  }

  /**
   * Estimates how full the storage can be, in percent, for the cluster to survive this scenario
   * with default settings. The estimate is only the starting point of the search for the real
   * limit.
   */
  public int estimatedFill(InputCluster cluster, Map<String, Integer> deletes) {
    JsonObject spec = effectiveSpec(cluster);
    int pods = spec.get("size").flatMap(JsonValue::asInteger).orElse(1);
    boolean hasDeletes = deletes.values().stream().anyMatch(count -> count > 0);
    if (hasDeletes && pods > 2 && spec.get("storage").isPresent()) {
      return ROOM_FOR_EMPTY_START_PERCENT * (pods - 1) / pods;
    }
    // The other pods need extra room only after a lost machine, because a planned stop pauses
    // migrations. With only two pods, each pod already has all records.
    boolean othersTakeOver = this == LOST_MACHINE && pods > 2;
    return othersTakeOver ? WRITABLE_PERCENT * (pods - 1) / pods : WRITABLE_PERCENT;
  }

  /** Returns the Aerospike namespaces of a valid cluster, including those of its template. */
  public static List<String> namespaces(InputCluster cluster) {
    return List.copyOf(ServerConfig.namespaceNames(ClusterSpec.read(effectiveSpec(cluster))));
  }

  private static JsonObject effectiveSpec(InputCluster cluster) {
    JsonObject spec = cluster.withDefaults(Optional.empty()).map("spec");
    String name = spec.text("templateRef", "name").orElse("");
    JsonObject template = cluster.validator().templateValues().getOrDefault(name, JsonObject.EMPTY);
    boolean inheritsSize = spec.get("size").flatMap(JsonValue::asInteger).orElse(0) == 0;
    return template
        .overlaidBy(spec.map("overrides"))
        .overlaidBy(inheritsSize ? spec.without("size") : spec);
  }

  /** Removes what would keep the cluster from starting with the scenario's data. */
  private static JsonObject running(JsonObject spec) {
    JsonObject started = spec.without("paused").without("bootstrap");
    return spec.get("lifecycle").isEmpty()
        ? started
        : started.with("lifecycle", spec.map("lifecycle").without("hibernated"));
  }

  private static ScriptAction upgrade(JsonObject spec, String image) {
    String name = image.replaceFirst("@.*", "");
    Matcher version = PATCH_VERSION.matcher(name);
    String next =
        version.matches()
            ? version.group(1) + (Integer.parseInt(version.group(2)) + 1)
            : name + "-next";
    return new ScriptAction.Apply(spec.with("image", JsonValue.of(next)), "upgrades to " + next);
  }
}
