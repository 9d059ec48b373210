package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.Finding;
import io.acko.domain.failure.RuleMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A configuration read and judged.
 *
 * @param stanza the whole file as the table knows it; what could not stand in it is left out
 */
public record ConfigValidationResult(ConfigStanza stanza, List<Finding> findings) {
  public ConfigValidationResult {
    findings = List.copyOf(findings);
  }

  /** Everything that may be said of a configuration. */
  public static final List<RuleMessage> RULES =
      Stream.of(ConfigSyntaxRules.ALL, CrossFieldRules.ALL, ConfigNormalizationRules.ALL)
          .flatMap(List::stream)
          .toList();

  /**
   * Reads a configuration and says everything that a server of the table would refuse.
   *
   * @param size the pods of the cluster, 0 if it is not known
   */
  public static ConfigValidationResult of(EffectiveConfig config, int size, ParameterTable table) {
    List<Finding> draft = new ArrayList<>();
    ConfigStanza root = new ConfigStanzaReader(table, draft).read(config.document());
    ConfigRuleContext judged = new ConfigRuleContext(config.document(), root, size, table, draft);
    new ServiceNetworkRules(judged).judge();
    new NamespaceConfigRules(judged).judge();
    return new ConfigValidationResult(
        root, Stream.concat(config.findings().stream(), draft.stream()).distinct().toList());
  }

  /** The tree of the file that a configuration makes, judged or not. */
  public static ConfFile conf(EffectiveConfig config, ParameterTable table) {
    return new ConfigStanzaReader(table, new ArrayList<>()).read(config.document()).conf();
  }

  /** The tree of the file, without what only the operator adds. */
  public ConfFile conf() {
    return stanza.conf();
  }
}
