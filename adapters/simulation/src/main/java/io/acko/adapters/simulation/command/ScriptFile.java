package io.acko.adapters.simulation.command;

import io.acko.adapters.crd.yaml.GivenResource;
import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.script.file.Clusters;
import io.acko.adapters.simulation.scenario.script.file.ScriptReader;
import io.acko.adapters.simulation.scenario.script.file.UnusableScriptException;
import io.acko.adapters.ui.file.GivenCluster;
import io.acko.adapters.ui.file.GivenFiles;
import io.acko.adapters.ui.file.Judged;
import io.acko.adapters.ui.file.Judging;
import io.acko.adapters.ui.file.WrongInput;
import io.acko.domain.admission.rule.ResourceKind;
import io.acko.domain.document.MapValue;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The file of a rehearsal; files that it names are looked for beside it. */
final class ScriptFile implements Clusters {
  private final String name;
  private final InputStream input;
  private final Judging judging = new Judging(List.of());

  private ScriptFile(String name, InputStream input) {
    this.name = name;
    this.input = input;
  }

  /** The script in a file; {@code -} is what comes in. */
  static Script read(String name, InputStream input) {
    List<GivenResource> documents = GivenFiles.documents(name, input);
    if (documents.size() != 1) {
      throw new WrongInput(
          name + " has " + documents.size() + " documents; a rehearsal is one, with its cluster");
    }
    try {
      return ScriptReader.read(documents.getFirst(), new ScriptFile(name, input));
    } catch (UnusableScriptException unusable) {
      throw new WrongInput(String.valueOf(unusable.getMessage()));
    }
  }

  @Override
  public GivenResource read(String other) throws UnusableScriptException {
    try {
      String beside = Path.of(name).resolveSibling(other).toString();
      List<GivenCluster> all =
          GivenCluster.all(GivenFiles.read(List.of(beside), input), "default", beside);
      if (all.size() > 1) {
        throw new WrongInput(beside + " has " + all.size() + " clusters; name a file with one");
      }
      return all.getFirst().given();
    } catch (InvalidPathException noName) {
      throw new UnusableScriptException(
          List.of("it cannot be the name of a file: " + noName.getReason()));
    } catch (WrongInput unusable) { // told where the file is named
      throw new UnusableScriptException(List.of(String.valueOf(unusable.getMessage())));
    }
  }

  @Override
  public Judged judge(GivenResource cluster, Optional<MapValue> before) {
    return judging.judge(cluster, ResourceKind.CLUSTER, before);
  }

  @Override
  public MapValue completed(GivenResource cluster, Optional<MapValue> before) {
    return judging.completed(cluster, ResourceKind.CLUSTER, before);
  }
}
