package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.ReplicatedStorage;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Refill;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Determines where the records are. The minimum cluster size, the loss report and the safety checks
 * all rely on this class.
 *
 * <p>Community Edition does not report which records are missing, so the operator reasons from a
 * history in the status:
 *
 * <ol>
 *   <li><b>Remember.</b> The cluster is stable when all its pods are members and nothing migrates.
 *       The operator then records the pods, their containers, PVCs and data files, and the number
 *       of replicas in each namespace. These pods are the <i>holders</i>: together they have every
 *       copy of every record.
 *   <li><b>Follow.</b> Until the cluster is stable again, {@code RecoveryTracker} adds each pod
 *       that joins. If the running pods have copied all records of an absent pod, the cluster has
 *       <i>recovered</i>, and that pod is no longer a holder. A lowered replication factor counts
 *       at once ({@link LoweredFactors}). So does a namespace that a rolling restart adds or gives
 *       new storage ({@code NamespaceRecoveryTracker}).
 *   <li><b>Compare.</b> The present pods and PVCs show which holders {@link #hasStopped have
 *       stopped}, and which still have their data files ({@link #intact}).
 *   <li><b>Count.</b> The operator does not know which pods share a record. With R replicas, it
 *       therefore assumes that any R holders {@link #couldHoldAllCopies could hold all copies} of
 *       some record. There is one exception. While an emptied pod is being filled, some records
 *       have only one copy, and any of the pods that fill it may have that copy. Each of these pods
 *       is called a <i>source</i>, and could hold all copies by itself.
 *   <li><b>Look ahead.</b> Before a pod stops, the operator counts it together with the holders
 *       that have already left ({@link #othersHaveCopies}). It also checks whether the pod would
 *       return with its records ({@link #lossOnStop}).
 * </ol>
 *
 * <p>For example, the pods A, B and C are stable with two replicas. Any two of them have every
 * record, so the minimum cluster size is 2. The user renames the data file, and C restarts with an
 * empty file. A and B are now sources. While C is being filled, A crashes. The old file of A may
 * have the only copy of the records that A shared with C. The cluster therefore stops serving until
 * A returns. The operator does not replace A, because the new pod would start with an empty file
 * too. If the migrations had finished before the crash, B and C would have every record, and the
 * operator would replace A at once.
 *
 * <p>A caller does not choose a history. An instance from {@link #latest} describes the present
 * holders, and a method that must look further back does so itself.
 */
public final class RecordHolders {
  private final SafetyContext context;
  private final StableClusterSnapshot snapshot;

  // Each of these answers parses the server configuration, and one check asks for it many times.
  private final Map<String, Boolean> storedByNamespace = new TreeMap<>();
  private final Map<String, Reading<Boolean>> oldFilesByKey = new TreeMap<>();

  private RecordHolders(SafetyContext context, StableClusterSnapshot recorded) {
    this.context = context;
    this.snapshot = LoweredFactors.applyTo(recorded, context.observed());
  }

  /** Returns the present holders; empty if the status has no history. */
  public static Optional<RecordHolders> latest(SafetyContext context) {
    DisruptionState history = context.operatorState().disruption();
    return history.holders().or(history::lastStable).map(one -> new RecordHolders(context, one));
  }

  /** Returns the observation with which the holders are compared. */
  public SafetyContext context() {
    return context;
  }

  /** Returns what the history records about the holders. */
  public StableClusterSnapshot snapshot() {
    return snapshot;
  }

  /**
   * Returns the holders of one Aerospike namespace; empty if the history lacks that namespace.
   *
   * <p>The cluster recovers from a failure once it has restored the namespaces that the minimum
   * protects. A namespace with fewer replicas may then still have records on the missing pods, so
   * these pods remain its holders.
   */
  private static Optional<RecordHolders> of(SafetyContext context, String namespace) {
    return withoutRecovery(context)
        .filter(all -> !all.recovers(namespace))
        .or(() -> latest(context))
        .filter(holders -> holders.snapshot.storage().replicas().containsKey(namespace));
  }

  /** Like {@link #of}. If the later holders lack the namespace, the last stable ones count. */
  private RecordHolders holdersOf(String namespace) {
    return of(context, namespace).or(() -> lastStable(context)).orElse(this);
  }

  private static Optional<RecordHolders> lastStable(SafetyContext context) {
    return context.lastStable().map(stable -> new RecordHolders(context, stable));
  }

  /**
   * Like {@link #of}, for a check that may discard the storage of a pod. If a pod has left and
   * returned before the cluster recovered, it may have crashed together with a pod that is still
   * missing. Its unflushed writes are then only on that pod, so the recovery does not count.
   */
  private static Optional<RecordHolders> beforeDisruption(SafetyContext context, String namespace) {
    return of(context, namespace)
        .map(known -> withoutRecovery(context).filter(_ -> known.hasReturnedPod()).orElse(known));
  }

  private boolean hasReturnedPod() {
    Map<String, String> containers = snapshot.storage().containers();
    return context.lastStable().stream()
        .flatMap(stable -> stable.storage().containers().entrySet().stream())
        .filter(before -> containers.containsKey(before.getKey()))
        .anyMatch(before -> !before.getValue().equals(containers.get(before.getKey())));
  }

  /** Returns the last stable cluster and all later holders; empty if there are no later ones. */
  private static Optional<RecordHolders> withoutRecovery(SafetyContext context) {
    DisruptionState history = context.operatorState().disruption();
    return history
        .lastStable()
        .flatMap(stable -> history.holders().map(stable::withMembersOf))
        .map(all -> new RecordHolders(context, all));
  }

  private boolean recovers(String namespace) {
    boolean ranAlone = context.lastStable().stream().anyMatch(stable -> stable.pods().size() == 1);
    // No recovery restores records that had one replica, even if their factor has been raised.
    int restored =
        protectedNamespaces().stream()
            .map(this::replicas)
            .filter(count -> count > 1)
            .min(Integer::compare)
            .orElse(2);
    return ranAlone || replicas(namespace) >= restored;
  }

  /** Returns the names of the holders, in alphabetical order. */
  public List<String> pods() {
    return List.copyOf(snapshot.pods().keySet());
  }

  /** Returns the number of replicas in each namespace that survives a restart on its PVCs. */
  public SortedMap<String, Integer> storedReplicas() {
    SortedMap<String, Integer> stored = new TreeMap<>();
    if (!snapshot.storage().pvcs().isEmpty()) {
      stored.putAll(snapshot.storage().replicas());
      stored.keySet().removeIf(name -> !isStored(name));
    }
    return stored;
  }

  /**
   * Returns whether some pods keep the records of a namespace in a restart. The applied spec shows
   * a change only when all pods have been restarted. A namespace that a change puts on PVCs
   * therefore counts as soon as one pod has its file there. It still counts if the cluster recovers
   * without that pod, because the file remains.
   */
  private boolean isStored(String namespace) {
    return storedByNamespace.computeIfAbsent(namespace, this::computeIsStored);
  }

  private boolean computeIsStored(String namespace) {
    return keepsRecordsOnRestart(appliedSpec(), namespace)
        || (keepsRecordsOnRestart(context.spec(), namespace)
            && (!losesRecordsOnRestart(appliedSpec(), namespace)
                || hasAnyFileOnPvc(namespace)
                || lastStable(context).filter(one -> one.hasAnyFileOnPvc(namespace)).isPresent()));
  }

  private boolean hasAnyFileOnPvc(String namespace) {
    return pods().stream().anyMatch(pod -> hasFileOnPvc(pod, namespace));
  }

  private boolean hasFileOnPvc(String pod, String namespace) {
    return HolderFiles.recorded(snapshot, pod, namespace)
        .filter(file -> !file.isEmpty())
        .isPresent();
  }

  private boolean keepsRecordsOnRestart(ClusterSpec spec, String namespace) {
    return ServerConfig.namespaceNames(spec).contains(namespace)
        && !losesRecordsOnRestart(spec, namespace);
  }

  private boolean losesRecordsOnRestart(ClusterSpec spec, String namespace) {
    return NonPersistentNamespaces.causes(spec, context.observed().names()).containsKey(namespace);
  }

  /** Returns how many replicas each record of a namespace has; empty without a history. */
  public static Optional<Integer> replicas(SafetyContext context, String namespace) {
    return of(context, namespace).map(holders -> holders.replicas(namespace));
  }

  /** Returns how many replicas each record of a namespace has on these holders. */
  public int replicas(String namespace) {
    return snapshot.storage().replicas().getOrDefault(namespace, 1);
  }

  /**
   * Returns the lowest number of replicas among the namespaces that {@code min-cluster-size}
   * protects; empty if it protects none. A cache is not protected. Nor is a namespace with
   * replication factor 1, because every restart would stop the cluster. A node that runs alone has
   * one replica whatever the factor is, so the higher factor of the desired and the applied spec
   * then decides. A namespace whose factor is {@link #isBeingReplicated being raised from 1} is
   * already protected, although it still counts with one replica.
   */
  public Optional<Integer> protectedReplicas() {
    return protectedNamespaces().stream().map(this::replicas).min(Integer::compare);
  }

  /** Returns the namespaces of {@link #protectedReplicas}. */
  public List<String> protectedNamespaces() {
    boolean ranAlone = pods().size() == 1 || snapshot.sources().size() == 1;
    List<String> replicatedBySpec =
        Stream.of(context.spec(), appliedSpec())
            .filter(_ -> ranAlone)
            .flatMap(
                spec ->
                    ReplicatedStorage.factors(spec, context.observed().names()).keySet().stream())
            .toList();
    return storedReplicas().entrySet().stream()
        .filter(
            namespace ->
                namespace.getValue() > 1
                    || replicatedBySpec.contains(namespace.getKey())
                    || isBeingReplicated(namespace.getKey()))
        .map(Map.Entry::getKey)
        .filter(name -> !context.observed().resource().lifecycle().cacheNamespaces().contains(name))
        .toList();
  }

  /**
   * Returns whether all servers that have partitions are set to keep several replicas. While no
   * server has partitions, the ConfigMaps show the factor with which the servers start. The spec
   * does not decide, because a higher factor can wait a long time for room or for an absent pod.
   */
  private boolean isBeingReplicated(String namespace) {
    Stream<Integer> inConfigMaps =
        context
            .observed()
            .objects(ObjectKind.CONFIG_MAP)
            .map(configMap -> ReplicationFactors.inFile(configMap.body().map("data")))
            .flatMap(factors -> Stream.ofNullable(factors.byNamespace().get(namespace)));
    return LoweredFactors.configured(context.observed(), namespace)
        .min(Integer::compare)
        .or(() -> inConfigMaps.min(Integer::compare))
        .filter(factor -> factor > 1)
        .isPresent();
  }

  /** Like the method of the same name for known holders. Without a history, the answer is yes. */
  public static boolean couldHoldAllCopies(
      SafetyContext context, Collection<String> some, String namespace) {
    Optional<RecordHolders> holders = of(context, namespace);
    return holders.isEmpty() || holders.get().mayHaveAllCopies(some, namespace);
  }

  /** Returns whether these pods together could hold all current copies of some record. */
  public boolean couldHoldAllCopies(Collection<String> some, String namespace) {
    return holdersOf(namespace).mayHaveAllCopies(some, namespace);
  }

  private boolean mayHaveAllCopies(Collection<String> some, String namespace) {
    return !Collections.disjoint(some, snapshot.storage().sourcesOf(namespace))
        || mayHaveAllCopies(some, replicas(namespace));
  }

  private boolean mayHaveAllCopies(Collection<String> some, int replicas) {
    return some.stream().anyMatch(snapshot.sources()::contains)
        || some.stream().filter(pod -> !wasLeftBehind(pod)).count() >= replicas;
  }

  /**
   * Returns whether these pods could hold all current copies of a record with this many replicas.
   *
   * <p>With two replicas, for example, any two pods could. That includes pods that have only just
   * joined, because the other nodes drop each partition that has moved to them. One pod is enough
   * if it is a source, which has not passed on all its records yet. A pod does not count if the
   * cluster has recovered without it.
   */
  public boolean couldHoldAllCopies(Collection<String> some, int replicas) {
    return mayHaveAllCopies(some, replicas)
        || snapshot.storage().namespaceSources().entrySet().stream()
            .anyMatch(
                sources ->
                    !Collections.disjoint(some, sources.getValue()) && isStored(sources.getKey()));
  }

  /**
   * Returns whether a cluster of these pods has every record that still exists in the protected
   * namespaces.
   */
  public boolean haveRemainingRecords(Collection<String> members) {
    return protectedNamespaces().stream().allMatch(name -> haveRemainingRecords(members, name));
  }

  /** Returns whether a cluster of these pods has every record of a namespace that still exists. */
  public boolean haveRemainingRecords(Collection<String> members, String namespace) {
    return members.containsAll(intact(namespace)) || haveAllRecords(members, namespace);
  }

  /** Returns whether no client of a cluster of these pods can overwrite a stored record. */
  boolean canServeSafely(Collection<String> members) {
    return overwritableNamespaces().allMatch(name -> haveRemainingRecords(members, name));
  }

  /** Returns whether a cluster of these pods has a current copy of every record of a namespace. */
  boolean haveAllRecords(Collection<String> members, String namespace) {
    return !mayHaveAllCopies(without(members, namespace), namespace);
  }

  /** Returns whether the cluster must not serve without certain pods, because they are sources. */
  boolean dependsOnSources() {
    return !snapshot.sources().isEmpty()
        || overwritableNamespaces().anyMatch(name -> !snapshot.storage().sourcesOf(name).isEmpty());
  }

  private Stream<String> overwritableNamespaces() {
    return protectedNamespaces().stream()
        .filter(name -> mayOverwrite(context.topology().pods(), name));
  }

  /**
   * Returns whether one of these pods may serve the namespace without having all its records. That
   * is not so while only the first pod of a rolling restart has a new namespace: that pod has every
   * record, and the other pods accept no requests for the namespace.
   */
  public boolean mayOverwrite(List<String> some, String namespace) {
    List<String> sources = snapshot.storage().sourcesOf(namespace);
    return NamespacePresence.podsWithNamespace(context, some, namespace).stream()
        .anyMatch(pod -> !sources.equals(List.of(pod)));
  }

  /**
   * Returns the pods that the cluster has recovered without, if they still have their storage of a
   * namespace.
   */
  Stream<String> withOlderCopies(String namespace) {
    return lastStable(context).stream()
        .flatMap(stable -> stable.intact(namespace).stream())
        .filter(this::wasLeftBehind);
  }

  private boolean wasLeftBehind(String pod) {
    return !snapshot.pods().containsKey(pod)
        && context.lastStable().stream().anyMatch(stable -> stable.pods().containsKey(pod));
  }

  /**
   * Returns the pods whose copies of a namespace the cluster cannot rely on during a disruption.
   * These are the targets, and the holders that have left since the snapshot. A holder that has
   * returned still counts, because it may lack records until the cluster is stable.
   */
  public static List<String> departing(SafetyContext context, String namespace) {
    Optional<RecordHolders> holders = beforeDisruption(context, namespace);
    Set<String> pods = new TreeSet<>(context.operatorState().disruption().lostNodes().keySet());
    if (holders.isPresent()) {
      pods.removeIf(holders.get()::wasLeftBehind);
      holders.get().pods().stream().filter(holders.get()::hasStopped).forEach(pods::add);
    }
    pods.addAll(NamespacePresence.podsWithNamespace(context, context.targets(), namespace));
    return List.copyOf(pods);
  }

  /**
   * Returns whether every record of a namespace has a current copy outside the {@link #departing}
   * pods. The answer is unknown if the history lacks the namespace.
   */
  public static Reading<Boolean> othersHaveCopies(SafetyContext context, String namespace) {
    Optional<RecordHolders> holders = beforeDisruption(context, namespace);
    if (holders.isEmpty()) {
      return new Reading.Unknown<>("the history lacks namespace " + namespace);
    }
    List<String> away = departing(context, namespace);
    return new Reading.Known<>(!holders.get().mayHaveAllCopies(away, namespace));
  }

  /**
   * Returns the members of the last stable cluster whose servers have stopped since. A new stable
   * state counts only once it is in the status, because that write can fail.
   */
  static List<String> stoppedSinceStable(SafetyContext context) {
    return context.observed().storedState().disruption().lastStable().stream()
        .map(stable -> new RecordHolders(context, stable))
        .flatMap(holders -> holders.pods().stream().filter(holders::hasStopped))
        .toList();
  }

  /**
   * Returns what the user must accept if the {@link #departing} pods could hold all copies of a
   * record. With one replica, that risk follows from the spec, and one consent covers all pods of
   * the change. Any other risk follows from a failure. The consent then names the pods, so that it
   * does not cover the next failure. It does not name a pod that is back with its records.
   */
  public static Loss atRisk(SafetyContext context, String namespace) {
    boolean hasOneReplica =
        context.lastStable().stream()
                .anyMatch(stable -> stable.storage().replicas().getOrDefault(namespace, 0) == 1)
            || NamespaceFacts.values(
                    context, namespace, ObservedNamespace::configuredReplicationFactor)
                .anyMatch(factor -> factor == 1);
    boolean followsFromSpec =
        lossBySpec(context.observed().resource(), namespace).isPresent()
            || context.targets().stream()
                .allMatch(pod -> new SuccessorStorage(context, pod).lossOfPvc().isEmpty());
    boolean anotherCanFail = context.targetIsDown() && !context.members().isEmpty();
    if (hasOneReplica && followsFromSpec && !anotherCanFail && !context.targets().isEmpty()) {
      return Loss.RECORDS;
    }
    List<String> pods = new ArrayList<>(departing(context, namespace));
    of(context, namespace)
        .ifPresent(holders -> pods.removeIf(pod -> holders.isBackWithRecords(pod, namespace)));
    return Loss.onlyOn(pods);
  }

  private boolean isBackWithRecords(String pod, String namespace) {
    return !context.targets().contains(pod)
        && context.isServing(pod)
        && intact(namespace).contains(pod)
        && findsOldFiles(pod, namespace).is(true);
  }

  /**
   * Returns whether the history proves that every record of a namespace has a copy outside these
   * pods and the other {@link #departing} pods.
   */
  private static boolean haveCopiesElsewhere(
      SafetyContext context, List<String> pods, String namespace) {
    return othersHaveCopies(context.evicting(pods), namespace).is(true);
  }

  /**
   * Returns the test whether a pod that is down may hold the only copy of a record of a namespace.
   */
  public static BiPredicate<String, String> mayHoldOnlyCopy(SafetyContext context) {
    // If a holder is down, it is among the departing pods already.
    return (pod, namespace) ->
        !context.neverFormed()
            && !haveCopiesElsewhere(
                context,
                departing(context, namespace).isEmpty() ? List.of(pod) : List.of(),
                namespace);
  }

  /** Returns whether the status may advise deleting the PVCs of these pods without a warning. */
  public static boolean haveCopiesElsewhere(SafetyContext context, List<String> pods) {
    List<String> away = new ArrayList<>(pods);
    NodeOutage.of(context.observed()).forEach(outage -> away.add(outage.pod().name()));
    return ServerConfig.namespaceNames(context.spec()).stream()
        .allMatch(name -> haveCopiesElsewhere(context, away, name));
  }

  /**
   * Returns the holders that still have their stored records of a namespace, whether or not their
   * server runs. That includes a member that a scale-down has just removed, because its PVCs stay
   * until the other nodes have copied its records.
   */
  public List<String> intact(String namespace) {
    return pods().stream().filter(pod -> keepsRecords(pod, namespace)).toList();
  }

  private boolean keepsRecords(String pod, String namespace) {
    if (runsUnchanged(pod)) {
      // A restart of its container has emptied a pod that does not store the namespace yet.
      return !(hasStopped(pod) && findsOldFiles(pod, namespace).is(false));
    }
    return !wasDiscarded(pod) && !hasLostRecords(pod, namespace);
  }

  /**
   * Returns the holders that are {@link #intact(String) intact} for at least one namespace that the
   * cluster needs. A pod that has kept only its cache is not among them.
   */
  public List<String> intact() {
    List<String> needed = neededNamespaces();
    return pods().stream()
        .filter(
            pod ->
                needed.isEmpty()
                    ? runsUnchanged(pod) || !wasDiscarded(pod)
                    : needed.stream().anyMatch(name -> keepsRecords(pod, name)))
        .toList();
  }

  private List<String> neededNamespaces() {
    List<String> guarded = protectedNamespaces();
    return guarded.isEmpty() ? List.copyOf(storedReplicas().keySet()) : guarded;
  }

  /**
   * Returns the stopped holders that may have lost their records of a namespace. In doubt, a pod is
   * both listed here and {@link #intact}: the status reports the loss, but the cluster still waits
   * for the pod.
   *
   * @param refill the latest refill. It does not count if the other nodes had first restored the
   *     replication factor
   */
  public List<String> emptied(String namespace, Optional<Refill> refill) {
    return holdersOf(namespace).withoutRecords(namespace, refill);
  }

  private List<String> withoutRecords(String namespace, Optional<Refill> refill) {
    // Hibernation starts only if every namespace survives it or its loss is accepted.
    boolean hibernates = context.operatorState().hibernation().isPresent();
    Optional<Refill> early =
        refill.filter(
            one -> !one.plan().awaitsMigrations() || one.peers().size() < replicas(namespace));
    return pods().stream()
        .filter(this::hasStopped)
        .filter(
            pod ->
                !(hibernates || findsOldFiles(pod, namespace).is(true))
                    || hasLostPvc(pod, namespace)
                    || MissingDataFiles.waiting(snapshot, context.observed()).contains(pod)
                    || wasRemoved(pod)
                    || early.filter(one -> wasEmptiedBy(one, pod)).isPresent())
        .toList();
  }

  /**
   * Returns whether a PVC whose pod is gone may still have current records. Such a PVC is neither
   * reported nor marked as stale, and it is not deleted. Until a scale-down is verified, that holds
   * for every PVC.
   */
  public static boolean mayBeCurrent(SafetyContext context, Pvc pvc) {
    return context.operatorState().journal().scaleDown().isPresent()
        || latest(context).filter(holders -> holders.intact().contains(pvc.pod())).isPresent()
        || (pvc.ordinal() < context.spec().sizeOf(pvc.rack())
            && !pvc.object().terminating()
            && ClusterPvcs.isOfUnfinishedScaleUp(context.observed(), pvc.object()));
  }

  /** Returns the holders whose records of a namespace a cluster of these pods lacks. */
  public List<String> without(Collection<String> members, String namespace) {
    return outside(members, intact(namespace));
  }

  /** Returns the holders whose records a cluster of these pods lacks, in any needed namespace. */
  public List<String> without(Collection<String> members) {
    List<String> complete = new ArrayList<>(intact());
    neededNamespaces().forEach(name -> complete.retainAll(intact(name)));
    return outside(members, complete);
  }

  /** Returns the protected namespaces of which none of these pods has lost its records. */
  public List<String> namespacesKeptBy(List<String> some) {
    return protectedNamespaces().stream()
        .filter(name -> Collections.disjoint(some, without(pods(), name)))
        .toList();
  }

  private List<String> outside(Collection<String> members, List<String> intact) {
    return pods().stream().filter(pod -> !intact.contains(pod) || !members.contains(pod)).toList();
  }

  /**
   * Returns whether the pod of the snapshot still runs its server. A running server keeps its
   * records, even if the removal of its pod has begun.
   */
  private boolean runsUnchanged(String pod) {
    return samePod(pod).filter(ObservedPod::isServerStarted).isPresent()
        && !snapshot.storage().isEmptied(pod);
  }

  private boolean hasLostRecords(String pod, String namespace) {
    return Stream.concat(lostPvcs(pod), unusablePvcs(pod))
            .anyMatch(pvc -> matters(pvc, pod, namespace))
        || findsOldFiles(pod, namespace).is(false);
  }

  /** Returns whether the operator has given up the pod's records of all namespaces. */
  private boolean wasDiscarded(String pod) {
    return removal(pod).filter(entry -> !entry.wasReady()).isPresent() || wasEmptied(pod);
  }

  /** Returns whether no PVC of the pod has been replaced or emptied since this snapshot. */
  public static boolean hasKeptPvcs(
      SafetyContext context, StableClusterSnapshot since, String pod) {
    RecordHolders holders = new RecordHolders(context, since);
    return holders.lostPvcs(pod).findAny().isEmpty() && !holders.wasEmptied(pod);
  }

  /** Returns whether the PVC has a data file or a device of one of these namespaces. */
  private boolean stores(String pvc, String pod, Collection<String> namespaces) {
    return context
        .observed()
        .resource()
        .desiredAndAppliedSpecs()
        .flatMap(spec -> NamespaceStorage.of(spec, context.observed().names()))
        .filter(namespace -> namespaces.contains(namespace.name()))
        .flatMap(namespace -> namespace.files().stream())
        .anyMatch(file -> ObjectNames.pvc(file.volume(), pod).name().equals(pvc));
  }

  /**
   * Returns whether the server of a stopped holder reads its old records of a namespace when it
   * starts again. If the spec changes the storage, the answer is unknown until the pod shows which
   * configuration it has.
   */
  private Reading<Boolean> findsOldFiles(String name, String namespace) {
    return oldFilesByKey.computeIfAbsent(
        StorageSnapshot.fileKey(name, namespace), _ -> computeFindsOldFiles(name, namespace));
  }

  private Reading<Boolean> computeFindsOldFiles(String name, String namespace) {
    ObjectNames names = context.observed().names();
    Optional<String> file = HolderFiles.recorded(snapshot, name, namespace);
    if (losesRecordsOnRestart(appliedSpec(), namespace)
        && !(hasFileOnPvc(name, namespace) && isStored(namespace))) {
      return new Reading.Known<>(false);
    }
    if (file.isPresent() && NamespacePresence.isInSpec(context, namespace)) {
      return HolderFiles.isReadBy(context, name, namespace, file.get());
    }
    boolean isChanging =
        losesRecordsOnRestart(context.spec(), namespace)
            || NonPersistentNamespaces.changed(appliedSpec(), context.spec(), names)
                .containsKey(namespace);
    return isChanging
        ? new Reading.Unknown<>("the history lacks the data files of the pod")
        : new Reading.Known<>(true);
  }

  private ClusterSpec appliedSpec() {
    return context.observed().resource().appliedSpec().orElse(context.spec());
  }

  /**
   * Returns whether the server has stopped. A server that is only unready or unreachable does not
   * count as stopped.
   */
  public boolean hasStopped(String name) {
    return ServerFate.of(context, snapshot, name).hasStopped();
  }

  private Optional<ObservedPod> samePod(String name) {
    return context
        .pod(name)
        .filter(pod -> pod.uid().equals(snapshot.pods().get(name)) && !pod.terminating());
  }

  private boolean hasLostPvc(String pod, String namespace) {
    return lostPvcs(pod).anyMatch(pvc -> matters(pvc, pod, namespace));
  }

  /**
   * Returns whether the loss of a PVC matters to this namespace. The PVC of any protected namespace
   * does, because the cluster no longer waits for a pod that has lost such a PVC.
   */
  private boolean matters(String pvc, String pod, String namespace) {
    return stores(pvc, pod, List.of(namespace)) || stores(pvc, pod, protectedNamespaces());
  }

  /** Returns the PVCs that were deleted or emptied, unless a new PVC has got the volume back. */
  private Stream<String> lostPvcs(String pod) {
    return snapshot.storage().pvcs().entrySet().stream()
        .filter(pvc -> pvc.getKey().endsWith("-" + pod))
        .filter(
            pvc ->
                pvcNamed(pvc.getKey())
                    .filter(now -> now.uid().text().equals(pvc.getValue()))
                    .isEmpty())
        .map(Map.Entry::getKey)
        .filter(
            pvc -> withRetainedVolume().noneMatch(now -> now.object().ref().name().equals(pvc)));
  }

  /** Returns the PVCs that still exist, but on which no server will start again. */
  private Stream<String> unusablePvcs(String name) {
    Optional<ObservedPod> pod = context.pod(name);
    if (samePod(name).isPresent() || pod.filter(ObservedPod::isServerStarted).isPresent()) {
      return Stream.empty();
    }
    return Stream.concat(
            pod.stream().flatMap(one -> LostLocalPvcs.of(context.observed(), one).stream()),
            ClusterPvcs.of(context.observed()).beingDeleted(name).stream())
        .map(pvc -> pvc.object().ref().name());
  }

  private Optional<ObservedObject> pvcNamed(String name) {
    return context.observed().object(new ObjectRef(ObjectKind.PERSISTENT_VOLUME_CLAIM, name));
  }

  /**
   * Returns whether so many volumes of a reported loss are back under new PVCs that every record
   * has a copy again. Only a loss since the cluster was last stable can end in this way.
   */
  public static boolean haveVolumesReturned(SafetyContext context, PossibleDataLoss loss) {
    Optional<RecordHolders> stable = lastStable(context);
    if (stable.isEmpty() || loss.time().isBefore(stable.get().snapshot.since())) {
      return false;
    }
    RecordHolders holders = stable.get();
    List<String> stillLost = new ArrayList<>(loss.pods());
    return stillLost.removeAll(holders.withRetainedVolume().map(Pvc::pod).toList())
        && loss.namespaces().stream().noneMatch(name -> holders.mayHaveAllCopies(stillLost, name));
  }

  /** Returns the PVCs that were recreated since the snapshot and got their volume back. */
  private Stream<Pvc> withRetainedVolume() {
    return ClusterPvcs.of(context.observed()).all().stream()
        .filter(
            pvc -> {
              String earlier = snapshot.storage().pvcs().get(pvc.object().ref().name());
              return earlier != null && pvc.hasDataOf(new Uid(earlier), context.observed());
            });
  }

  /**
   * Returns whether a recreated pod is known to find none of its stored records, because it has
   * lost the PVCs or the data files of every namespace.
   */
  public static boolean startsEmpty(SafetyContext context, String pod) {
    return lastStable(context).filter(holders -> holders.findsNoRecords(pod)).isPresent();
  }

  private boolean findsNoRecords(String pod) {
    List<String> gone = Stream.concat(lostPvcs(pod), unusablePvcs(pod)).toList();
    Set<String> stored = storedReplicas().keySet();
    List<String> readable =
        stored.stream().filter(name -> !findsOldFiles(pod, name).is(false)).toList();
    return !stored.isEmpty()
        && snapshot.storage().pvcs().keySet().stream()
            .filter(pvc -> stores(pvc, pod, readable))
            .allMatch(gone::contains);
  }

  /** Returns whether a scale-down has removed the pod. */
  public boolean wasRemoved(String pod) {
    return removal(pod).isPresent();
  }

  private Optional<Disruption> removal(String pod) {
    return context
        .operatorState()
        .journal()
        .scaleDown()
        .filter(entry -> entry.pods().containsKey(pod));
  }

  private boolean wasEmptied(String pod) {
    return context
        .operatorState()
        .disruption()
        .refill()
        .filter(refill -> wasEmptiedBy(refill, pod))
        .isPresent();
  }

  /** Returns whether this refill has emptied the pod since the snapshot. */
  private boolean wasEmptiedBy(Refill refill, String pod) {
    // A broken pod may have been recreated before its refill.
    boolean isOfPod =
        refill.previous().equals(snapshot.pods().get(pod))
            || (refill.pod().equals(pod)
                && refill.isInProgress()
                && refill.startTime().isAfter(snapshot.since()));
    return isOfPod
        && (refill.stage() == Refill.Stage.REFILLING || refill.stage() == Refill.Stage.COMPLETED);
  }

  /**
   * Returns why the targets would not return with their records of a namespace; empty if they
   * would. A pod loses its records, for example, if the namespace is only in memory, if the data
   * files change, or if the PVC is deleted.
   */
  public static Optional<String> lossOnStop(SafetyContext context, String namespace) {
    return context.targetsReturn()
        ? context.targets().stream()
            .flatMap(pod -> new SuccessorStorage(context, pod).loss(namespace).stream())
            .findFirst()
        : Optional.of("the pod is removed");
  }

  static Optional<String> lossBySpec(ClusterResource resource, String namespace) {
    return lossBySpec(
        resource.appliedSpec().orElse(resource.spec()),
        resource.spec(),
        resource.names(),
        namespace);
  }

  /**
   * Returns why a planned restart from one spec to another loses a pod's records of a namespace;
   * empty if it does not. The text follows the namespace's name, such as "is not stored on a PVC".
   */
  public static Optional<String> lossBySpec(
      ClusterSpec before, ClusterSpec after, ObjectNames names, String namespace) {
    return Optional.ofNullable(NonPersistentNamespaces.causes(before, names).get(namespace))
        .or(
            () ->
                Optional.ofNullable(
                    NonPersistentNamespaces.onPlannedRestart(before, after, names).get(namespace)));
  }

  /**
   * Returns the namespaces in which a pod loses its records in a planned restart, even if no refill
   * empties its storage.
   */
  public static Set<String> lostInPlannedRestart(SafetyContext context) {
    ClusterResource resource = context.observed().resource();
    return NonPersistentNamespaces.onPlannedRestart(
            resource.appliedSpec().orElse(context.spec()), context.spec(), resource.names())
        .keySet();
  }
}
