package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.driver.FieldValues;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.adapters.simulation.scenario.driver.InvalidEdit;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.state.scaleup.StalePvcCheck;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Makes random edits to a cluster and its template. */
final class SpecFuzzer {
  private static final FieldValues FIELD_VALUES = new FieldValues();
  private static final int MAX_AT_ONCE = 4;
  private static final int MAX_IN_A_ROW = 4;
  private static final Duration IN_A_ROW = Duration.ofSeconds(4);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(3);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final RandomStream random;
  private final ResourceFixtures fixtures;
  private final InitialSpec initialSpec;
  private final List<FieldVariation> known;

  /** The cluster to restore at the end: the initial one, plus the edits that cannot be reverted. */
  private JsonObject baseline;

  private JsonObject baselineTemplate;
  private JsonObject cluster;
  private JsonObject template;
  private boolean over;

  private enum Action {
    EDIT,
    EDITS_IN_A_ROW,
    REVERT,
    INVALID_EDIT,
    TEMPORARY_INVALID_EDIT,
    TEMPORARY_PAUSE,
    FORCE_TWICE,
    RECREATE,
    EDIT_TEMPLATE,
    RESYNC
  }

  SpecFuzzer(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.random = engine.seed().stream("driver");
    this.fixtures = new ResourceFixtures(env);
    List<InitialSpec> specs = FIELD_VALUES.initialSpecs();
    this.initialSpec = specs.get(random.nextInt(specs.size()));
    this.known = FIELD_VALUES.variationsOf(initialSpec);
    this.baseline = initialSpec.cluster();
    this.baselineTemplate = initialSpec.template().orElse(JsonObject.EMPTY);
    this.cluster = baseline;
    this.template = baselineTemplate;
  }

  void begin() {
    fixtures.begin(initialSpec);
    env.user().spec().override(cluster.map("spec"));
  }

  void plan(int turns, Duration within) {
    for (int i = 0; i < turns; i++) {
      Action scheduled = Action.values()[random.nextInt(Action.values().length)];
      engine.after(random.between(Duration.ZERO, within), () -> take(scheduled));
    }
  }

  /** Restores the initial spec and cancels pending edits. */
  void end() {
    over = true;
    restoreTemplate();
    cluster = baseline;
    apply();
    if (!env.user().isGone()) {
      allowClaimsThatWereLeft();
      if (initialSpec.template().isPresent()) {
        fixtures.annotate(TemplateResolver.RESYNC, "true");
      }
    }
  }

  /** Allows reuse of the PVCs that a scale-down left behind. */
  private void allowClaimsThatWereLeft() {
    String pods =
        env.kubernetes().store().list(Kinds.PVC).stream()
            .map(claim -> claim.key().name())
            .map(name -> name.substring(name.indexOf(SimulationEnvironment.CLUSTER.name() + "-")))
            .distinct()
            .collect(Collectors.joining(","));
    fixtures.annotate(StalePvcCheck.ANNOTATION, pods);
  }

  private void take(Action scheduled) {
    if (over) {
      return;
    }
    engine.addTrace("fuzzer", "runs", scheduled.name());
    switch (scheduled) {
      case EDIT -> edit();
      case EDITS_IN_A_ROW -> inARow(1 + random.nextInt(MAX_IN_A_ROW));
      case REVERT -> back();
      case INVALID_EDIT -> invalidEdit();
      case TEMPORARY_INVALID_EDIT -> {
        JsonObject before = cluster;
        invalidEdit();
        later(() -> cluster = before);
      }
      case TEMPORARY_PAUSE -> {
        pause(true);
        apply();
        later(() -> pause(false));
      }
      case FORCE_TWICE -> {
        force();
        engine.after(random.between(Duration.ZERO, IN_A_ROW), this::force);
      }
      case RECREATE -> {
        cluster = baseline;
        restoreTemplate();
        liftProtection();
        env.user().deleteCluster();
        applyWhenGone();
      }
      case EDIT_TEMPLATE -> editTemplate();
      case RESYNC -> resync();
    }
  }

  /**
   * Restores the initial template. Otherwise a recreated cluster could get irreversible values from
   * the edited template.
   */
  private void restoreTemplate() {
    if (!template.equals(baselineTemplate)) {
      template = baselineTemplate;
      fixtures.put(template);
    }
  }

  /**
   * If the stored cluster has deletion protection, applies the spec that the caller has just reset.
   * The webhook requires that the protection is removed before a deletion.
   */
  private void liftProtection() {
    boolean kept =
        env.user()
            .cluster()
            .filter(one -> LifecycleSettings.in(one.spec()).isProtected())
            .isPresent();
    if (kept) {
      apply();
    }
  }

  private void edit() {
    int fields = 1 + random.nextInt(MAX_AT_ONCE);
    for (int i = 0; i < fields; i++) {
      FieldVariation one = known.get(random.nextInt(known.size()));
      if (one.leaf().kind() == CustomResourceDefinitions.CLUSTERS
          && (isApplied() || !one.leaf().isImmutable())) {
        engine.addTrace("fuzzer", "writes", one.toString());
        cluster = one.applyTo(cluster);
        baseline = one.irreversible() ? one.applyTo(baseline) : baseline;
      }
    }
    apply();
  }

  private boolean isApplied() {
    return env.user()
        .cluster()
        .filter(one -> !one.terminating())
        .flatMap(one -> one.clusterStatus().appliedSpec())
        .isPresent();
  }

  private void inARow(int edits) {
    edit();
    if (edits > 1 && !over) {
      engine.after(random.between(Duration.ZERO, IN_A_ROW), () -> inARow(edits - 1));
    }
  }

  private void back() {
    cluster = baseline;
    apply();
  }

  private void invalidEdit() {
    InvalidEdit[] all = InvalidEdit.values();
    InvalidEdit one = all[random.nextInt(all.length)];
    engine.addTrace("fuzzer", "invalid edit", one.name());
    cluster = one.applyTo(cluster);
    apply();
  }

  private void pause(boolean on) {
    cluster = cluster.with("spec", cluster.map("spec").with("paused", JsonValue.of(on)));
  }

  private void later(Runnable change) {
    engine.after(
        random.between(Duration.ZERO, LONGEST_PAUSE),
        () -> {
          if (!over) {
            change.run();
            apply();
          }
        });
  }

  private void force() {
    if (!env.user().isGone()) {
      env.user().force();
    }
  }

  private void editTemplate() {
    List<FieldVariation> ofTemplate =
        known.stream()
            .filter(one -> one.leaf().kind() == CustomResourceDefinitions.TEMPLATES)
            .filter(one -> isApplied())
            .toList();
    if (!ofTemplate.isEmpty()) {
      FieldVariation one = ofTemplate.get(random.nextInt(ofTemplate.size()));
      template = one.applyTo(template);
      baselineTemplate = one.irreversible() ? one.applyTo(baselineTemplate) : baselineTemplate;
      fixtures.put(template);
    }
  }

  /**
   * Requests a template resync, but only once the operator has applied a spec, so that no immutable
   * value is taken from the template.
   */
  private void resync() {
    if (initialSpec.template().isPresent() && isApplied()) {
      fixtures.annotate(TemplateResolver.RESYNC, "true");
    }
  }

  private void apply() {
    env.user().spec().override(cluster.map("spec"));
    if (!env.user().cluster().map(StoredObject::terminating).orElse(false)) {
      fixtures.put(cluster);
    }
  }

  private void applyWhenGone() {
    if (over) {
      return;
    }
    if (env.user().isGone()) {
      apply();
    } else if (env.user().cluster().orElseThrow().terminating()) {
      engine.after(Duration.ofMillis(500), this::applyWhenGone);
    }
  }
}
