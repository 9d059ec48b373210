package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The values that a running server should report for the parameters that can change at runtime.
 * Comparing them with the reported values reveals changes that a user has made directly on the
 * server.
 */
public final class ExpectedConfig {
  /**
   * The parameters whose running value may differ from the configuration file. The operator itself
   * changes {@code min-cluster-size} and {@code replication-factor} on running servers. The server
   * replaces an MTU of 0 with a computed value.
   */
  private static final Set<String> NOT_COMPARED =
      Set.of("min-cluster-size", "replication-factor", "mtu");

  private static final String SET = "namespace/set";

  /** How the server prints -1 in an unsigned parameter. */
  private static final String UNSIGNED_MINUS_ONE = "4294967295";

  private record Value(String key, String text, boolean isDefault, boolean isCompared) {}

  private final FlattenedConfig config;
  private final ParameterTable table;
  private final List<ConfigParameter> dynamic;
  private final Map<String, List<Value>> bySection = new TreeMap<>();

  /** The expected values of an Aerospike set that the configuration file does not mention. */
  private final List<Value> ofUnlistedSet;

  /**
   * Takes the expected values from the configuration file. For a parameter that the file omits, the
   * default is expected if it is a constant.
   */
  public ExpectedConfig(ConfFile conf, ParameterTable table) {
    this.config = FlattenedConfig.of(conf, table);
    this.table = table;
    this.dynamic =
        table.parameters().stream()
            .filter(one -> one.isDynamic(/* backed= */ true) && !one.isEnterpriseOnly())
            .filter(one -> !NOT_COMPARED.contains(one.name()))
            .toList();
    this.ofUnlistedSet = values(new SectionPath(SET, List.of()), "");
    for (SectionPath path : config.sections()) {
      String namespace = RunningConfig.namespace(path.label("namespace"));
      switch (path.context()) {
        case "service" -> add(RunningConfig.SERVICE, path, "");
        case "network/heartbeat" -> add(RunningConfig.NETWORK, path, "heartbeat.");
        case "network/fabric" -> add(RunningConfig.NETWORK, path, "fabric.");
        case "namespace" -> add(namespace, path, "");
        case "namespace/storage-engine-memory", "namespace/storage-engine-device" ->
            add(namespace, path, "storage-engine.");
        case "namespace/geo2dsphere-within" -> add(namespace, path, "geo2dsphere-within.");
        case SET -> add(namespace + "/" + path.label("set"), path, "");
        default -> {}
      }
    }
  }

  /**
   * Describes each reported value that differs from the expected value. Each description has both
   * values.
   */
  public List<String> differences(RunningConfig running) {
    List<String> differences = new ArrayList<>();
    // While migrations are sped up or held, their settings differ from the file on purpose.
    // The agent sets the limit of incoming migrations first and restores it last.
    // Without the service section, it is unknown whether the agent is at work.
    List<String> temporary =
        !running.sections().containsKey(RunningConfig.SERVICE)
                || MigrationRequest.in(running).isPresent()
                || running.has(RunningConfig.SERVICE, MigrationRequest.INCOMING, "0")
            ? MigrationRequest.PARAMETERS
            : List.of();
    for (String section : running.sections().keySet()) {
      // Only the path of an Aerospike set has two slashes: namespace/NAME/SET.
      boolean isSet = section.indexOf('/') != section.lastIndexOf('/');
      for (Value expected : bySection.getOrDefault(section, isSet ? ofUnlistedSet : List.of())) {
        String actual = running.text(section, expected.key()).orElse(expected.text());
        if (expected.isCompared()
            && !signed(actual).equalsIgnoreCase(signed(expected.text()))
            && !temporary.contains(expected.key())
            && !isFromStartScript(expected, actual)) {
          differences.add(
              "%s %s in %s, but the spec has %s%s"
                  .formatted(
                      expected.key(),
                      actual,
                      section.replaceFirst("/", " "),
                      expected.isDefault() ? "the default " : "",
                      expected.text()));
        }
      }
    }
    return differences;
  }

  /**
   * Returns the configured value of a parameter, or else its default. The section and the key are
   * those of a {@link RunningConfig}. The result is empty if the server computes the value.
   */
  public Optional<String> value(String section, String key) {
    return bySection.getOrDefault(section, List.of()).stream()
        .filter(value -> value.key().equals(key))
        .map(Value::text)
        .findFirst();
  }

  /** Returns the values that the file sets, by the section and key of a {@link RunningConfig}. */
  public Map<String, Map<String, String>> specified() {
    Map<String, Map<String, String>> specified = new TreeMap<>();
    bySection.forEach(
        (section, values) ->
            values.stream()
                .filter(value -> !value.isDefault())
                .forEach(
                    value ->
                        specified
                            .computeIfAbsent(section, _ -> new TreeMap<>())
                            .put(value.key(), value.text())));
    return specified;
  }

  /** A pod that may start empty overrides the commit level, unless the file sets it. */
  private static boolean isFromStartScript(Value expected, String actual) {
    return expected.isDefault()
        && expected.key().equals(CommitLevel.SETTING)
        && actual.equals(CommitLevel.ALL);
  }

  private static String signed(String value) {
    return value.equals(UNSIGNED_MINUS_ONE) ? "-1" : value;
  }

  private void add(String section, SectionPath path, String prefix) {
    bySection.computeIfAbsent(section, _ -> new ArrayList<>()).addAll(values(path, prefix));
  }

  private List<Value> values(SectionPath path, String prefix) {
    List<Value> values = new ArrayList<>();
    for (ConfigParameter parameter : dynamic) {
      if (!parameter.context().equals(path.context())) {
        continue;
      }
      ParameterKey key = new ParameterKey(path, parameter.name());
      // The default is not expected in two cases. A server that is newer than every table may have
      // other defaults. And enable-index changes when a client creates the index of a set.
      boolean hasKnownDefault = !table.isOutdated() && !parameter.name().equals("enable-index");
      boolean isDefault = !config.has(key);
      ChangeClassifier.effective(config, key, parameter)
          .map(
              text ->
                  new Value(
                      prefix + parameter.name(), text, isDefault, !isDefault || hasKnownDefault))
          .ifPresent(values::add);
    }
    return values;
  }
}
