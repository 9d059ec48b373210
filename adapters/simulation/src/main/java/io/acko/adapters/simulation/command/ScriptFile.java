package io.acko.adapters.simulation.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.script.file.ClusterLoader;
import io.acko.adapters.simulation.scenario.script.file.InvalidScriptException;
import io.acko.adapters.simulation.scenario.script.file.ScriptReader;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.json.JsonObject;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A scenario file. The files that it references are resolved relative to it. */
final class ScriptFile implements ClusterLoader {
  private final String name;
  private final InputStream input;
  private final List<ParsedResource> resources = new ArrayList<>();
  private OfflineValidator validator = new OfflineValidator(List.of());

  private ScriptFile(String name, InputStream input) {
    this.name = name;
    this.input = input;
  }

  /** Parses the documents of a scenario file. */
  static Script read(String name, List<ParsedResource> documents, InputStream input) {
    if (documents.size() != 1) {
      throw new UsageException(
          name
              + " has "
              + documents.size()
              + " YAML documents. A scenario file must have exactly one.");
    }
    try {
      return ScriptReader.read(documents.getFirst(), new ScriptFile(name, input));
    } catch (InvalidScriptException unusable) {
      throw new UsageException(String.valueOf(unusable.getMessage()).lines().toList());
    }
  }

  @Override
  public ParsedResource read(String other) throws InvalidScriptException {
    try {
      String beside = Path.of(name).resolveSibling(other).toString();
      List<ParsedResource> found = InputFiles.read(List.of(beside), input);
      resources.addAll(found);
      validator = new OfflineValidator(resources);
      List<InputCluster> all = InputCluster.all(found, "default", beside);
      if (all.size() > 1) {
        throw new UsageException(
            beside + " has " + all.size() + " clusters. Use a file with exactly one.");
      }
      return all.getFirst().resource();
    } catch (InvalidPathException noName) {
      throw new InvalidScriptException(List.of("invalid file name: " + noName.getReason()));
    } catch (UsageException unusable) { // Reported at the line that references the file.
      throw new InvalidScriptException(List.of(String.valueOf(unusable.getMessage())));
    }
  }

  @Override
  public Map<String, JsonObject> templates() {
    return validator.templateValues();
  }

  @Override
  public ValidationResult validate(ParsedResource cluster, Optional<JsonObject> before) {
    return validator.validate(cluster, ValidatedResourceKind.CLUSTER, before);
  }

  @Override
  public JsonObject withDefaults(ParsedResource cluster, Optional<JsonObject> before) {
    return validator.withDefaults(cluster, ValidatedResourceKind.CLUSTER, before);
  }
}
