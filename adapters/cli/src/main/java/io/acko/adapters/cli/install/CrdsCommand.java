package io.acko.adapters.cli.install;

import io.acko.adapters.crd.CustomResourceDefinitions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints all CRDs. */
@Command(
    name = "crds",
    description = "Print the CustomResourceDefinitions.",
    mixinStandardHelpOptions = true)
public final class CrdsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    for (CustomResourceDefinitions definition : CustomResourceDefinitions.all()) {
      String text = definition.text();
      spec.commandLine().getOut().print(text.startsWith("---") ? text : "---\n" + text);
    }
    spec.commandLine().getOut().flush();
    return 0;
  }
}
