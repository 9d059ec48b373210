package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ValidationPrinter;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.FileOptions;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Validates files offline, with the checks of the API server and the webhook. */
@Command(
    name = "validate",
    description = {
      "Validate files with acko.io resources offline.",
      "Applies the CRD schema and the admission webhook's rules. Templates are "
          + "resolved from the same files."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:valid", "1:validation failed", "2:invalid file or option"})
public final class ValidateCommand extends CliCommand {

  @Mixin private FileOptions files = new FileOptions();
  @Mixin private OutputOption output = new OutputOption();

  @Option(names = "--strict", description = "Treat warnings as errors.")
  private boolean strict;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "The current objects. Matching objects in -f are validated as updates.")
  private Optional<String> from = Optional.empty();

  public ValidateCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    InputFiles all = InputFiles.readLeniently(files.names(), env.input());
    List<ParsedResource> given = all.objects();
    OfflineValidator validator = new OfflineValidator(given);
    List<ParsedResource> stored =
        from.map(name -> InputFiles.read(List.of(name), env.input())).orElse(List.of());
    if (all.errors().isEmpty()) {
      requireOneOf(given, stored);
      FromOption.requireSameNamespaces(given, stored, "");
    }
    List<ValidationResult> results = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (ParsedResource one : given) {
      Optional<ValidatedResourceKind> kind = OfflineValidator.kind(one);
      kind.ifPresentOrElse(
          ours -> results.add(validator.validate(one, ours, before(validator, stored, one, ours))),
          () -> others.add(one.kind() + "/" + one.name()));
    }
    List<String> inputErrors = new ArrayList<>(all.errors());
    if (results.isEmpty() && inputErrors.isEmpty()) {
      inputErrors.add("no acko.io resource in " + files.text() + "; " + InputFiles.describe(given));
    }
    boolean valid =
        inputErrors.isEmpty()
            && results.stream()
                .allMatch(one -> strict ? one.problems().isEmpty() : one.errors() == 0);
    ValidationPrinter printer = new ValidationPrinter(results, others);
    if (output.isJson()) {
      printJson(printer.document(valid, inputErrors));
    } else if (!results.isEmpty()) {
      printer.print(writer());
    }
    new InputFiles(given, inputErrors).requireValid();
    return valid ? 0 : 1;
  }

  /** Rejects a {@code --from} file that contains none of the acko.io objects to validate. */
  private void requireOneOf(List<ParsedResource> given, List<ParsedResource> stored) {
    if (from.isPresent()
        && given.stream()
            .filter(one -> OfflineValidator.kind(one).isPresent())
            .noneMatch(one -> stored(one, stored).isPresent())) {
      throw new UsageException(
          "--from contains none of the objects in -f (matched by kind, name and namespace); "
              + InputFiles.describe(stored));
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

  /**
   * Returns the current version of an object from {@code --from}, with defaults applied; empty if
   * the object is new.
   */
  private static Optional<JsonObject> before(
      OfflineValidator validator,
      List<ParsedResource> stored,
      ParsedResource after,
      ValidatedResourceKind kind) {
    return stored(after, stored)
        .filter(old -> OfflineValidator.kind(old).equals(Optional.of(kind)))
        .map(old -> validator.withDefaults(old, kind, Optional.empty()));
  }
}
