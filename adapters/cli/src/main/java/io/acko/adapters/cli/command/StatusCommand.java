package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ClusterListPrinter;
import io.acko.adapters.cli.output.ClusterReport;
import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.cli.output.StatusDocument;
import io.acko.adapters.cli.output.StatusPrinter;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the problems, the data and the pods of a cluster. */
@Command(
    name = "status",
    description = "Show the problems, the data and the pods of a cluster, or list all clusters.")
public final class StatusCommand extends CliCommand {
  @Parameters(
      paramLabel = "NAME",
      arity = "0..1",
      description =
          "Name of the AerospikeCluster. Without NAME, list the clusters, the least "
              + "healthy first. Use -n to list only one namespace.")
  private Optional<String> name = Optional.empty();

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = {"-w", "--watch"},
      description = "After the status, show the progress until you interrupt the command.")
  private boolean watch;

  @Option(
      names = {"-A", "--all-namespaces"},
      description =
          "List the clusters of all namespaces, which is the default without NAME and -n.")
  private boolean allNamespaces;

  @Mixin private OutputOption output = new OutputOption();

  public StatusCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    if (watch && output.isJson()) {
      throw new UsageException(
          "--watch prints only text; for JSON, use kubectl get asc -w -o json");
    }
    if (allNamespaces && (name.isPresent() || connection.explicitNamespace().isPresent())) {
      throw new UsageException("-A lists all clusters; omit it to use a name or -n");
    }
    if (name.isEmpty()) {
      return list();
    }
    return new StoredClusterLoader(env, connection, spec.commandLine())
        .read(
            name.get(),
            (services, key, object) -> {
              print(services.report(key, object));
              return watch ? watch(services, key) : 0;
            });
  }

  private int list() {
    if (watch) {
      throw new UsageException("--watch needs the name of a cluster");
    }
    try (CliServices services = connection.open(env)) {
      Reading<List<JsonObject>> clusters = services.reader().list(connection.explicitNamespace());
      if (clusters instanceof Reading.Unknown<List<JsonObject>>(String why)) {
        errors().text("", "The clusters cannot be listed: " + why);
        errors().text("  ", "→ if you may read only some namespaces, name one with -n");
        return 1;
      }
      ClusterListPrinter printer = new ClusterListPrinter(clusters.known().orElseThrow());
      if (output.isJson()) {
        printJson(printer.document());
      } else {
        printer.print(writer());
      }
      return 0;
    }
  }

  private int watch(CliServices services, ClusterKey key) {
    out().println();
    ProgressPrinter printer = new ProgressPrinter(out(), env.isTerminal());
    ResourceWatcher.Result result =
        new ResourceWatcher(() -> services.reader().stored(key), env.time())
            .watch(
                (object, elapsed) -> {
                  printer.show(elapsed, StatusMapping.read(object.map("status")));
                  return Optional.empty();
                },
                printer,
                Optional.empty())
            .orElseThrow();
    result.print(key, spec.commandLine(), env.columns());
    return result.exitCode();
  }

  private void print(ClusterReport report) {
    if (output.isJson()) {
      printJson(StatusDocument.of(report));
    } else {
      new StatusPrinter(report, env.time().now(), output.isWide()).print(writer());
    }
  }
}
