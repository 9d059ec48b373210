package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterDefault;
import io.acko.domain.aerospike.parameter.ParameterFlag;
import io.acko.domain.aerospike.parameter.ParameterMutability;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.parameter.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is known of one parameter, told once for all versions that agree. */
final class ParameterPage {
  private static final int COLUMN = 9;

  private final ServerNames names;
  private final String context;
  private final String name;

  /**
   * @param place {@code context/name}
   */
  ParameterPage(ServerNames names, String place) {
    this.names = names;
    int slash = place.lastIndexOf('/');
    this.context = place.substring(0, Math.max(0, slash));
    this.name = place.substring(slash + 1);
  }

  void print(TextWriter paper) {
    paper.line(String.join(".", names.written(context, name)));
    paper.line("  a parameter of the server, in " + (context.isEmpty() ? "no section" : context));
    byFacts()
        .forEach(
            (facts, versions) -> {
              paper.blank();
              paper.entry("  ", "servers", COLUMN, versions(versions));
              facts.ifPresentOrElse(
                  parameter -> print(paper, parameter),
                  () -> paper.entry("  ", "", COLUMN, "do not know it and refuse to start"));
            });
  }

  private Map<Optional<ConfigParameter>, List<ServerVersion>> byFacts() {
    Map<Optional<ConfigParameter>, List<ServerVersion>> byFacts = new LinkedHashMap<>();
    for (ServerVersion version : names.versions()) {
      byFacts
          .computeIfAbsent(names.at(version, context, name), _ -> new ArrayList<>())
          .add(version);
    }
    return byFacts;
  }

  private String versions(List<ServerVersion> versions) {
    List<String> texts =
        versions.stream().map(version -> version.text().replaceFirst("\\.0$", "")).toList();
    boolean newest = versions.contains(names.versions().getLast());
    return String.join(", ", texts) + (newest ? " and later" : "");
  }

  private static void print(TextWriter paper, ConfigParameter parameter) {
    String value = parameter.form().advice().replaceFirst("^write ", "");
    String unit = parameter.form() instanceof ValueType.Seconds ? "" : unit(parameter.unit());
    paper.entry("  ", "value", COLUMN, value + unit);
    paper.entry("  ", "default", COLUMN, fallback(parameter));
    paper.entry("  ", "a change", COLUMN, change(parameter));
    parameter.since().ifPresent(since -> paper.entry("  ", "since", COLUMN, since.text()));
    for (String remark : remarks(parameter)) {
      paper.entry("  ", "note", COLUMN, remark);
    }
  }

  private static String unit(String unit) {
    return switch (unit) {
      case "" -> "";
      case "us" -> "; a bare number counts microseconds";
      case "s" -> "; a bare number counts seconds";
      case "ms" -> "; a bare number counts milliseconds";
      default -> "; a bare number counts " + unit;
    };
  }

  private static String fallback(ConfigParameter parameter) {
    return switch (parameter.fallback()) {
      case ParameterDefault.Literal(String text) -> text;
      case ParameterDefault.Computed(String description) ->
          "computed by the server: " + description;
      case ParameterDefault.Nothing _ -> "none";
    };
  }

  static String change(ConfigParameter parameter) {
    return switch (ChangeImpact.of(parameter, true)) {
      case NONE -> "means nothing to a server that runs";
      case LIVE -> live(parameter);
      case RESTART -> "restart: servers read it at start only, so the pods restart one by one";
      case NEW_VOLUME_OR_WIPE -> "data stays behind: servers start without what they had";
      case FORBIDDEN -> "forbidden: nodes with different values form two clusters";
    };
  }

  private static String live(ConfigParameter parameter) {
    String how =
        parameter.setConfig() == ParameterMutability.LIVE_WITH_BACKING
            ? "live where the namespace is backed by files or devices, else restart"
            : "live: running servers take it by set-config";
    return how
        + (parameter.is(ParameterFlag.TOGETHER)
            ? ", all of them before any other step, since unequal values freeze the cluster"
            : "")
        + "; needs spec.enableDynamicConfigUpdate: true, else the pods restart one by one";
  }

  private static List<String> remarks(ConfigParameter parameter) {
    List<String> remarks = new ArrayList<>();
    if (parameter.isEnterpriseOnly()) {
      remarks.add("Enterprise-only: a Community server with it refuses to start");
    }
    if (parameter.is(ParameterFlag.REQUIRED)) {
      remarks.add("a server does not start without it");
    }
    if (parameter.is(ParameterFlag.DEPRECATED)) {
      remarks.add("the server advises against it");
    }
    if (parameter.is(ParameterFlag.NOT_ANY)) {
      remarks.add("'any' is no value of it");
    }
    if (parameter.setConfig() == ParameterMutability.LIVE_UNCHECKED) {
      remarks.add("a running server does not check the range; the operator does");
    }
    if (parameter.isRepeatable()) {
      remarks.add("may be listed several times");
    }
    return remarks;
  }
}
