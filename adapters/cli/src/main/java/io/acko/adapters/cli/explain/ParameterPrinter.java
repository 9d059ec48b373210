package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterDefault;
import io.acko.domain.aerospike.parameter.ParameterFlag;
import io.acko.domain.aerospike.parameter.ParameterMutability;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.parameter.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Prints the description of an Aerospike parameter. Server versions that define the parameter in
 * the same way share one block of the output.
 */
final class ParameterPrinter {
  private static final Properties MEANINGS = StatusGlossary.load("parameters.properties");

  private final ParameterIndex names;
  private final String context;
  private final String name;

  /**
   * @param place the enclosing sections (the context) and the name of the parameter, such as {@code
   *     network/heartbeat/interval}
   */
  ParameterPrinter(ParameterIndex names, String place) {
    this.names = names;
    int slash = place.lastIndexOf('/');
    this.context = place.substring(0, Math.max(0, slash));
    this.name = place.substring(slash + 1);
  }

  void print(TextWriter writer) {
    writer.line(String.join(".", names.specPath(context, name)));
    writer.line("  an Aerospike parameter in " + (context.isEmpty() ? "the top level" : context));
    String meaning = meaning();
    if (!meaning.isEmpty()) {
      writer.blank();
      writer.entry("meaning", meaning);
    }
    byFacts()
        .forEach(
            (facts, versions) -> {
              writer.blank();
              writer.entry("versions", versions(versions));
              facts.ifPresentOrElse(
                  parameter -> print(writer, parameter),
                  () -> writer.entry("", "not supported; the server does not start with it"));
            });
  }

  /**
   * Returns the description of the parameter; empty for a rarely used parameter. All storage
   * engines share the same descriptions.
   */
  private String meaning() {
    String section = context.replaceFirst("storage-engine-.*", "storage-engine");
    return MEANINGS.getProperty(section + "/" + name, "");
  }

  /**
   * Groups the server versions by their definition of the parameter. The versions that do not have
   * the parameter are under the empty key.
   */
  private Map<Optional<ConfigParameter>, List<ServerVersion>> byFacts() {
    Map<Optional<ConfigParameter>, List<ServerVersion>> byFacts = new LinkedHashMap<>();
    for (ServerVersion version : ParameterTable.versions()) {
      byFacts
          .computeIfAbsent(
              ParameterTable.of(version).parameter(context, name), _ -> new ArrayList<>())
          .add(version);
    }
    return byFacts;
  }

  private String versions(List<ServerVersion> versions) {
    List<String> texts = new ArrayList<>();
    for (ServerVersion version : versions) {
      // A table that begins within a minor version is named only where it differs.
      String minor = version.major() + "." + version.minor();
      if (!texts.contains(minor)) {
        texts.add(version.patch() == 0 ? minor : version.withoutBuild().text());
      }
    }
    boolean newest = versions.contains(ParameterTable.versions().getLast());
    return String.join(", ", texts) + (newest ? " and later" : "");
  }

  private static void print(TextWriter writer, ConfigParameter parameter) {
    String value = parameter.type().fix().replaceFirst("^(?i:write|use|specify) ", "");
    String unit = parameter.type() instanceof ValueType.Seconds ? "" : unit(parameter.unit());
    writer.entry("value", value + unit);
    writer.entry("default", fallback(parameter));
    writer.entry("on change", change(parameter));
    parameter.since().ifPresent(since -> writer.entry("since", since.text()));
    for (String note : notes(parameter)) {
      writer.entry("note", note);
    }
  }

  private static String unit(String unit) {
    return switch (unit) {
      case "" -> "";
      case "us" -> "; the default unit is microseconds";
      case "s" -> "; the default unit is seconds";
      case "ms" -> "; the default unit is milliseconds";
      default -> "; the default unit is " + unit;
    };
  }

  private static String fallback(ConfigParameter parameter) {
    return switch (parameter.defaultValue()) {
      case ParameterDefault.Literal(String text) -> text;
      case ParameterDefault.Computed(String description) ->
          "computed by the server: " + description;
      case ParameterDefault.None _ -> "none";
    };
  }

  static String change(ConfigParameter parameter) {
    return switch (ChangeImpact.of(parameter, /* backed= */ true)) {
      case NONE -> "no effect on a running server";
      case DYNAMIC -> live(parameter);
      case RESTART -> "static: requires a rolling restart";
      case NEW_VOLUME_OR_WIPE -> "data loss: servers restart without their existing data";
      case FORBIDDEN -> "forbidden: nodes with different values form separate clusters";
    };
  }

  private static String live(ConfigParameter parameter) {
    if (parameter.name().equals(ServerConfig.MIN_CLUSTER_SIZE)) {
      return "applied without restarting pods; unless you set it, the operator calculates it for a cluster with data on PVCs";
    }
    String how =
        parameter.mutability() == ParameterMutability.DYNAMIC_WITH_BACKING
            ? "dynamic if the namespace is backed by files or devices, otherwise static"
            : "dynamic: applied to running servers with set-config";
    return how
        + (parameter.is(ParameterFlag.UNANIMOUS)
            ? ", on all nodes before any other step, because different values stall migrations"
            : "")
        + "; if spec.enableDynamicConfigUpdate is off, it causes a rolling restart";
  }

  private static List<String> notes(ConfigParameter parameter) {
    List<String> notes = new ArrayList<>();
    if (parameter.isEnterpriseOnly()) {
      notes.add("Enterprise-only: Community Edition does not start with it");
    }
    if (parameter.is(ParameterFlag.REQUIRED)) {
      notes.add("required");
    }
    if (parameter.is(ParameterFlag.DEPRECATED)) {
      notes.add("deprecated");
    }
    if (parameter.is(ParameterFlag.NOT_ANY)) {
      notes.add("'any' is not a valid value");
    }
    if (parameter.mutability() == ParameterMutability.DYNAMIC_UNCHECKED) {
      notes.add("set-config does not check the range, so the operator does");
    }
    if (parameter.isRepeatable()) {
      notes.add("repeatable");
    }
    return notes;
  }
}
