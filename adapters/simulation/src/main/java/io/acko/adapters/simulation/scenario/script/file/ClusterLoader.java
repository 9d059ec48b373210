package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.domain.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/** Loads and validates the clusters that a scenario file refers to. */
public interface ClusterLoader {

  /**
   * Reads the only cluster in a file.
   *
   * @param name a path relative to the scenario file
   * @throws InvalidScriptException unless the file has exactly one cluster
   */
  ParsedResource read(String name) throws InvalidScriptException;

  /** Returns the specs, by name, of the templates in the files read so far. */
  Map<String, JsonObject> templates();

  /** Validates a cluster, as an update if {@code before} is present. */
  ValidationResult validate(ParsedResource cluster, Optional<JsonObject> before);

  /** Returns the cluster with defaults applied. */
  JsonObject withDefaults(ParsedResource cluster, Optional<JsonObject> before);
}
