package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A configuration with the Go operator's defaults applied and legacy settings translated.
 *
 * <p>It is used only for rendering and validation. The configuration hash is computed from what the
 * user wrote.
 *
 * @param findings a warning for each translated or omitted setting
 */
public record EffectiveConfig(JsonObject document, List<ValidationFinding> findings) {
  private static final List<String> ENDPOINTS = List.of("service", "fabric", "heartbeat");
  private static final List<Integer> PORTS = List.of(3000, 3001, 3002);
  private static final List<String> SEEDS =
      List.of("mesh-seed-address-port", "tls-mesh-seed-address-port");

  public EffectiveConfig {
    findings = List.copyOf(findings);
  }

  /**
   * Applies defaults and translations. If the spec has no configuration, the Go operator's minimal
   * configuration is used.
   */
  public static EffectiveConfig of(
      Optional<JsonObject> written, String clusterName, ParameterTable table) {
    List<ValidationFinding> findings = new ArrayList<>();
    JsonObject document = written.orElseGet(EffectiveConfig::minimum);
    document = withoutSecurity(document, findings);
    document =
        defaulted(
            document, "service", service -> or(service, "cluster-name", JsonValue.of(clusterName)));
    document = withNetwork(document, findings);
    document = new LegacyNamespaceNormalizer(table, findings).translate(document);
    return new EffectiveConfig(document, findings);
  }

  /** Returns only the {@code network} section, which does not depend on the server version. */
  public static JsonObject networkOf(Optional<JsonObject> written) {
    return withNetwork(written.orElseGet(EffectiveConfig::minimum), new ArrayList<>())
        .map("network");
  }

  private static JsonObject minimum() {
    JsonObject any = JsonObject.of("address", "any");
    return JsonObject.of(
        "network", JsonObject.build().put("service", any).put("fabric", any).build());
  }

  private static JsonObject withoutSecurity(JsonObject document, List<ValidationFinding> findings) {
    if (document.get("security").isEmpty()) {
      return document;
    }
    findings.add(ConfigNormalizationRules.SECURITY.finding("security"));
    return document.without("security");
  }

  private static JsonObject withNetwork(JsonObject document, List<ValidationFinding> findings) {
    return defaulted(document, "network", network -> network(network, findings));
  }

  private static JsonObject network(JsonObject given, List<ValidationFinding> findings) {
    JsonObject network = given;
    if (network.get("info").isPresent()) {
      findings.add(ConfigNormalizationRules.INFO.finding("network.info"));
      network = network.without("info");
    }
    for (int i = 0; i < ENDPOINTS.size(); i++) {
      JsonValue port = JsonValue.of(PORTS.get(i));
      network = defaulted(network, ENDPOINTS.get(i), section -> or(section, "port", port));
    }
    return defaulted(
        network,
        "heartbeat",
        heartbeat -> withoutSeeds(or(heartbeat, "mode", JsonValue.of("mesh")), findings));
  }

  private static JsonObject withoutSeeds(JsonObject given, List<ValidationFinding> findings) {
    JsonObject heartbeat = given;
    for (String seeds : SEEDS) {
      if (heartbeat.get(seeds).isPresent()) {
        findings.add(ConfigNormalizationRules.SEEDS.finding("network.heartbeat." + seeds));
        heartbeat = heartbeat.without(seeds);
      }
    }
    return heartbeat;
  }

  /**
   * Applies {@code change} to a section. A missing or null section counts as an empty map. Any
   * other value that is not a map stays unchanged, so that validation reports it.
   */
  private static JsonObject defaulted(
      JsonObject document, String section, UnaryOperator<JsonObject> change) {
    JsonValue given = document.get(section).orElse(JsonObject.EMPTY);
    boolean map = given instanceof JsonObject || given instanceof JsonNull;
    return map ? document.with(section, change.apply(given.asMap())) : document;
  }

  private static JsonObject or(JsonObject section, String name, JsonValue defaultValue) {
    boolean given = section.get(name).filter(value -> !value.isEmpty()).isPresent();
    return given ? section : section.with(name, defaultValue);
  }
}
