package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.operator.OperatorClock;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.status.ClusterStatus;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that an invalid spec opens the circuit breaker on the first attempt. Also checks that an
 * open breaker allows only these writes:
 *
 * <ul>
 *   <li>writes that protect the pods;
 *   <li>repairs that restore what an earlier spec required;
 *   <li>the cleanup of preflight pods;
 *   <li>the deletion protection finalizer.
 * </ul>
 */
public final class PermanentFailureOracle implements Oracle {
  private static final Set<String> PROTECTIVE_ANNOTATIONS =
      Set.of(
          ObjectNames.FENCED_VERSION,
          ObjectNames.ADVERTISED_ADDRESSES,
          ObjectNames.VOLUME_STATE,
          ObjectNames.VOLUME_INIT_COMMAND,
          ObjectNames.REFILL_COMMAND,
          ObjectNames.MIGRATION_HOLD,
          ObjectNames.CONFIG_MAP_REFRESH);

  private final OperatorClock clock;
  private final OracleViolations violations;
  private final ReconcileObservations views;
  private final Map<String, Integer> attempts = new TreeMap<>();

  /**
   * How often the operator's clock had been changed when the reconcile began. After a further
   * change, the requests of this reconcile are not checked against the open breaker. If the clock
   * is set back, a trial that was due would otherwise appear to be too early.
   */
  private int settingsAtBeginning;

  public PermanentFailureOracle(
      OperatorClock clock, ReconcileObservations views, OracleViolations violations) {
    this.clock = clock;
    this.views = views;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    settingsAtBeginning = clock.changeCount();
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    boolean shut =
        views
            .of(key)
            .filter(resource -> views.isBlocked(resource, clock.now()) && !requestsResync(resource))
            .isPresent();
    if (shut
        && clock.changeCount() == settingsAtBeginning
        && appliesSpec(call, views.view(key).orElseThrow())
        && !protects(call)) {
      violations.reportNonBlocking(this, "request while the breaker is open: " + call);
    }
    if (call instanceof IoRequest.UpdateStatus publish
        && response instanceof IoResponse.Executed(StepOutcome.Done _)
        && isInvalid(publish.resource())) {
      published(publish);
    }
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    end.report()
        .decision()
        .filter(decision -> decision.mode() instanceof ReconcileMode.Invalid)
        .ifPresent(
            decision -> {
              // Check the resource as it was read, and also the copy in the decision. That copy
              // alone would not show that the operator ignored the stored breaker.
              Stream.concat(views.of(key).stream(), Stream.of(decision.observed().resource()))
                  .filter(one -> views.isBlocked(one, decision.at()) && !requestsResync(one))
                  .findFirst()
                  .ifPresent(
                      one ->
                          violations.reportNonBlocking(
                              this,
                              "retried while the breaker is open, generation " + one.generation()));
            });
  }

  /** Checks a status that was written for an invalid spec: its breaker must be open. */
  private void published(IoRequest.UpdateStatus publish) {
    if (publish.status().breaker().state() instanceof BreakerOpenState) {
      return;
    }
    String input = publish.resource().uid().text() + '/' + publish.resource().generation();
    violations.reportNonBlocking(
        this,
        "attempt "
            + attempts.merge(input, 1, Integer::sum)
            + " with an invalid spec left the breaker "
            + publish.status().breaker().state());
  }

  /**
   * Returns whether a template resync is pending, which may change the breaker's input. A cluster
   * that has never formed picks up template changes without the resync annotation.
   */
  private static boolean requestsResync(ClusterResource resource) {
    Optional<TemplateSnapshot> stored = resource.status().templateSnapshot();
    boolean hasOtherValues =
        !resource
            .template()
            .snapshotToStore(stored)
            .map(TemplateSnapshot::spec)
            .equals(stored.map(TemplateSnapshot::spec));
    return resource.annotations().containsKey(TemplateResolver.RESYNC)
        || (hasOtherValues && !resource.hasEverFormed());
  }

  /**
   * Returns whether the spec has the Enterprise-only {@code xdr} section, with which workloads make
   * a spec invalid. False for a cluster that is paused or being deleted.
   */
  private static boolean isInvalid(ClusterResource resource) {
    return resource.spec().document().at("aerospikeConfig", "xdr").isPresent()
        && !resource.spec().paused()
        && !resource.deleting();
  }

  /**
   * Returns whether the step protects the running pods or deletes a preflight pod. A ConfigMap or
   * Service counts only if the step creates it.
   */
  static boolean protectsPods(WriteStep step) {
    ObjectKind kind = step.target().kind();
    return kind == ObjectKind.POD_DISRUPTION_BUDGET
        || step instanceof WriteStep.SetReadinessGate
        || (step instanceof WriteStep.Delete && ObjectNames.isPreflightPod(step.target()))
        || (step instanceof WriteStep.Annotate annotate
            && PROTECTIVE_ANNOTATIONS.contains(annotate.annotation()))
        || (step instanceof WriteStep.Apply apply
            && apply.expected().isEmpty()
            && (kind == ObjectKind.CONFIG_MAP || kind == ObjectKind.SERVICE));
  }

  /** Returns whether the step only brings back what the cluster had under an earlier spec. */
  static boolean repairs(ClusterResource owner, WriteStep step) {
    ClusterStatus status = owner.status();
    int members =
        status
            .operatorState()
            .disruption()
            .lastStable()
            .map(stable -> stable.replicasOf(step.target().name()))
            .orElse(ClusterSpec.MAX_SIZE);
    boolean replacesLostPods =
        status
            .lastValidSpec()
            .map(ClusterSpec::read)
            .flatMap(spec -> spec.lifecycle().replaceLostPodsAfter())
            .isPresent();
    boolean reverts = status.milestones().acceptedSpecFails();
    return switch (step) {
      case WriteStep.Scale scale -> scale.from() < scale.replicas() && scale.replicas() <= members;
      case WriteStep.RestartPod restart ->
          replacesLostPods && restart.method() == WriteStep.RemovalMethod.FORCE;
      case WriteStep.Delete delete ->
          replacesLostPods && delete.target().kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM;
      case WriteStep.Apply apply ->
          switch (apply.target().kind()) {
            case STATEFUL_SET ->
                members > 0
                    && (reverts || apply.expected().isEmpty())
                    && (reverts ? status.appliedSpec() : status.lastValidSpec())
                        .filter(spec -> hasTemplateOf(apply, owner.withSpec(spec)))
                        .isPresent();
            case CONFIG_MAP -> reverts;
            case NETWORK_POLICY, CILIUM_NETWORK_POLICY -> apply.expected().isEmpty();
            default -> false;
          };
      case WriteStep.MergeMetadata _,
          WriteStep.PatchMetadata _,
          WriteStep.RecordSettings _,
          WriteStep.ResizePod _,
          WriteStep.Annotate _,
          WriteStep.SetReadinessGate _,
          WriteStep.SendInfoCommands _ ->
          false;
    };
  }

  private static boolean hasTemplateOf(WriteStep.Apply set, ClusterResource earlier) {
    Rack rack = earlier.rack(earlier.names().rackOf(set.target()).orElseThrow());
    JsonObject hashes =
        set.manifest().body().map("spec").map("template").map("metadata").map("annotations");
    return hashes.has(
            ObjectNames.CONFIG_HASH, ServerConfig.of(earlier.spec(), rack).hash(earlier.names()))
        && hashes.has(ObjectNames.POD_SPEC_HASH, PodSpecHash.digest(earlier.spec(), rack));
  }

  /** Returns whether the request adds a finalizer to a cluster that has deletion protection. */
  private static boolean protects(IoRequest call) {
    return call
            instanceof
            IoRequest.Write(
                var owner,
                WriteStep.PatchMetadata(var _, MetadataPatch.AddFinalizer _, var _))
        && owner.lifecycle().isProtected();
  }

  /** Returns whether the request is part of applying the spec, which an open breaker forbids. */
  private static boolean appliesSpec(IoRequest call, ObservedCluster view) {
    return switch (call) {
      case IoRequest.Write write -> !isAllowed(write.step(), write.owner(), view);
      case IoRequest.DryRunApply dryRun ->
          !dryRun.steps().stream().allMatch(step -> isAllowed(step, dryRun.owner(), view));
      case IoRequest.SendCommands send ->
          !send.step().commands().stream().allMatch(PermanentFailureOracle::protectsRecords);
      case IoRequest.CheckSuccessors _ -> true;
      case IoRequest.ReadNodes _,
          IoRequest.ReadAgents _,
          IoRequest.ReadConfig _,
          IoRequest.ReadSchedulingRoom _,
          IoRequest.VerifyVersions _,
          IoRequest.Observe _,
          IoRequest.RecordEvent _,
          IoRequest.UpdateStatus _ ->
          false;
    };
  }

  private static boolean isAllowed(WriteStep step, ClusterResource owner, ObservedCluster view) {
    return protectsPods(step)
        || repairs(owner, step)
        || replacesLostVolume(step, view)
        || changesOnlyMinimum(step, view);
  }

  /** Returns whether the step deletes a lost PVC or its pod, as an accepted spec allows. */
  private static boolean replacesLostVolume(WriteStep step, ObservedCluster view) {
    boolean isAllowed =
        view.status()
            .lastValidSpec()
            .filter(spec -> spec.map("storage").isTrue("deleteLocalStorageOnRestart"))
            .isPresent();
    return isAllowed
        && step instanceof WriteStep.Delete
        && view.pods().stream()
            .filter(pod -> step.target().name().endsWith(pod.name()))
            .flatMap(pod -> view.volumesOf(pod.name()).values().stream())
            .anyMatch(volume -> volume.startsWith(SimulatedKubernetes.LOST_VOLUME));
  }

  /**
   * Returns whether the command corrects the minimum cluster size, repeats a truncation, or
   * requests a hold (pause) of migrations. All protect the records, so an open breaker allows them.
   */
  private static boolean protectsRecords(AdminCommand command) {
    return command instanceof AdminCommand.CorrectMinClusterSize
        || command instanceof AdminCommand.UndoTruncation
        || command instanceof AdminCommand.Truncate
        || IntStream.rangeClosed(2, ClusterSpec.MAX_SIZE)
            .anyMatch(size -> MigrationRequest.holdUntil(size).command().equals(command));
  }

  /**
   * Returns whether the step writes a ConfigMap, and changes only the minimum cluster size in it.
   */
  static boolean changesOnlyMinimum(WriteStep step, ObservedCluster view) {
    return step instanceof WriteStep.Apply apply
        && apply.target().kind() == ObjectKind.CONFIG_MAP
        && view.object(apply.target())
            .filter(
                stored -> otherEntries(stored.body()).equals(otherEntries(apply.manifest().body())))
            .isPresent();
  }

  private static JsonObject otherEntries(JsonObject configMap) {
    return configMap
        .map("data")
        .without(StartupFiles.SURPLUS_NAMESPACES)
        .without(StartupFiles.RESTART_WITNESS)
        .without(StartupFiles.MIN_CLUSTER_SIZE)
        .without(StartupFiles.LOST_PODS)
        .without(StartupFiles.MEMBERS)
        .without(StartupFiles.REQUIRED_MEMBERS)
        .without(StartupFiles.MEMBERS_HAVE_DATA);
  }
}
