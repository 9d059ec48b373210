package io.acko.domain.admission;

import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;

/**
 * Validates the Aerospike configuration of a template. That configuration is incomplete, so this
 * class first adds a namespace name and a storage engine. It then validates the result like the
 * configuration of a cluster.
 */
final class TemplateConfigValidator {
  private static final String CONFIG = "spec.aerospikeConfig.";
  private static final String NAMESPACE = CONFIG + "namespaces[0].";
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("any", "any"));

  private TemplateConfigValidator() {}

  static List<ValidationFinding> findings(JsonObject template) {
    JsonObject config = template.map("aerospikeConfig");
    if (config.isEmpty()) {
      return List.of();
    }
    JsonObject spec =
        JsonObject.build()
            .put("image", template.text("image").orElse(""))
            .put("aerospikeConfig", cluster(config))
            .build();
    return ConfigValidator.findings(ClusterSpec.read(spec), NAMES).stream()
        .filter(finding -> isSetByTemplate(finding.path(), config))
        .map(finding -> finding.withPath(templatePath(finding.path())))
        .toList();
  }

  private static JsonObject cluster(JsonObject config) {
    JsonObject engine = JsonObject.of("type", "memory");
    JsonObject namespace =
        JsonObject.build().put("name", "any").put("storage-engine", engine).build();
    return config
        .without("namespaceDefaults")
        .with("namespaces", JsonArray.of(namespace.overlaidBy(config.map("namespaceDefaults"))));
  }

  /** Excludes findings about the fields that were added for validation. */
  private static boolean isSetByTemplate(String path, JsonObject config) {
    JsonObject spec = JsonObject.of("aerospikeConfig", config);
    JsonObject object = JsonObject.of("spec", spec);
    return FieldPath.parse(templatePath(path)).in(object).isPresent();
  }

  private static String templatePath(String path) {
    return path.startsWith(NAMESPACE)
        ? CONFIG + "namespaceDefaults." + path.substring(NAMESPACE.length())
        : path;
  }
}
