package io.acko.adapters.simulation.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.script.file.Clusters;
import io.acko.adapters.simulation.scenario.script.file.ScriptReader;
import io.acko.adapters.simulation.scenario.script.file.UnusableScriptException;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.json.JsonObject;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The file of a rehearsal; files that it names are looked for beside it. */
final class ScriptFile implements Clusters {
  private final String name;
  private final InputStream input;
  private final OfflineValidator judging = new OfflineValidator(List.of());

  private ScriptFile(String name, InputStream input) {
    this.name = name;
    this.input = input;
  }

  /** The script in a file; {@code -} is what comes in. */
  static Script read(String name, InputStream input) {
    List<ParsedResource> documents = InputFiles.documents(name, input);
    if (documents.size() != 1) {
      throw new UsageException(
          name + " has " + documents.size() + " documents; a rehearsal is one, with its cluster");
    }
    try {
      return ScriptReader.read(documents.getFirst(), new ScriptFile(name, input));
    } catch (UnusableScriptException unusable) {
      throw new UsageException(String.valueOf(unusable.getMessage()));
    }
  }

  @Override
  public ParsedResource read(String other) throws UnusableScriptException {
    try {
      String beside = Path.of(name).resolveSibling(other).toString();
      List<InputCluster> all =
          InputCluster.all(InputFiles.read(List.of(beside), input), "default", beside);
      if (all.size() > 1) {
        throw new UsageException(beside + " has " + all.size() + " clusters; name a file with one");
      }
      return all.getFirst().given();
    } catch (InvalidPathException noName) {
      throw new UnusableScriptException(
          List.of("it cannot be the name of a file: " + noName.getReason()));
    } catch (UsageException unusable) { // told where the file is named
      throw new UnusableScriptException(List.of(String.valueOf(unusable.getMessage())));
    }
  }

  @Override
  public ValidationResult judge(ParsedResource cluster, Optional<JsonObject> before) {
    return judging.judge(cluster, ResourceKind.CLUSTER, before);
  }

  @Override
  public JsonObject completed(ParsedResource cluster, Optional<JsonObject> before) {
    return judging.completed(cluster, ResourceKind.CLUSTER, before);
  }
}
