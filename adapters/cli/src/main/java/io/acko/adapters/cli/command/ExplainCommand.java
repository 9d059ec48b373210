package io.acko.adapters.cli.command;

import io.acko.adapters.cli.explain.Explanation;
import io.acko.adapters.ui.file.UsageException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Describes a field, an Aerospike parameter, a validation rule, a condition or a reason. */
@Command(
    name = "explain",
    description = {
      "Describe a field, parameter, annotation, validation rule, condition or reason.",
      "Examples: spec.rackConfig.racks.id, namespaces.default-ttl, proto-fd-max, AerospikeRestore.source."
    })
public final class ExplainCommand extends CliCommand {

  @Parameters(
      paramLabel = "TERM",
      description =
          "A field path or its last segments, an annotation, a rule ID, a condition type, a reason, or a pod state such as CrashLoopBackOff.")
  private String field = "";

  public ExplainCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    Explanation explanation = new Explanation(field);
    if (explanation.print(writer())) {
      return 0;
    }
    List<String> similar = explanation.similar();
    throw new UsageException(
        "unknown name '"
            + field
            + "'"
            + (similar.isEmpty()
                ? "; run acko explain spec to list the fields, or name an Aerospike parameter such as proto-fd-max, or a reason from acko status"
                : "; did you mean " + String.join(", ", similar) + "?"));
  }
}
