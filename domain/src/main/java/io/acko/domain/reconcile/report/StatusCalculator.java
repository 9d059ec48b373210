package io.acko.domain.reconcile.report;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import io.acko.domain.state.topology.HibernatedSpec;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.LastBackup;
import io.acko.domain.status.Member;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the status of a cluster and decides when it must be written. */
public final class StatusCalculator {
  private static final int ERROR_BYTES = 256;

  private static final int MAX_SPEC_COPY_LENGTH = 200_000;

  /** The longest delay of a minor status change. Several such changes then share one write. */
  static final Duration DEBOUNCE_DELAY = Duration.ofSeconds(15);

  /**
   * The delay if only usage figures have changed, so that client load causes at most two status
   * writes a minute.
   */
  private static final Duration FIGURES_DELAY = Duration.ofSeconds(40);

  /**
   * The shorter delay at the start of a pod's migration, so that even a short migration shows
   * progress.
   */
  private static final Duration PROGRESS_DELAY = Duration.ofSeconds(5);

  /** How long {@link #PROGRESS_DELAY} applies. It adds at most four writes to a migration. */
  private static final Duration EARLY_MIGRATION = Duration.ofSeconds(30);

  private final String operatorVersion;

  public StatusCalculator(String operatorVersion) {
    this.operatorVersion = operatorVersion;
  }

  /**
   * Computes the status after a reconcile.
   *
   * <p>The input has two views of the same cluster. {@code observed()} has the current spec, which
   * the operator may not have accepted, for example because it is invalid. In that case, {@code
   * inEffect()} has the last accepted spec instead, if the status records one. Otherwise the two
   * views are equal.
   */
  public ClusterStatus calculate(StatusInput input) {
    ClusterResource resource = input.observed().resource();
    ClusterStatus before = resource.status();
    ClusterHealth health =
        ClusterHealth.of(input.facts().inEffect(), resource.spec(), input.cache());
    SortedMap<String, Member> members = MemberTracker.of(input);
    List<Problem> pods = PodProblems.of(input, health.podProblems(), members);
    Advisor advisor = new Advisor(input, health, pods);

    // A new cluster may restore a backup (spec.bootstrap). The status shows "phase", which is not
    // Completed until that restore has ended. "ofSpec" ignores the restore, so the spec counts as
    // applied meanwhile. The validation of updates needs an applied spec to protect the restored
    // data.
    PhaseCalculator ofSpec =
        PhaseCalculator.of(input, health, PodProblems.reported(input, pods), advisor);
    boolean completed = ofSpec.phase() == ClusterPhase.COMPLETED;
    PhaseCalculator phase = ofSpec.withBootstrap(input);
    boolean ready = phase.isReady(input, health, advisor);
    // A spec is first accepted, and then rolled out. These three specs can therefore differ:
    // - current: the spec that the resource has now
    // - valid: the last accepted spec, whose rollout may be unfinished
    // - applied: the last spec whose rollout has finished
    Optional<JsonObject> current =
        Optional.of(resource.spec().document()).filter(StatusCalculator::fits);
    Optional<JsonObject> applied = completed ? current : before.appliedSpec();
    boolean startsHibernation =
        input.operatorState().hibernation().isPresent() && !resource.hasStoppedForHibernation();
    if (startsHibernation) {
      applied = Optional.of(HibernatedSpec.running(resource.spec())).filter(StatusCalculator::fits);
    }
    Optional<JsonObject> valid =
        input.specAccepted() || completed ? current : before.acceptedSpec();
    Optional<MigrationStatus> migration = migration(input, health, before);
    ReplicaPlacement placement = ReplicaPlacement.of(input.inEffect());
    DeleteOutlook deletes = new DeleteOutlook(input.facts().inEffect());
    ClusterStatus next =
        ClusterStatus.builder()
            .faultTolerance(placement.faultTolerance().filter(_ -> !input.removedPod()))
            .copies(CopyCounter.of(input, applied))
            .phase(Optional.of(phase.phase()))
            .phaseReason(TextTruncation.truncate(phase.reason(), ClusterStatus.PHASE_REASON_BYTES))
            .size(health.ready())
            .health(health.ready() + "/" + health.desired())
            .milestones(MilestoneTracker.of(input, health, ready, completed))
            .pods(PodStatusCalculator.of(input))
            .observedGeneration(resource.generation())
            .selector(resource.names().selectorText())
            .aerospikeConfig(runningConfig(input.observed(), completed || startsHibernation))
            .appliedSpec(applied)
            // An empty acceptedSpec means "the same as appliedSpec".
            .acceptedSpec(valid.equals(applied) ? Optional.empty() : valid)
            .operatorVersion(operatorVersion)
            .lastReconcileTime(before.lastReconcileTime())
            .aerospikeClusterSize(health.size())
            .migration(migration)
            .progress(ProgressCalculator.of(input, health, ofSpec.phase(), migration))
            .failedReconcileCount(input.breaker().state().failures())
            .lastReconcileError(TextTruncation.truncate(input.breaker().message(), ERROR_BYTES))
            .breaker(input.breaker())
            .members(members)
            .pendingRestartPods(health.outdated())
            .operatorState(input.operatorState())
            .templateSnapshot(resource.template().snapshotToStore(before.templateSnapshot()))
            .seedsEndpoint(SeedEndpointResolver.endpoint(input.inEffect()))
            .admittedClients(NetworkAccessReport.admittedClients(input.inEffect()))
            .restarts(RestartHistory.after(input))
            .namespaces(deletes.addTo(health.namespaces()))
            .lastBackup(lastBackup(input.observed()))
            .build();
    next =
        next.toBuilder()
            .problems(ProblemFinder.find(input, health, pods, placement, advisor, next))
            .build();
    next =
        next.toBuilder()
            .conditions(ConditionCalculator.of(input, health, phase, ready, next))
            .build();
    if (next.equals(before)) {
      return before;
    }
    // The status is written anyway, so the current record counts cost nothing.
    return next.toBuilder()
        .namespaces(
            deletes.addTo(
                NamespaceStatusCalculator.of(
                    input.inEffect(), before.namespaces(), /* exact= */ true)))
        .lastReconcileTime(Optional.of(input.now().truncatedTo(ChronoUnit.SECONDS)))
        .build();
  }

  /**
   * Returns the configuration that the Aerospike nodes run. A dynamic change is recorded as soon as
   * all nodes have it, because the next change is computed from the recorded configuration.
   *
   * <p>The user may have edited the spec again just after a change reached the nodes. The nodes are
   * therefore compared with the last accepted spec as well as with the current spec.
   */
  private static Optional<JsonObject> runningConfig(ObservedCluster observed, boolean completed) {
    ClusterSpec spec = observed.spec();
    ClusterStatus before = observed.status();
    if (completed) {
      return spec.aerospikeConfig().filter(StatusCalculator::fits);
    }
    // The candidates are the current spec, and then the last accepted spec if it differs.
    return Stream.concat(
            Stream.of(spec),
            before
                .acceptedSpec()
                .filter(one -> !one.equals(spec.document()))
                .map(spec::version)
                .stream())
        // Skip a candidate whose configuration the status records already.
        .filter(one -> !one.aerospikeConfig().equals(before.aerospikeConfig()))
        // Take the first candidate whose configuration has reached all ready nodes.
        .filter(
            one ->
                before.appliedSpec().isPresent() && ConfigUpdate.hasReachedAllNodes(one, observed))
        .findFirst()
        .map(one -> one.aerospikeConfig().filter(StatusCalculator::fits))
        // Without such a candidate, keep the recorded configuration.
        .orElse(before.aerospikeConfig());
  }

  /** Returns the changed status of a cluster whose deletion is waiting; otherwise empty. */
  public static Optional<ClusterStatus> deletingStatus(
      ClusterStatus before, List<WaitReason> waits, Instant now) {
    return waits.stream()
        .findFirst()
        .map(
            first ->
                before.toBuilder()
                    .phase(Optional.of(ClusterPhase.DELETING))
                    .phaseReason(first.message())
                    .progress(Optional.empty())
                    .faultTolerance(Optional.empty())
                    .copies(new TreeMap<>())
                    .problems(Stream.of(first.problem()).filter(Problem::needsPerson).toList())
                    .build())
        .filter(next -> !next.equals(before))
        .map(next -> next.withLastReconcileTime(Optional.of(now.truncatedTo(ChronoUnit.SECONDS))));
  }

  /**
   * Returns how long the write of a changed status may be delayed: zero for a significant change,
   * and up to 40 seconds if only details differ.
   */
  public static Duration debounce(ClusterStatus before, ClusterStatus next, StatusInput input) {
    if (!significantFields(before)
        .equals(significantFields(withoutInterimMigrationEnd(before, next)))) {
      return Duration.ZERO;
    }
    Duration delay = isEarlyInMigration(next, input.now()) ? PROGRESS_DELAY : DEBOUNCE_DELAY;
    if (differsInFigures(before, next)) {
      delay = FIGURES_DELAY;
    }
    Duration age =
        before.lastReconcileTime().map(time -> Duration.between(time, input.now())).orElse(delay);
    return age.isNegative() || age.compareTo(delay) >= 0 ? Duration.ZERO : delay.minus(age);
  }

  /**
   * While a new cluster is forming, each server that joins starts another migration, so the end of
   * a migration needs no immediate status write. In that case, returns {@code next} as if the
   * migration were still running, for the comparison in {@link #debounce}. The start of a migration
   * is never hidden.
   */
  private static ClusterStatus withoutInterimMigrationEnd(
      ClusterStatus before, ClusterStatus next) {
    Optional<Condition> migrating =
        before
            .condition(ConditionType.MIGRATION_COMPLETE)
            .filter(stored -> stored.status() == Condition.Status.FALSE);
    if (next.appliedSpec().isPresent()
        || migrating.isEmpty()
        || next.trueCondition(ConditionType.MIGRATION_COMPLETE).isEmpty()) {
      return next;
    }
    SortedMap<ConditionType, Condition> conditions = new TreeMap<>(next.conditions());
    conditions.put(ConditionType.MIGRATION_COMPLETE, migrating.get());
    boolean onlyTheWaitEnded =
        before.phase().equals(Optional.of(ClusterPhase.WAITING_FOR_MIGRATION))
            && next.phase().equals(Optional.of(ClusterPhase.IN_PROGRESS));
    return next.toBuilder()
        .conditions(conditions)
        .phase(onlyTheWaitEnded ? before.phase() : next.phase())
        .build();
  }

  /**
   * Returns whether the namespaces or the problems, which contain the usage figures, have changed
   * in an otherwise idle cluster.
   */
  private static boolean differsInFigures(ClusterStatus before, ClusterStatus next) {
    boolean atRest =
        next.pods().equals(before.pods())
            && next.migration().equals(before.migration())
            && next.trueCondition(ConditionType.RECONCILING).isEmpty();
    return atRest
        && outlooks(next).equals(outlooks(before))
        && !(next.namespaces().equals(before.namespaces())
            && next.problems().equals(before.problems()));
  }

  private static List<Optional<String>> outlooks(ClusterStatus status) {
    return status.namespaces().values().stream().map(NamespaceStatus::deletesAfterCrash).toList();
  }

  private static boolean isEarlyInMigration(ClusterStatus status, Instant now) {
    return status
        .progress()
        .filter(progress -> progress.totalPods() > 0)
        .flatMap(ChangeProgress::migrationStart)
        .filter(start -> now.isBefore(start.time().plus(EARLY_MIGRATION)))
        .isPresent();
  }

  /** Returns the fields that users, tools, events or the operator itself depend on. */
  private static List<Object> significantFields(ClusterStatus status) {
    return List.of(
        status.phase(),
        status.conditionList().stream().map(one -> List.of(one.type(), one.status())).toList(),
        RolloutEvents.deferralReason(status),
        // Only the status remembers a refusal after the refused pod has been replaced.
        status.problems().stream()
            .filter(problem -> problem.needsPerson() || problem.reason() == Reason.POD_REFUSED)
            .map(problem -> List.of(problem.reason(), problem.severity(), problem.subject()))
            .toList(),
        status.members().values().stream().filter(Member::isMissing).toList(),
        status.milestones(),
        status.breaker(),
        status.observedGeneration(),
        status.lastReconcileError(),
        status.operatorState(),
        status.templateSnapshot(),
        status.lastBackup(),
        status.faultTolerance(),
        status.appliedSpec(),
        status.acceptedSpec());
  }

  /**
   * Returns the next time at which a wait will have lasted so long that it needs the user's
   * attention.
   */
  public static Optional<Instant> nextChange(StatusInput input, ClusterStatus status) {
    Stream<Instant> pods =
        status.problems().stream()
            .filter(
                problem -> problem.condition() == ConditionType.DEGRADED && !problem.needsPerson())
            .flatMap(
                problem ->
                    input
                        .observed()
                        .pod(problem.subject())
                        .flatMap(ObservedPod::creationTime)
                        .stream())
            .map(created -> created.plus(PendingPods.NORMAL_WAIT));
    return Stream.of(
            pods,
            PlannedChange.overdueAt(status).stream(),
            FormationProblem.deadlines(input),
            new DeleteOutlook(input.facts().inEffect()).nextChange().stream())
        .flatMap(times -> times)
        .filter(input.now()::isBefore)
        .min(Instant::compareTo);
  }

  /**
   * Returns the migration status. Its time is updated only when the number of remaining partitions
   * changes.
   */
  private static Optional<MigrationStatus> migration(
      StatusInput input, ClusterHealth health, ClusterStatus before) {
    return health
        .migrations()
        .map(
            left ->
                before
                    .migration()
                    .filter(known -> known.remainingPartitions() == left)
                    .orElse(
                        new MigrationStatus(
                            left > 0, left, input.now().truncatedTo(ChronoUnit.SECONDS))));
  }

  /**
   * Returns the newest completed backup. A backup stays in the status after its resource is
   * deleted, because deleting the resource does not delete the backup's data.
   */
  private static Optional<LastBackup> lastBackup(ObservedCluster observed) {
    ClusterResource cluster = observed.resource();
    return Stream.concat(
            cluster.status().lastBackup().stream(),
            observed.kubernetes().backups().stream()
                .flatMap(one -> completedBackup(one, cluster.uid()).stream()))
        .max(Comparator.comparing(LastBackup::startTime).thenComparing(LastBackup::name));
  }

  /**
   * Returns the backup if it has completed and was taken from the cluster with this UID. A backup
   * of a former cluster with the same name does not count.
   */
  private static Optional<LastBackup> completedBackup(BackupResource resource, Uid cluster) {
    if (!(resource instanceof BackupResource.Backup(var metadata, _, var status))
        || status.phase() != BackupPhase.COMPLETED
        || !status.clusterUid().equals(Optional.of(cluster))) {
      return Optional.empty();
    }
    Instant start = status.startTime().orElse(metadata.created());
    return status
        .backup()
        .map(
            stored ->
                new LastBackup(
                    metadata.name(),
                    start,
                    status.completionTime().orElse(start),
                    stored.location()));
  }

  /**
   * Returns whether a copy of the spec is small enough for the status. The whole resource is
   * limited to about 1.5 MB.
   */
  private static boolean fits(JsonObject copy) {
    return JsonPrinter.print(copy).length() <= MAX_SPEC_COPY_LENGTH;
  }
}
