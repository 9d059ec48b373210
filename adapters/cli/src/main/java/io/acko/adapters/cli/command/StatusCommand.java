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

/** Prints the status and recent events of a cluster. */
@Command(
    name = "status",
    description = "Show the status and recent events of a cluster.",
    mixinStandardHelpOptions = true)
public final class StatusCommand implements Callable<Integer> {
  private final CliEnvironment env;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "Name of the AerospikeCluster.")
  private String name = "";

  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private OutputOption output = new OutputOption();

  public StatusCommand(CliEnvironment env) {
    this.env = env;
  }

  @Override
  public Integer call() {
    return new StoredClusterLoader(env, connection, spec.commandLine())
        .read(name, (services, key, object) -> print(object, services.reader().events(key)));
  }

  private int print(JsonObject object, Reading<List<Event>> events) {
    PrintWriter out = spec.commandLine().getOut();
    if (output.isJson()) {
      out.println(PrettyJson.write(StatusDocument.of(object, events)));
      out.flush();
    } else {
      new StatusPrinter(object, events, env.time().now()).print(new TextWriter(out, env.columns()));
    }
    return 0;
  }
}
