package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ValidationPrinter;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.ui.file.FileOptions;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.RenderedManifests;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.Manifest;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the manifests that the first reconcile of a cluster would apply. */
@Command(
    name = "render",
    description = {
      "Print the manifests that the operator would create for a cluster.",
      "Each rack's aerospike.conf is in its ConfigMap. Use --conf to print only those.",
      "The pods get their agent from the image in ACKO_JOB_IMAGE, which a release sets."
    })
public final class RenderCommand extends CliCommand {

  @Mixin private FileOptions files = new FileOptions();

  @Option(names = "--conf", description = "Print only aerospike.conf, one for each rack.")
  private boolean confOnly;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "Namespace for clusters that specify none (default: ${DEFAULT-VALUE}).",
      defaultValue = "default")
  private String namespace = "default";

  public RenderCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    List<ParsedResource> given = InputFiles.read(files.names(), env.input());
    boolean all = true;
    for (InputCluster cluster : InputCluster.all(given, namespace, files.text())) {
      all &= render(cluster);
    }
    out().flush();
    return all ? 0 : 1;
  }

  private boolean render(InputCluster cluster) {
    List<ValidationResult> validated = cluster.validateWithTemplate(Optional.empty());
    if (validated.stream().anyMatch(result -> result.errors() > 0)) {
      errors().line(cluster.key() + ": nothing would be applied");
      new ValidationPrinter(validated, List.of()).print(errors());
      return false;
    }
    ClusterSpec desired = cluster.spec(Optional.empty());
    RenderedManifests rendered =
        RenderedManifests.of(
            new ReconcilePlanner(env.version(), CircuitBreakerConfig.DEFAULT),
            cluster.key(),
            desired,
            cluster.validator()::template,
            Optional.ofNullable(env.environment().get("ACKO_JOB_IMAGE"))
                .filter(image -> !image.isEmpty())
                .orElse(BackupJob.localImage(env.version())),
            env.time().now());
    Optional<Failure> rejection = rendered.rejection();
    if (rejection.isPresent()) {
      return rejected(cluster, rejection.get());
    }
    if (rendered.objects().isEmpty()) {
      return waits(cluster, rendered);
    }
    out().println("# " + cluster.key() + ": objects applied by the first reconcile, in order.");
    rendered.waitReasons().forEach(one -> out().println("# Then waits: " + one.message() + "."));
    if (desired.paused()) {
      out().println("# spec.paused is true: nothing is applied until the cluster is resumed.");
    }
    if (!confOnly) {
      out().println("# Owner references get the cluster's UID after the API server assigns it.");
    }
    for (Manifest manifest : rendered.objects()) {
      if (!confOnly) {
        out().print(YamlCodec.write(manifest.body()));
      } else if (manifest.ref().kind() == ObjectKind.CONFIG_MAP) {
        out().println("# " + manifest.ref().name());
        out().print(manifest.body().text("data", PersistedKey.AEROSPIKE_CONF.key()).orElse(""));
      }
    }
    return true;
  }

  private boolean waits(InputCluster cluster, RenderedManifests rendered) {
    TextWriter writer = errors();
    writer.line(cluster.key() + ": nothing is applied yet");
    rendered.waitReasons().forEach(one -> writer.text("  ", "waits: " + one.message()));
    return false;
  }

  private boolean rejected(InputCluster cluster, Failure rejection) {
    TextWriter writer = errors();
    writer.line(cluster.key() + ": nothing would be applied");
    writer.text("  ", rejection.message());
    return false;
  }
}
