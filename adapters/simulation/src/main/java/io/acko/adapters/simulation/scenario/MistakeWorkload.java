package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.adapters.simulation.oracle.RevertOracle;
import io.acko.adapters.simulation.scenario.driver.FieldEdit;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.adapters.simulation.scenario.driver.InvalidEdit;
import io.acko.adapters.simulation.scenario.driver.IrreversibleEdit;
import io.acko.adapters.simulation.scenario.driver.Mistake;
import io.acko.adapters.simulation.scenario.driver.Mistakes;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The user makes one {@link Mistake} in a manifest, and later reverts or corrects it. In some runs
 * a {@link StatefulSetRemoval} comes in between. There are no other faults, and the user never
 * consents to a data loss. The revert must succeed, unless the mistake is an {@link
 * IrreversibleEdit}.
 */
final class MistakeWorkload {
  private static final Mistakes MISTAKES = new Mistakes();
  private static final String ACTOR = "mistake";
  private static final String HIBERNATED = "spec.lifecycle.hibernated";
  private static final String NAMESPACES = "spec.aerospikeConfig.namespaces";
  private static final JsonValue NEW_FILE = JsonValue.of("/opt/aerospike/data/new.dat");
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(8);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration LONGEST_MISTAKE = Duration.ofMinutes(12);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(2);
  private static final Duration REACTION_TIME = Duration.ofSeconds(30);

  /**
   * The host of every server. Directories and host names that contain "absent" do not exist there,
   * and a server cannot bind to an address in 192.0.2.0/24.
   */
  private static final HostEnvironment HOST =
      new HostEnvironment() {
        @Override
        public boolean hasDirectory(String path) {
          return !path.contains(StoredObject.ABSENT);
        }

        @Override
        public boolean resolves(String host) {
          return !host.contains(StoredObject.ABSENT);
        }

        @Override
        public boolean canBind(String address) {
          return !address.startsWith("192.0.2.");
        }
      };

  /** The state of the cluster when the user makes the mistake. */
  private enum Moment {
    STABLE,
    CREATION,
    ROLLOUT,
    HIBERNATION
  }

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final RandomStream random;
  private final ResourceFixtures fixtures;
  private final RevertOracle oracle;
  private final StatefulSetRemoval removal;
  private final Mistake mistake;
  private final Moment moment;
  private final boolean hasWebhook;

  /** The cluster without the mistake. */
  private JsonObject intended;

  /** What {@link #apply} changes in the manifest: the mistake, its correction, or nothing. */
  private UnaryOperator<JsonObject> edit = UnaryOperator.identity();

  /** Whether a server has started or a PVC has grown since the mistake was made. */
  private boolean tookEffect;

  private MistakeWorkload(SimulationEnvironment env, OracleSet oracles) {
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
    this.random = engine.seed().stream("mistakes");
    this.fixtures = new ResourceFixtures(env);
    this.oracle = oracles.revert();
    this.removal = new StatefulSetRemoval(env, oracles.checkRepairs(env));
    this.mistake =
        MISTAKES.named(
            scheduler.text(
                ACTOR,
                "edit",
                MISTAKES.draw(random).name(),
                /* fallback= */ "plain: spec.size = 4"));
    Moment drawn =
        removal.isPlanned()
            ? Moment.STABLE
            : Moment.values()[random.nextInt(Moment.values().length)];
    this.moment =
        Moment.valueOf(scheduler.text(ACTOR, "moment", drawn.name(), /* fallback= */ "STABLE"));
    this.hasWebhook = flag("webhook", removal.isPlanned() ? 0 : 0.5);
    this.intended = mistake.initialSpec().cluster();
  }

  static void run(SimulationEnvironment env, HistoryLoad load, OracleSet oracles) {
    new MistakeWorkload(env, oracles).run(load);
  }

  private void run(HistoryLoad load) {
    prepareEnvironment();
    chooseCluster();
    if (moment != Moment.CREATION) {
      apply();
      engine.runUntil(() -> env.user().isInPhase(ClusterPhase.COMPLETED), TIMEOUT);
      load.begin();
      reachMoment();
    }
    tookEffect = false;
    edit = mistake.edit();
    boolean stored = apply().isEmpty();
    if (moment == Moment.HIBERNATION && stored && flag("resumes with it", 0.7)) {
      pause("hibernated for", LONGEST_PAUSE);
      resume();
    }
    if (removal.isPlanned() && stored && hasOnlyPersistentData()) {
      removal.runOnceEditIsHeldUp();
    }
    pause("lasts", stored ? LONGEST_MISTAKE : LONGEST_PAUSE);
    takeBack();
  }

  private void prepareEnvironment() {
    env.kubernetes().setPodBehavior(InvalidEdit.POD_BEHAVIOR);
    env.aerospike().setHosts(_ -> HOST);
    env.kubernetes().store().listen(change -> tookEffect |= isEffect(change));
    env.operator().setPollInterval(POLL_INTERVAL);
    env.operator().start();
    mistake.initialSpec().templates().forEach(fixtures::put);
  }

  private static boolean isEffect(StoreChange change) {
    return change.isOfDatabasePod()
        ? change.after().pod().running() && !change.before().pod().running()
        : change.isOf(Kinds.PVC) && !change.after().spec().equals(change.before().spec());
  }

  private void chooseCluster() {
    boolean inMemory = namespaces().getFirst().map("storage-engine").has("type", "memory");
    boolean onPvcs =
        !inMemory || flag("pvcs", 0.5) || moment == Moment.HIBERNATION || removal.isPlanned();
    if (inMemory && onPvcs) {
      moveToPvcs();
    }
    JsonObject spec = intended.map("spec");
    boolean mayShrink =
        namespaces().getFirst().has("replication-factor", "2")
            && Stream.of("rackConfig", "operations").noneMatch(spec::has);
    if (mayShrink && onPvcs && flag("single node", 0.2)) {
      setSizeAndFactor(1);
    } else if (mayShrink && flag("two nodes", 0.4)) {
      set("spec.size", JsonValue.of(2));
    }
    if (flag("dynamic config", 0.3)) {
      set("spec.enableDynamicConfigUpdate", JsonValue.of(true));
    }
    if (flag("no preflight", 0.3)) {
      set("spec.lifecycle.preflight", JsonValue.of(false));
    }
    set("spec.podSpec.terminationGracePeriodSeconds", JsonValue.of(5));
  }

  private void moveToPvcs() {
    List<String> names = namespaces().stream().map(one -> one.text("name").orElseThrow()).toList();
    JsonObject stored = new SpecBuilder().pvcs(true).namespaces(names).build();
    set("spec.storage", stored.map("storage"));
    List<JsonObject> onFiles = stored.objects("aerospikeConfig", "namespaces").toList();
    for (int i = 0; i < names.size(); i++) {
      set(NAMESPACES + "[" + i + "].storage-engine", onFiles.get(i).map("storage-engine"));
    }
  }

  private List<JsonObject> namespaces() {
    return intended.objects("spec", "aerospikeConfig", "namespaces").toList();
  }

  private boolean hasOnlyPersistentData() {
    return namespaces().stream().allMatch(one -> one.map("storage-engine").has("type", "device"))
        && env.user().pods().stream().noneMatch(pod -> pod.pvcNames().isEmpty());
  }

  private void reachMoment() {
    engine.run(REACTION_TIME);
    if (moment == Moment.ROLLOUT) {
      set("spec.aerospikeConfig.service.log-millis", JsonValue.of(true));
      apply();
      pause("after", LONGEST_PAUSE);
    } else if (moment == Moment.HIBERNATION) {
      set(HIBERNATED, JsonValue.of(true));
      apply();
      if (flag("while stopping", 0.2)) {
        pause("after", REACTION_TIME);
      } else {
        engine.runUntil(() -> env.user().isInPhase(ClusterPhase.HIBERNATED), TIMEOUT);
      }
    }
  }

  private Optional<String> resume() {
    set(HIBERNATED, JsonValue.of(false));
    return apply();
  }

  /**
   * Reverts or corrects the mistake. If an irreversible mistake has taken effect, the webhook or
   * the operator may refuse that. The user then keeps the mistake, or uses a new data file if the
   * mistake was the name of an Aerospike namespace.
   */
  private void takeBack() {
    List<FieldVariation> corrections = MISTAKES.corrections(mistake, moment == Moment.CREATION);
    edit = UnaryOperator.identity();
    // A correction must not change the pods of a single-node cluster.
    boolean mayCorrect =
        !corrections.isEmpty()
            && !(intended.map("spec").has("size", "1")
                && IrreversibleEdit.OTHER_PODS.matches(mistake));
    if (mayCorrect && flag("corrected", 0.5)) {
      edit = corrections.getFirst()::applyTo;
    }
    Optional<String> denial = apply();
    if (moment == Moment.HIBERNATION) {
      pause("resumes after", REACTION_TIME);
      denial = resume();
    }
    // A scheduled pod can start at any moment, so its PVCs can no longer be replaced.
    boolean usesPvcs =
        moment == Moment.CREATION
            && mistake.change().contains("persistentVolume")
            && env.user().pods().stream().anyMatch(pod -> !pod.pod().node().isEmpty());
    boolean mayStay =
        (tookEffect || usesPvcs) && IrreversibleEdit.mayStay(mistake, moment == Moment.CREATION);
    if (mayStay
        && (denial.isPresent() || engine.runUntil(this::isRefusedByOperator, LONGEST_PAUSE))) {
      engine.addTrace("user", "keeps", mistake.change());
      edit =
          IrreversibleEdit.NAMESPACE_OF_FILE.matches(mistake) ? newFile()::applyTo : mistake.edit();
      denial = apply();
    }
    denial.ifPresent(oracle::reportDenial);
    if (IrreversibleEdit.OTHER_PODS.matches(mistake)) {
      if (intended.map("spec").has("size", "1")
          && engine.runUntil(this::isRefusedByOperator, LONGEST_PAUSE)) {
        revertWithTwoReplicas();
      }
      new StatusFollower(env).deleteStalePvcs();
    }
  }

  /** Moves the namespace whose name was mistyped to a file that was never used. */
  private FieldEdit newFile() {
    int index = mistake.change().contains(NAMESPACES + "[1].name") ? 1 : 0;
    return new FieldEdit(NAMESPACES + "[" + index + "].storage-engine.file", NEW_FILE);
  }

  /**
   * Returns to a single pod after a mistake has added pods. With replication factor 1, an added pod
   * has the only copy of some records. The user therefore first changes to two pods with two
   * copies.
   */
  private void revertWithTwoReplicas() {
    setSizeAndFactor(2);
    apply();
    engine.run(REACTION_TIME);
    engine.runUntil(() -> env.user().isInPhase(ClusterPhase.COMPLETED), TIMEOUT);
    setSizeAndFactor(1);
    apply();
  }

  private void setSizeAndFactor(int count) {
    set("spec.size", JsonValue.of(count));
    for (int i = 0; i < namespaces().size(); i++) {
      set(NAMESPACES + "[" + i + "].replication-factor", JsonValue.of(count));
    }
  }

  private boolean isRefusedByOperator() {
    StoredObject cluster = env.user().cluster().orElseThrow();
    ClusterStatus status = cluster.clusterStatus();
    boolean asksForConsent =
        status.problems().stream()
            .filter(one -> one.reason() != Reason.EVICTION_WOULD_LOSE_DATA)
            // The user gives this consent, so the change goes on.
            .filter(one -> one.reason() != Reason.DELETED_RECORDS_WOULD_RETURN)
            .anyMatch(one -> ProblemText.withoutAction(one).contains(DataLossOverride.ANNOTATION));
    boolean isInvalid =
        status.breaker().state() instanceof BreakerOpenState open
            && open.reason() == FailureReason.INVALID_SPEC;
    return status.observedGeneration() == cluster.generation() && (asksForConsent || isInvalid);
  }

  /** Applies the manifests. Returns the webhook's errors if it denies one. */
  private Optional<String> apply() {
    if (!mistake.isOfTemplate()) {
      return put(edit.apply(intended));
    }
    Optional<String> denial = put(edit.apply(mistake.initialSpec().template().orElseThrow()));
    if (!env.user().isGone()) {
      fixtures.annotate(TemplateResolver.RESYNC, "true");
    }
    Optional<String> ofCluster = put(intended);
    return denial.or(() -> ofCluster);
  }

  private Optional<String> put(JsonObject object) {
    if (hasWebhook && fixtures.review(object) instanceof AdmissionResult.Denied denied) {
      engine.addTrace("webhook", "denies", denied.findings().toString());
      return Optional.of(denied.findings().toString());
    }
    engine.addTrace("user", "applies", JsonPrinter.print(object.map("spec")));
    fixtures.put(object);
    env.user().cluster().ifPresent(cluster -> env.user().spec().override(cluster.spec()));
    return Optional.empty();
  }

  private void set(String path, JsonValue value) {
    intended = new FieldEdit(path, value).applyTo(intended);
  }

  /**
   * Waits for a random time. Short waits are drawn more often, so that the next edit often arrives
   * while the operator is still working.
   */
  private void pause(String name, Duration longest) {
    double share = Math.pow(random.nextDouble(), 2);
    Duration drawn = Duration.ofMillis((long) (share * longest.toMillis()));
    engine.run(scheduler.time(ACTOR, name, drawn, /* fallback= */ longest));
  }

  private boolean flag(String name, double probability) {
    return scheduler.flag(ACTOR, name, random.happens(probability));
  }
}
