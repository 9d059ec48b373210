package io.acko.domain.admission;

import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.failure.Finding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;

/**
 * What is to be said of a template's piece of server configuration: what would be said of a cluster
 * that adds no more to it than a name and a storage engine.
 */
final class TemplateConfigValidator {
  private static final String CONFIG = "spec.aerospikeConfig.";
  private static final String NAMESPACE = CONFIG + "namespaces[0].";
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("any", "any"));

  private TemplateConfigValidator() {}

  static List<Finding> findings(JsonObject template) {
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
        .filter(finding -> isTemplates(finding.path(), config))
        .map(finding -> finding.withPath(own(finding.path())))
        .toList();
  }

  private static JsonObject cluster(JsonObject config) {
    JsonObject engine = JsonObject.build().put("type", "memory").build();
    JsonObject namespace =
        JsonObject.build().put("name", "any").put("storage-engine", engine).build();
    return config
        .without("namespaceDefaults")
        .with("namespaces", JsonArray.of(namespace.overlaidBy(config.map("namespaceDefaults"))));
  }

  /** Whether the template says something there, and not what was added to it. */
  private static boolean isTemplates(String path, JsonObject config) {
    JsonObject spec = JsonObject.build().put("aerospikeConfig", config).build();
    JsonObject object = JsonObject.build().put("spec", spec).build();
    return FieldPath.parse(own(path)).in(object).isPresent();
  }

  private static String own(String path) {
    return path.startsWith(NAMESPACE)
        ? CONFIG + "namespaceDefaults." + path.substring(NAMESPACE.length())
        : path;
  }
}
