package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the problems of optional features: monitoring, network policy, access addresses and
 * backups.
 */
final class FeatureProblems {
  private static final LastResort FOR_A_CACHE =
      new LastResort(
          "if the Aerospike namespace is a cache, add it to spec.lifecycle.cacheNamespaces and take a new backup",
          LastResort.UNPROTECTS_CACHE);

  private FeatureProblems() {}

  static List<Problem> of(StatusInput input) {
    ObservedCluster observed = input.inEffect();
    List<Problem> all = new ArrayList<>(monitoring(input));
    observed
        .unservedNetworkPolicy()
        .ifPresent(
            kind ->
                all.add(
                    new Problem(
                        Reason.CRD_NOT_INSTALLED,
                        kind.kind(),
                        "The requested "
                            + kind.kind()
                            + " cannot be applied, because its CRD is not installed or the operator may not list it",
                        Advice.of(
                            "install the CRD and let the operator list it, or set spec.networkPolicyConfig.type to kubernetes"))));
    observed.pods().stream()
        .filter(pod -> pod.network().needsAdvertisedAddresses())
        .forEach(pod -> addresses(observed, pod, input.now()).ifPresent(all::add));
    backup(observed).ifPresent(all::add);
    unconfirmedBackup(observed).ifPresent(all::add);
    return all;
  }

  /**
   * Returns whether the next reconcile must read the ServiceMonitor and the PrometheusRule, which
   * are not watched. That is needed if the spec requests one of them, or if one from an earlier
   * spec may still have to be deleted.
   */
  static boolean hasMonitoringObjects(StatusInput input) {
    ClusterResource resource = input.observed().resource();
    return !resource.monitoringObjects(resource.spec()).isEmpty()
        || (input.before().milestones().hasMonitoringObjects()
            && Stream.of(resource.names().serviceMonitor(), resource.names().prometheusRule())
                .map(input.observed().unwatched()::of)
                .anyMatch(
                    lookup ->
                        lookup instanceof ObjectLookup.Failed
                            || (lookup instanceof ObjectLookup.Found(ObservedObject object)
                                && resource.manages(object))));
  }

  private static List<Problem> monitoring(StatusInput input) {
    Optional<Problem> unwritten =
        input
            .retries()
            .monitoringProblem()
            .map(write -> new Problem(Reason.MONITORING_FAILED, write.subject(), write.message()))
            // This reconcile did not retry the write, so the earlier failure stays reported.
            .or(
                () ->
                    input
                        .before()
                        .problem(Reason.MONITORING_FAILED)
                        .filter(_ -> !(input.mode() instanceof ReconcileMode.Active)));
    return unwritten.isPresent()
        ? List.of(unwritten.get())
        : input.observed().resource().monitoringObjects(input.observed().spec()).stream()
            .filter(ref -> input.observed().unwatched().objects().containsKey(ref))
            .flatMap(ref -> lookup(input.observed(), ref).stream())
            .toList();
  }

  private static Optional<Problem> lookup(ObservedCluster observed, ObjectRef ref) {
    return switch (observed.unwatched().of(ref)) {
      case ObjectLookup.Found(ObservedObject object) when !observed.resource().manages(object) ->
          Optional.of(
              new Problem(
                  Reason.MONITORING_FAILED,
                  ref.toString(),
                  ref + " exists but is not owned by this cluster, so it is not modified"));
      case ObjectLookup.Found _, ObjectLookup.Absent _ -> Optional.empty();
      case ObjectLookup.KindUnknown _ -> Optional.of(missingCrd(ref.kind()));
      case ObjectLookup.Failed(String why) ->
          Optional.of(
              new Problem(
                  Reason.MONITORING_FAILED, ref.toString(), ref + " cannot be read: " + why));
    };
  }

  private static Problem missingCrd(ObjectKind kind) {
    return new Problem(
        Reason.CRD_NOT_INSTALLED,
        kind.kind(),
        "The CRD for " + kind.kind() + " is not installed",
        Advice.of(
            "install the Prometheus Operator CRDs; the resource is then created within a minute"));
  }

  private static Optional<Problem> addresses(
      ObservedCluster observed, ObservedPod pod, Instant now) {
    String advertised = pod.network().advertisedAddresses().orElse("");
    return switch (new AccessAddressResolver(observed).of(pod)) {
      case Reading.Unknown<String>(String why) when pod.awaitsAddresses() ->
          Optional.of(
              new Problem(
                      Reason.ADDRESS_UNKNOWN, pod.name(), pod.name() + " waits to start: " + why)
                  .withSeverity(PendingPods.severityOfWait(pod, now)));
      case Reading.Known<String>(String current)
          when !advertised.isEmpty() && !pairs(current).equals(pairs(advertised)) ->
          Optional.of(
              new Problem(
                  Reason.ADDRESS_CHANGED,
                  pod.name(),
                  "%s advertises %s to clients, but its address is now %s"
                      .formatted(pod.name(), advertised, current)));
      case Reading.Known<String> _, Reading.Unknown<String> _ -> Optional.empty();
    };
  }

  private static List<String> pairs(String addresses) {
    return Stream.of(addresses.split(" ", -1)).sorted().toList();
  }

  /**
   * Returns a problem if the newest finished backup has failed. A backup that is being retried is
   * not finished.
   */
  private static Optional<Problem> backup(ObservedCluster observed) {
    return observed.kubernetes().backups().stream()
        .filter(BackupResource.Backup.class::isInstance)
        .map(BackupResource.Backup.class::cast)
        .filter(backup -> !backup.metadata().deleting() && !backup.isCopy())
        .filter(
            backup ->
                backup.status().phase() == BackupPhase.COMPLETED
                    || backup.status().phase() == BackupPhase.FAILED)
        .max(BackupResource.OLDEST_FIRST)
        .filter(backup -> backup.status().phase() != BackupPhase.COMPLETED)
        .map(FeatureProblems::backupFailure);
  }

  private static Problem backupFailure(BackupResource.Backup backup) {
    String name = backup.metadata().name();
    CircuitBreaker breaker = backup.attempts().breaker();
    Optional<FailureReason> reason = RemediationHints.lastReason(breaker);
    // The reason goes first, because a tool's error can be long and names its cause only at the
    // end.
    String cause = reason.map(one -> one.text() + ": ").orElse("");
    return new Problem(
        Reason.BACKUP_FAILED,
        name,
        "AerospikeBackup " + name + " has failed: " + cause + breaker.message(),
        Advice.of(
            reason
                    .map(one -> StoreAdvice.of(one, backup.spec().destination()))
                    .orElse("fix the cause in the message")
                + ", then back up again"));
  }

  /**
   * Returns a problem while a schedule has found that the newest backup may lack records. A
   * suspended schedule does not count, because it neither reads the store nor applies a
   * confirmation, so its finding could never end.
   */
  private static Optional<Problem> unconfirmedBackup(ObservedCluster observed) {
    return observed.kubernetes().backups().stream()
        .filter(BackupResource.Schedule.class::isInstance)
        .map(BackupResource.Schedule.class::cast)
        .filter(schedule -> !schedule.metadata().deleting() && !schedule.spec().suspend())
        .sorted(BackupResource.OLDEST_FIRST)
        .flatMap(
            schedule ->
                schedule
                    .status()
                    .unconfirmed()
                    // The problem of the failed backup already names the missing bins.
                    .filter(
                        one ->
                            one.state() != BackupState.BINS_MISSING || backup(observed).isEmpty())
                    .map(one -> unconfirmedBackup(schedule, one))
                    .stream())
        .findFirst();
  }

  private static Problem unconfirmedBackup(
      BackupResource.Schedule schedule, UnconfirmedBackup backup) {
    return new Problem(
        Reason.BACKUP_UNCONFIRMED,
        backup.id().text(),
        backup.describe(),
        adviceFor(schedule, backup));
  }

  private static Advice adviceFor(BackupResource.Schedule schedule, UnconfirmedBackup backup) {
    if (backup.state().isUnreadable()) {
      return Advice.of("take a new backup, and then confirm that backup");
    }
    if (backup.state() == BackupState.BINS_MISSING) {
      return Advice.of(
          StoreAdvice.of(FailureReason.BINS_MISSING, schedule.spec().backup().destination())
              + ", then back up again");
    }
    Advice advice =
        Advice.of(
                "if records are missing by accident, restore them before you take a new backup"
                    + LastResort.ALTHOUGH_DELETES_RETURN,
                ScheduleCommands.restore(schedule, backup.namespaces()))
            .or(
                new LastResort(
                    "if the data is right, for example after an intended deletion, confirm the backup",
                    ScheduleCommands.confirm(schedule, backup.id().text()),
                    "retention can then delete the earlier backups, which may be the only ones with the missing records"));
    return backup.state() == BackupState.RECORDS_DROPPED ? advice.or(FOR_A_CACHE) : advice;
  }
}
