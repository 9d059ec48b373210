package io.acko.adapters.simulation.scenario.script.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.domain.json.JsonObject;
import java.util.Optional;

/** The clusters of other files, and what admission says of any. */
public interface Clusters {

  /**
   * The one cluster of a file.
   *
   * @param name as a file beside the rehearsal's is called
   * @throws UnusableScriptException if there is none, or more than one
   */
  ParsedResource read(String name) throws UnusableScriptException;

  /** What is to be said of a cluster that may replace another. */
  ValidationResult judge(ParsedResource cluster, Optional<JsonObject> before);

  /** The object as it would be stored. */
  JsonObject completed(ParsedResource cluster, Optional<JsonObject> before);
}
