package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.StatusDocument;
import io.acko.adapters.cli.output.StatusPrinter;
import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows one page about a cluster. */
@Command(
    name = "status",
    description = "Show on one page how a cluster stands: only what its status says.",
    mixinStandardHelpOptions = true)
public final class StatusCommand implements Callable<Integer> {
  private final CliEnvironment around;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "The cluster's name.")
  private String name = "";

  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private OutputOption output = new OutputOption();

  public StatusCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    return new StoredCluster(around, connection, spec.commandLine())
        .read(name, (tool, key, object) -> print(object, tool.records().events(key)));
  }

  private int print(JsonObject object, Reading<List<Event>> events) {
    PrintWriter out = spec.commandLine().getOut();
    if (output.isJson()) {
      out.println(PrettyJson.write(StatusDocument.of(object, events)));
      out.flush();
    } else {
      new StatusPrinter(object, events, around.time().now())
          .print(new TextWriter(out, around.columns()));
    }
    return 0;
  }
}
