package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ValidationPrinter;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Judges files as the API server and the webhook would, without either. */
@Command(
    name = "validate",
    description = {
      "Check clusters and templates in files, without a cluster.",
      "The rules are those of the admission webhook. Templates in the same files are used."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:fine", "1:there are findings", "2:a file or option cannot be used"})
public final class ValidateCommand implements Callable<Integer> {
  private final CliEnvironment around;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FileOptions files = new FileOptions();
  @Mixin private OutputOption output = new OutputOption();

  @Option(names = "--strict", description = "Warnings count as errors.")
  private boolean strict;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "What is stored now; objects that are in it too are judged as updates of it.")
  private Optional<String> from = Optional.empty();

  public ValidateCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    InputFiles all = files.look(around);
    List<ParsedResource> given = all.objects();
    OfflineValidator judging = new OfflineValidator(given);
    List<ParsedResource> stored =
        from.map(name -> InputFiles.read(List.of(name), around.input())).orElse(List.of());
    if (all.unusable().isEmpty()) {
      requireOneOf(given, stored);
    }
    List<ValidationResult> judged = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (ParsedResource one : given) {
      Optional<ResourceKind> kind = OfflineValidator.kind(one);
      kind.ifPresentOrElse(
          ours -> judged.add(judging.judge(one, ours, before(judging, stored, one, ours))),
          () -> others.add(one.kind() + "/" + one.name()));
    }
    if (judged.isEmpty()) {
      all.requireUsable();
      throw new UsageException(
          "no AerospikeCluster or AerospikeClusterTemplate of acko.io in "
              + files.text()
              + "; "
              + InputFiles.told(given));
    }
    print(new ValidationPrinter(judged, others));
    all.requireUsable();
    boolean bad =
        judged.stream().anyMatch(one -> strict ? !one.remarks().isEmpty() : one.errors() > 0);
    return bad ? 1 : 0;
  }

  private void requireOneOf(List<ParsedResource> given, List<ParsedResource> stored) {
    if (from.isPresent() && given.stream().noneMatch(one -> stored(one, stored).isPresent())) {
      throw new UsageException(
          "--from has none of the objects of -f by kind, name and namespace; "
              + InputFiles.told(stored));
    }
  }

  private static Optional<ParsedResource> stored(
      ParsedResource after, List<ParsedResource> stored) {
    return stored.stream()
        .filter(old -> old.kind().equals(after.kind()))
        .filter(old -> old.name().equals(after.name()))
        .filter(old -> old.namespace().equals(after.namespace()))
        .findFirst();
  }

  private static Optional<JsonObject> before(
      OfflineValidator judging,
      List<ParsedResource> stored,
      ParsedResource after,
      ResourceKind kind) {
    return stored(after, stored)
        .filter(old -> OfflineValidator.kind(old).equals(Optional.of(kind)))
        .map(old -> judging.completed(old, kind, Optional.empty()));
  }

  private void print(ValidationPrinter page) {
    PrintWriter out = spec.commandLine().getOut();
    if (output.isJson()) {
      out.println(PrettyJson.write(page.document()));
      out.flush();
    } else {
      page.print(new TextWriter(out, around.columns()));
    }
  }
}
