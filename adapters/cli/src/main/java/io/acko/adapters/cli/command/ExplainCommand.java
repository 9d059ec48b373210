package io.acko.adapters.cli.command;

import io.acko.adapters.cli.explain.Explanation;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.TextWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Describes a field, an Aerospike parameter, a validation rule, a condition or a reason. */
@Command(
    name = "explain",
    description = {
      "Describe a field, parameter, annotation, validation rule, condition or reason.",
      "Examples: spec.rackConfig.racks.id, namespaces.default-ttl, proto-fd-max, AerospikeRestore.source."
    },
    mixinStandardHelpOptions = true)
public final class ExplainCommand implements Callable<Integer> {
  private final CliEnvironment env;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "TERM",
      description =
          "A field path or its last segments, an annotation, a rule ID, a condition type or a reason.")
  private String field = "";

  public ExplainCommand(CliEnvironment env) {
    this.env = env;
  }

  @Override
  public Integer call() {
    Explanation explanation = new Explanation(field);
    TextWriter writer = new TextWriter(spec.commandLine().getOut(), env.columns());
    if (explanation.print(writer)) {
      writer.flush();
      return 0;
    }
    List<String> similar = explanation.similar();
    throw new UsageException(
        "unknown name "
            + field
            + (similar.isEmpty()
                ? "; try spec, or a parameter such as proto-fd-max"
                : "; did you mean " + String.join(", ", similar) + "?"));
  }
}
