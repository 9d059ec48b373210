package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.RuleDescriptor;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A parsed and validated Aerospike configuration.
 *
 * @param stanza the root section, without the elements that cannot be rendered
 */
public record ConfigValidationResult(ParsedConfigSection stanza, List<ValidationFinding> findings) {
  public ConfigValidationResult {
    findings = List.copyOf(findings);
  }

  /** The messages of all configuration rules. */
  public static final List<RuleDescriptor> RULES =
      Stream.<ConfigRule[]>of(
              ConfigSyntaxRules.values(),
              CrossFieldRules.values(),
              ConfigNormalizationRules.values())
          .flatMap(Arrays::stream)
          .map(ConfigRule::descriptor)
          .toList();

  /** The ID of the warning about a setting that only a newer server may accept. */
  public static final String LEFT_TO_SERVER = ConfigSyntaxRules.LEFT_TO_SERVER.descriptor().id();

  /** The rules that report that a setting is missing. */
  private static final List<ConfigRule> MISSING_SETTING =
      List.of(
          CrossFieldRules.NO_NAMESPACE,
          CrossFieldRules.NO_STORAGE_ENGINE,
          CrossFieldRules.NO_BACKING,
          CrossFieldRules.NO_DATA_SIZE,
          CrossFieldRules.NO_FILESIZE,
          CrossFieldRules.FILESIZE_WITHOUT_FILE,
          CrossFieldRules.TTL_WITHOUT_NSUP,
          ConfigNormalizationRules.DATA_SIZE_SMALLEST);

  /**
   * Parses a configuration and reports everything that a server of the table's version would
   * reject.
   *
   * @param size the number of pods in the cluster; 0 if unknown
   */
  public static ConfigValidationResult of(EffectiveConfig config, int size, ParameterTable table) {
    List<ValidationFinding> collected = new ArrayList<>();
    ConfigStanzaReader reader = new ConfigStanzaReader(table, collected);
    ParsedConfigSection root = reader.read(config.document());
    List<ValidationFinding> syntaxErrors = ValidationFinding.errors(collected);
    ConfigRuleContext context =
        new ConfigRuleContext(config.document(), root, size, table, collected);
    new ServiceNetworkRules(context).validate();
    new NamespaceConfigRules(context).validate();
    return new ConfigValidationResult(
        root,
        Stream.concat(config.findings().stream(), collected.stream())
            .filter(finding -> !isCausedBy(syntaxErrors, finding, reader.hints()))
            .distinct()
            .toList());
  }

  /**
   * Returns whether a finding is only the result of a syntax error. A setting that has a syntax
   * error or a misspelled name is not also reported as missing.
   */
  private static boolean isCausedBy(
      List<ValidationFinding> errors, ValidationFinding finding, UnknownParameterHints hints) {
    return MISSING_SETTING.stream().anyMatch(rule -> rule.descriptor().id().equals(finding.rule()))
        && errors.stream().anyMatch(error -> causes(error, finding, hints));
  }

  private static boolean causes(
      ValidationFinding error, ValidationFinding finding, UnknownParameterHints hints) {
    String path = finding.path();
    String section =
        finding.rule().equals(CrossFieldRules.NO_BACKING.descriptor().id()) ? path : parent(path);
    return error.path().equals(path)
        || error.path().equals(path + ".type")
        || (hints.isMisspelling(error) && parent(error.path()).equals(section));
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('.')));
  }

  /**
   * Returns the syntax tree of {@code aerospike.conf} for a configuration, without validating it.
   */
  public static ConfFile conf(EffectiveConfig config, ParameterTable table) {
    return new ConfigStanzaReader(table, new ArrayList<>()).read(config.document()).conf();
  }

  /**
   * Returns the syntax tree of {@code aerospike.conf}, without the settings that the operator adds.
   */
  public ConfFile conf() {
    return stanza.conf();
  }

  /** Parses only the namespaces of a configuration, without validating them. */
  public static List<ParsedConfigSection> namespaces(EffectiveConfig config, ParameterTable table) {
    SortedMap<String, JsonValue> entries = new TreeMap<>(config.document().entries());
    // The key is "namespaces", "namespace" or "namespace NAME".
    entries.keySet().removeIf(key -> !key.startsWith("namespace"));
    return new ConfigStanzaReader(table, new ArrayList<>())
        .read(new JsonObject(entries))
        .stanzas("namespace");
  }
}
