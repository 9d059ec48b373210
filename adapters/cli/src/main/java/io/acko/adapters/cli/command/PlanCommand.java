package io.acko.adapters.cli.command;

import io.acko.adapters.cli.command.PlanSimulator.SimulatedCluster;
import io.acko.adapters.cli.output.PlanDocument;
import io.acko.adapters.cli.output.PlanPrinter;
import io.acko.adapters.cli.output.SimulatedChangePrinter;
import io.acko.adapters.cli.output.ValidationPrinter;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.FileOptions;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.TemplateChange;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Previews a spec change without applying it. */
@Command(
    name = "plan",
    description = {
      "Preview what applying a file would do to a cluster.",
      "Reads the live cluster and changes nothing. With --from or --simulate, it uses a simulated cluster whose current spec is --from (or the first of two specs in FILE)."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:the change would proceed, and no risk of data loss was found",
      "1:the spec would be rejected, or the cluster cannot be read",
      "2:invalid file or option, or no kubeconfig",
      "4:the operator would wait for a person",
      "6:the change could lose data",
      "7:the result depends on the usage, which is unknown"
    })
public final class PlanCommand extends CliCommand {

  private static final int EXIT_WOULD_WAIT = 4;
  private static final int EXIT_COULD_LOSE_DATA = 6;
  private static final int EXIT_UNKNOWN = 7;
  private static final String UNKNOWN_SETTING_RULE = "config-left-to-server";

  private final PlanDocument results = new PlanDocument();

  @Mixin private FileOptions files = new FileOptions();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private OutputOption output = new OutputOption();

  @Option(names = "--simulate", description = "Use a simulated cluster instead of the live one.")
  private boolean simulate;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "Current spec of the simulated cluster (default: the cluster is new).")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--no-simulation",
      description = "Show only the plan, and do not simulate the rollout.")
  private boolean noSimulation;

  public PlanCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    if (isSimulated() && connection.selectsServer()) {
      throw new UsageException(
          "--from and --simulate read no live cluster; omit them, or omit --kubeconfig and --context");
    }
    List<ParsedResource> given = InputFiles.read(files.names(), env.input());
    return isSimulated() ? simulated(given) : planLive(given);
  }

  private boolean isSimulated() {
    return simulate || from.isPresent();
  }

  /**
   * Returns the clusters in the input, and reports the objects that are not planned. Rejects a
   * cluster whose Kubernetes namespace differs from {@code -n}.
   */
  private List<InputCluster> clusters(List<ParsedResource> given, String namespace) {
    List<InputCluster> clusters = InputCluster.all(given, namespace, files.text());
    for (InputCluster cluster : clusters) {
      if (connection.explicitNamespace().isPresent()
          && !cluster.key().namespace().equals(namespace)) {
        throw new UsageException(
            "%s: the namespace is %s, but -n is %s; use the same in both, or omit -n"
                .formatted(
                    cluster.resource().location("metadata.namespace"),
                    cluster.key().namespace(),
                    namespace));
      }
    }
    List<ParsedResource> planned = clusters.stream().map(InputCluster::resource).toList();
    List<String> usedTemplates =
        clusters.stream().flatMap(cluster -> cluster.templateName().stream()).toList();
    List<String> skipped =
        given.stream()
            .filter(one -> !planned.contains(one))
            .filter(one -> !isTemplate(one) || !usedTemplates.contains(one.name()))
            .map(one -> one.kind() + "/" + one.name())
            .toList();
    results.addSkipped(skipped);
    if (!skipped.isEmpty() && !output.isJson()) {
      writer().text("", "changes of these objects are not planned: " + String.join(", ", skipped));
    }
    return clusters;
  }

  private static boolean isTemplate(ParsedResource given) {
    return OfflineValidator.kind(given).equals(Optional.of(ValidatedResourceKind.TEMPLATE));
  }

  /**
   * Rejects an input with two different versions of an AerospikeClusterTemplate. Otherwise the last
   * version would be used for both the current and the new spec, and the plan would miss the
   * change.
   */
  private static void requireOneVersionOfEachTemplate(List<ParsedResource> given) {
    Map<String, JsonObject> seen = new TreeMap<>();
    for (ParsedResource template : given.stream().filter(PlanCommand::isTemplate).toList()) {
      JsonObject values = template.object().map("spec");
      if (!seen.computeIfAbsent(template.name(), _ -> values).equals(values)) {
        throw new UsageException(
            "%s: this is a second version of the template '%s'; name the file with the current cluster and template with --from"
                .formatted(template.location("metadata"), template.name()));
      }
    }
  }

  private int planLive(List<ParsedResource> given) {
    if (!connection.isConfigured(env)) {
      throw new UsageException(
          "no kubeconfig was found, so the live cluster cannot be read; specify --kubeconfig FILE, or plan without a cluster: --from FILE names the current spec, and --simulate plans a new cluster");
    }
    try (CliServices services = connection.open(env)) {
      for (InputCluster cluster : clusters(given, connection.namespace(services))) {

        switch (services.reader().stored(cluster.key())) {
          case ReadResult.Unknown<JsonObject>(String why) -> unreadable(cluster.key(), why);
          case ReadResult.NotFound<JsonObject> _ -> planLive(services, cluster, Optional.empty());
          case ReadResult.Found(JsonObject stored) ->
              planLive(services, cluster, Optional.of(stored));
        }
      }
    }
    return finish();
  }

  private void planLive(CliServices services, InputCluster cluster, Optional<JsonObject> stored) {
    ClusterSpec desired = cluster.spec(stored);
    if (!isAllowed(cluster, stored)) {
      return;
    }
    printPlan(
        services.plan().plan(cluster.key(), desired, templateChange(cluster)),
        preview -> PlanPrinter.live(preview, env.time().now()),
        cluster,
        stored,
        () ->
            env.simulator()
                .map(
                    simulator ->
                        simulator.start(
                            cluster.key(),
                            cluster.validator().templateValues(),
                            stored.map(PlanCommand::spec))));
  }

  private int simulated(List<ParsedResource> resources) {
    if (env.simulator().isEmpty()) {
      spec.commandLine().getErr().println(MissingSimulatorCommand.MESSAGE);
      return MissingSimulatorCommand.EXIT_CODE;
    }
    requireOneVersionOfEachTemplate(resources);
    String namespace = connection.namespaceOr("default");
    List<InputCluster> given = clusters(resources, namespace);
    List<Change> changes =
        from.isPresent()
            ? paired(read(from.get(), namespace), given, namespace)
            : consecutive(given);

    for (Change version : changes) {
      simulated(env.simulator().get(), version);
    }
    return finish();
  }

  private int finish() {
    if (output.isJson()) {
      printJson(results.toJson().with("simulated", JsonValue.of(isSimulated())));
    }
    return switch (results.verdict()) {
      case WOULD_PROCEED -> 0;
      case ERROR -> 1;
      case WOULD_WAIT -> EXIT_WOULD_WAIT;
      case COULD_LOSE_DATA -> EXIT_COULD_LOSE_DATA;
      case UNKNOWN -> EXIT_UNKNOWN;
    };
  }

  private void simulated(PlanSimulator simulator, Change version) {
    Optional<JsonObject> before = version.before().map(old -> old.withDefaults(Optional.empty()));
    ClusterSpec desired = version.after().spec(before);
    if (!isAllowed(version.after(), before)) {
      return;
    }
    ClusterKey key = version.after().key();
    SimulatedCluster simulation =
        simulator.start(key, version.templates(), before.map(PlanCommand::spec));
    List<String> unknown = version.before().map(PlanCommand::unknownSettings).orElse(List.of());
    if (simulation.problem().isPresent() && !unknown.isEmpty()) {
      unreadable(
          key,
          "the simulated server does not know %s of the current spec; plan against the live cluster, or leave that out of both specs"
              .formatted(String.join(", ", unknown)));
      return;
    }
    printPlan(
        simulation.plan(desired, templateChange(version.after())),
        PlanPrinter::simulated,
        version.after(),
        before,
        () -> Optional.of(simulation));
  }

  private static TemplateChange templateChange(InputCluster cluster) {
    return new TemplateChange(cluster.validator().templateValues(), cluster.requestsResync());
  }

  private static ClusterSpec spec(JsonObject object) {
    return ClusterSpec.read(object.map("spec"));
  }

  private void printPlan(
      Reading<ChangePreview> result,
      Function<ChangePreview, PlanPrinter> printer,
      InputCluster cluster,
      Optional<JsonObject> before,
      Supplier<Optional<SimulatedCluster>> simulation) {
    if (result instanceof Reading.Unknown<ChangePreview>(String why)) {
      unreadable(cluster.key(), why);
      return;
    }
    ChangePreview preview =
        result.known().orElseThrow().withConsentFor(cluster.allowedLosses(before));
    results.add(preview);
    if (output.isJson()) {
      return;
    }
    List<String> unknownSettings = unknownSettings(cluster);
    PlanPrinter plan = printer.apply(preview);
    plan.printVerdict(writer());
    printFindings(cluster.validateWithTemplate(before), writer());
    plan.printChange(writer());
    // Skip the simulation if the capacity forecast predicts a wait. The simulated cluster lacks the
    // real records, so it would complete the rollout.
    boolean showsRollout = !noSimulation && preview.forecast().waits().isEmpty();
    if (showsRollout && !unknownSettings.isEmpty()) {
      skipSimulation(
          "the simulated server does not know %s. Only the real server can show whether it accepts that, and the verdict assumes that it does"
              .formatted(String.join(", ", unknownSettings)));
    } else if (showsRollout && before.isPresent() && cluster.requestsResync()) {
      skipSimulation("it cannot resync a template. The plan and the verdict include the resync");
    } else if (showsRollout) {
      simulation
          .get()
          .ifPresentOrElse(
              simulated -> simulateRollout(simulated, cluster, before),
              () -> skipSimulation(MissingSimulatorCommand.MESSAGE));
    }
    plan.printConclusion(writer());
  }

  private static List<String> unknownSettings(InputCluster cluster) {
    return cluster.validateWithTemplate(Optional.empty()).stream()
        .flatMap(result -> result.problems().stream())
        .filter(finding -> finding.rule().equals(UNKNOWN_SETTING_RULE))
        .map(ValidationFinding::path)
        .distinct()
        .toList();
  }

  private void unreadable(ClusterKey key, String why) {
    spec.commandLine().getErr().println(key + " cannot be read: " + why);
    results.addError(key, "cannot be read: " + why);
  }

  private void simulateRollout(
      SimulatedCluster simulated, InputCluster cluster, Optional<JsonObject> before) {
    simulated
        .problem()
        .ifPresentOrElse(
            this::skipSimulation,
            () ->
                new SimulatedChangePrinter(
                        simulated.apply(cluster.spec(before), cluster.allowedLosses(before)))
                    .print(writer()));
  }

  private void skipSimulation(String reason) {
    TextWriter writer = writer();
    writer.blank();
    writer.text("", "simulation skipped: " + reason);
  }

  /**
   * Validates a cluster and its template, and returns false if a finding is an error. The warnings
   * of a plan in text form are not printed here, because they follow its verdict.
   */
  private boolean isAllowed(InputCluster cluster, Optional<JsonObject> before) {
    List<ValidationResult> validated = cluster.validateWithTemplate(before);
    results.addValidated(validated);
    boolean rejected = validated.stream().anyMatch(result -> result.errors() > 0);
    if (rejected) {
      errors().line(cluster.key() + " would be rejected:");
      results.addError(cluster.key(), "would be rejected; the findings are in the field objects");
    }
    if (rejected || output.isJson()) {
      printFindings(validated, errors());
    }
    return !rejected;
  }

  private static void printFindings(List<ValidationResult> validated, TextWriter writer) {
    if (validated.stream().anyMatch(result -> !result.problems().isEmpty())) {
      new ValidationPrinter(validated, List.of()).print(writer);
      writer.blank();
    }
  }

  private List<InputCluster> read(String file, String namespace) {
    return InputCluster.all(InputFiles.read(List.of(file), env.input()), namespace, file);
  }

  /** One spec change. {@code before} is empty for a new cluster. */
  private record Change(Optional<InputCluster> before, InputCluster after) {
    /**
     * Returns the template specs, by name, with which the simulation starts. A template can be in
     * both the old and the new input. The old version is taken if the cluster uses that template
     * before the change. For every other template, the new version is taken.
     */
    Map<String, JsonObject> templates() {
      Map<String, JsonObject> current =
          before.map(old -> old.validator().templateValues()).orElse(Map.of());
      Map<String, JsonObject> templates = new TreeMap<>(current);
      templates.putAll(after.validator().templateValues());
      Optional<String> inUse = before.flatMap(InputCluster::templateName);
      Optional<JsonObject> copy = inUse.map(current::get);
      if (inUse.isPresent() && copy.isEmpty() && after.requestsResync()) {
        throw new UsageException(
            "%s asks for a resync, but --from does not have the current version of the template '%s'; add it to that file"
                .formatted(after.key(), inUse.get()));
      }
      copy.ifPresent(values -> templates.put(inUse.orElseThrow(), values));
      Optional<String> missing =
          Stream.concat(before.stream(), Stream.of(after))
              .flatMap(cluster -> cluster.templateName().stream())
              .filter(name -> !templates.containsKey(name))
              .findFirst();
      if (missing.isPresent()) {
        throw new UsageException(
            "%s uses the template '%s', which is not in the input files; add the file that has it"
                .formatted(after.key(), missing.get()));
      }
      return templates;
    }
  }

  /** Pairs old and new clusters by namespace and name. */
  private static List<Change> paired(
      List<InputCluster> olds, List<InputCluster> news, String namespace) {
    List<ClusterKey> known = olds.stream().map(InputCluster::key).toList();
    if (news.stream().noneMatch(after -> known.contains(after.key()))) {
      throw new UsageException(
          "--from contains none of the clusters in -f, only "
              + known
              + "; use the same name and namespace in both, or omit --from to plan a new cluster");
    }
    FromOption.requireSameNamespaces(
        news.stream().map(InputCluster::resource).toList(),
        olds.stream().map(InputCluster::resource).toList(),
        namespace);
    List<Change> changes = new ArrayList<>();
    for (InputCluster after : news) {
      changes.add(
          new Change(
              olds.stream().filter(old -> old.key().equals(after.key())).findFirst(), after));
    }
    return changes;
  }

  /**
   * Returns the changes when there is no {@code --from}. If a cluster occurs several times in the
   * input, each occurrence is the current spec for the next one. A cluster that occurs once is new.
   */
  private static List<Change> consecutive(List<InputCluster> given) {
    Map<Object, List<InputCluster>> byKey = new LinkedHashMap<>();
    given.forEach(one -> byKey.computeIfAbsent(one.key(), _ -> new ArrayList<>()).add(one));
    List<Change> versions = new ArrayList<>();
    for (List<InputCluster> same : byKey.values()) {
      if (same.size() == 1) {
        versions.add(new Change(Optional.empty(), same.getFirst()));
      }
      for (int i = 1; i < same.size(); i++) {
        versions.add(new Change(Optional.of(same.get(i - 1)), same.get(i)));
      }
    }
    return versions;
  }
}
