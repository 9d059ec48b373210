package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks that a running operator restores service if it can know that the connected pods have every
 * record. The pods must really have the records, and that must follow from the last stable cluster
 * that the operator had time to see:
 *
 * <ul>
 *   <li>Fewer members of that cluster are absent or erased than each record had replicas.
 *   <li>The same holds for the members together with the pods that have joined since, because the
 *       members may have given partitions away to them. If all servers stop together, no
 *       observation can rule out that one of them had just joined.
 *   <li>If the operator has been stopped since, none of these pods is absent or erased.
 * </ul>
 *
 * <p>After {@link #requireReturnOfRemovedPods}, a pod that a scale-down has removed counts too, as
 * long as its PVC exists. The operator can bring that pod back, whatever it has observed.
 */
final class OutageJudge implements MeshListener {
  /** Covers the start of a pod, and the minute in which the kubelet updates a ConfigMap. */
  private static final int LONGEST_OUTAGE_SECONDS = 120;

  /** The time that the operator gets to see a stable cluster. */
  private static final int OBSERVATION_SECONDS = 30;

  private final ClusterUnderTest cluster;
  private final StoredAccounts accounts;
  private final int replicas;
  private final Consumer<Failure> failures;

  /** The members of the last stable cluster that the operator had time to see. */
  private List<Integer> holders = List.of();

  /** The holders, and the pods that have been in a cluster since. */
  private final Set<Integer> members = new TreeSet<>();

  /** The pods whose volume has been erased since. */
  private final Set<Integer> erased = new TreeSet<>();

  private List<Integer> runningBefore = List.of();
  private boolean operatorWasStopped;
  private boolean removedPodsMustReturn;

  /** Whether every server has kept several replicas since the last stable cluster. */
  private boolean isReplicated;

  private int stableSeconds;
  private int outageSeconds;

  OutageJudge(
      ClusterUnderTest cluster, StoredAccounts accounts, int replicas, Consumer<Failure> failures) {
    this.cluster = cluster;
    this.accounts = accounts;
    this.replicas = replicas;
    this.failures = failures;
    cluster.mesh().listen(this);
  }

  @Override
  public void erased(String volume, List<NodeNamespace> data) {
    data.forEach(one -> erased.add(ClusterUnderTest.podOf((Server) one.node())));
  }

  /** A server that is killed while it is filled loses records that their senders have dropped. */
  @Override
  public void failed(Server server) {
    int pod = ClusterUnderTest.podOf(server);
    if (!server.isCutOff() && !holders.contains(pod)) {
      erased.add(pod);
    }
  }

  @Override
  public void started(Server server) {
    int pod = ClusterUnderTest.podOf(server);
    if (cluster.hasMovedToOtherFiles(pod) || ClusterUnderTest.keepsAccountsInMemory(server)) {
      erased.add(pod);
    }
  }

  /**
   * After a hibernation or a restore, the operator may wait for all pods, as after its own stop.
   */
  void allowWaitForAllPods() {
    operatorWasStopped = true;
    stableSeconds = 0;
  }

  /** Only for a run with one fault. After several faults, a removed pod may not be enough. */
  void requireReturnOfRemovedPods() {
    removedPodsMustReturn = true;
  }

  /** Must be called once a second. */
  void check() {
    List<List<Server>> serving = cluster.servingClusters();
    serving.forEach(servers -> members.addAll(ClusterUnderTest.podsOf(servers)));
    List<Integer> running = ClusterUnderTest.podsOf(cluster.mesh().running());
    if (running.isEmpty()) {
      members.addAll(runningBefore);
    }
    runningBefore = running;
    operatorWasStopped |= !cluster.operatorRuns();

    boolean isStable =
        cluster.operatorRuns() && serving.size() == 1 && cluster.remainingMigrations() == 0;
    stableSeconds = isStable ? stableSeconds + 1 : 0;
    if (stableSeconds == OBSERVATION_SECONDS) {
      holders = ClusterUnderTest.podsOf(serving.getFirst());
      members.retainAll(holders);
      erased.removeAll(holders);
      operatorWasStopped = false;
      isReplicated = true;
    }
    isReplicated &=
        cluster.mesh().running().stream().allMatch(one -> ClusterUnderTest.factorOf(one) > 1);

    boolean isNeedless = serving.isEmpty() && (couldServe() || couldServeWithRemovedPod());
    outageSeconds = isNeedless ? outageSeconds + 1 : 0;
    if (outageSeconds == LONGEST_OUTAGE_SECONDS) {
      List<Integer> pods = couldServe() ? present() : presentOrRemoved();
      failures.accept(
          new Failure(
              Requirement.NO_NEEDLESS_OUTAGE,
              "no cluster serves, although the pods " + pods + " have every record"));
    }
  }

  private boolean couldServe() {
    List<Integer> present = present();
    long absentHolders = holders.stream().filter(pod -> !present.contains(pod)).count();
    int absentMembers = members.size() - present.size();
    // A run that begins or ends with one replica has a second replica for some of its time.
    int copies = Math.max(replicas, isReplicated ? 2 : 1);
    return cluster.operatorRuns()
        && absentHolders < Math.min(copies, holders.size())
        && absentMembers < (operatorWasStopped ? 1 : copies)
        && accounts.areAllIn(cluster.data(present));
  }

  private boolean couldServeWithRemovedPod() {
    return removedPodsMustReturn
        && cluster.operatorRuns()
        && cluster.pods().stream()
            .anyMatch(pod -> cluster.canBeBroughtBack(pod) && !erased.contains(pod))
        && accounts.areAllIn(cluster.data(presentOrRemoved()));
  }

  private List<Integer> presentOrRemoved() {
    return cluster.pods().stream()
        .filter(pod -> cluster.canJoin(pod) || cluster.canBeBroughtBack(pod))
        .toList();
  }

  private List<Integer> present() {
    return members.stream().filter(pod -> cluster.canJoin(pod) && !erased.contains(pod)).toList();
  }

  boolean awaitsService() {
    return outageSeconds > 0;
  }

  /** Returns whether the operator has had time to see the present cluster in a stable state. */
  boolean isObserved() {
    return stableSeconds >= OBSERVATION_SECONDS;
  }

  /** Describes what has happened to a pod since the last stable cluster. */
  String state(int pod) {
    return (holders.contains(pod) ? "holder" : members.contains(pod) ? "joined" : "outside")
        + (erased.contains(pod) && members.contains(pod) ? " erased" : "")
        + (operatorWasStopped ? " unobserved" : "");
  }
}
