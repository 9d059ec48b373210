package io.acko.adapters.simulation.aerospike.server;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A set of Aerospike nodes that receive each other's heartbeats. This class also makes the
 * decisions of their principal, which is the node with the highest ID and decides who is in the
 * cluster.
 */
final class HeartbeatGroup {
  /** A full cluster ignores a ninth node. */
  private static final int LARGEST = 8;

  /** The time from a proposal until the members compare the new size with their own minimum. */
  private static final long SIZE_CHECK_MILLIS = 300;

  private final Mesh mesh;
  private final ClusteringTimings timings;
  private final List<Server> present = new ArrayList<>();

  /** The nodes that arrived while the group was full, and wait for a free place. */
  private final List<Server> ignored = new ArrayList<>();

  /** The clusters that the next decision must replace, even if the members stay the same. */
  private final List<ClusterMembership> passing = new ArrayList<>();

  private final ReclusterTimer reclusterTimer;
  private @Nullable ClusterMembership cluster;

  /** When the last cluster was proposed, in milliseconds. */
  private long lastAction = Long.MIN_VALUE / 2;

  HeartbeatGroup(Mesh mesh) {
    this.mesh = mesh;
    this.timings = mesh.settings().timings();
    this.reclusterTimer = new ReclusterTimer(mesh.time(), this::decide);
  }

  boolean isLinkedTo(Server server) {
    return present.stream().anyMatch(other -> other.receivesHeartbeatsOf(server))
        || ignored.stream().anyMatch(other -> other.receivesHeartbeatsOf(server));
  }

  boolean isEmpty() {
    return present.isEmpty() && ignored.isEmpty();
  }

  Optional<ClusterMembership> cluster() {
    return Optional.ofNullable(cluster);
  }

  /** Handles a node's first heartbeat. */
  void arrived(Server server) {
    if (!server.isRunning()) {
      offerFreePlace();
      return;
    }
    server.heartbeatGroup(this);
    present.stream()
        .filter(other -> !other.isRunning() && other.id().equals(server.id()))
        .findFirst()
        .ifPresent(earlier -> lost(earlier, mesh.time().now() - timings.expiry(earlier)));
    if (present.size() >= LARGEST) {
      ignored.add(server);
      return;
    }
    present.add(server);
    markDuplicateNodeIds();
    long wait = cluster == null ? timings.quantum(server) : timings.afterArrival(server);
    plan(mesh.time().now() + wait + timings.between(mesh.random(), 40, 110));
  }

  /** Merges another group. The cluster with the lower principal joins the other. */
  void absorb(HeartbeatGroup other) {
    other.cluster().ifPresent(passing::add);
    for (Server server : other.present) {
      server.heartbeatGroup(this);
      (present.size() < LARGEST ? present : ignored).add(server);
    }
    other.ignored.forEach(server -> server.heartbeatGroup(this));
    ignored.addAll(other.ignored);
    other.present.clear();
    other.ignored.clear();
    markDuplicateNodeIds();
    plan(mesh.time().now() + timings.between(mesh.random(), 3_300, 4_500));
  }

  /** Handles the end of a node's heartbeats. */
  void heartbeatsStopped(Server server, long lastHeartbeat) {
    ignored.remove(server);
    long noticed = lastHeartbeat + timings.expiry(server) + timings.between(mesh.random(), 20, 90);
    mesh.at(
        noticed,
        () -> server.heartbeatGroup().ifPresent(group -> group.lost(server, lastHeartbeat)));
  }

  private void lost(Server server, long lastHeartbeat) {
    if (!present.remove(server)) {
      return;
    }
    server.heartbeatGroup(null);
    boolean ledBy = cluster != null && cluster.principal() == server;
    markDuplicateNodeIds();
    List<Server> eligible = eligible();
    if (ledBy || tooFew(eligible)) {
      present.forEach(mesh.orphans()::make);
      dissolve();
    }
    if (!eligible.isEmpty()) {
      long wait =
          timings.afterDeparture(server) + timings.extraLossDelay(mesh.random(), server, ledBy);
      plan(lastHeartbeat + wait);
    }
    offerFreePlace();
  }

  private void offerFreePlace() {
    if (!ignored.isEmpty() && present.size() < LARGEST) {
      Server next = ignored.removeFirst();
      mesh.after(timings.between(mesh.random(), 1, 150), () -> arrived(next));
    }
  }

  /** Reforms the cluster with the same members and a new key. */
  String recluster(Server asked) {
    if (cluster == null || cluster.principal() != asked) {
      return "ignored-by-non-principal";
    }
    if (!cluster.isSettled()
        || reclusterTimer.isPending()
        || !cluster.members().equals(eligible())) {
      return "ERROR::unknown";
    }
    propose(eligible());
    return "ok";
  }

  /**
   * Makes a server rejoin, which reforms the cluster after two seconds, even if the cluster is
   * stalled. Has no effect if the server is the principal.
   */
  void rejoin(Server server) {
    if (cluster != null && cluster.principal() != server) {
      passing.add(cluster);
      plan(mesh.time().now() + 2_000);
    }
  }

  /** Re-evaluates the membership after one quantum, the time between the principal's decisions. */
  void reconsider(Server server) {
    plan(mesh.time().now() + timings.quantum(server));
  }

  private void plan(long when) {
    long rest = present.isEmpty() ? 0 : lastAction + timings.quantum(present.getFirst()) / 2;
    reclusterTimer.make(Math.max(when, rest));
  }

  private void decide() {
    List<Server> next = eligible();
    if (next.isEmpty() || tooFew(next)) {
      next.forEach(mesh.orphans()::make);
      dissolve();
    } else if (cluster == null || !passing.isEmpty() || !cluster.members().equals(next)) {
      propose(next);
    }
  }

  private void propose(List<Server> next) {
    boolean loss = cluster != null && !next.containsAll(cluster.members());
    for (Server member : next) {
      member.clusterView().changing();
    }
    if (loss) {
      next.getFirst().clusterView().sawLoss();
    }
    dissolve();
    lastAction = mesh.time().now();
    ClusterMembership formed = new ClusterMembership(mesh, next);
    cluster = formed;
    mesh.after(timings.between(mesh.random(), 50, 100), formed::agree);
    if (next.stream().anyMatch(member -> member.minClusterSize() > next.size())) {
      mesh.after(SIZE_CHECK_MILLIS, () -> leaveIfTooSmall(formed));
    }
  }

  /**
   * A new cluster can be large enough for its principal, but smaller than the {@code
   * min-cluster-size} of another member. That member joins, leaves, and requests to join again
   * ({@code clustering.c:5733}; measured on server 8.1.2). The other members keep serving, but
   * their cluster key keeps changing.
   */
  private void leaveIfTooSmall(ClusterMembership formed) {
    List<Server> leaving =
        formed.members().stream()
            .filter(member -> member.minClusterSize() > formed.members().size())
            .toList();
    if (cluster == formed && !leaving.isEmpty()) {
      leaving.forEach(mesh.orphans()::make);
      passing.add(formed);
      reconsider(formed.principal());
    }
  }

  private void dissolve() {
    passing.forEach(ClusterMembership::supersede);
    passing.clear();
    if (cluster != null) {
      cluster.supersede();
      cluster = null;
    }
  }

  /**
   * Only the principal's {@code min-cluster-size} can prevent a cluster from forming ({@code
   * clustering.c:4667}).
   */
  private static boolean tooFew(List<Server> servers) {
    return !servers.isEmpty() && servers.getFirst().minClusterSize() > servers.size();
  }

  /** Returns the nodes without a duplicate ID, highest ID first. */
  List<Server> eligible() {
    return present.stream()
        .filter(server -> server.clusterView().duplicates().isEmpty())
        .sorted(Comparator.comparing(Server::id).reversed())
        .toList();
  }

  private void markDuplicateNodeIds() {
    List<Server> marked = mesh.orphans().markDuplicateIds(present);
    if (cluster != null && marked.contains(cluster.principal())) {
      present.forEach(mesh.orphans()::make);
      dissolve();
    }
  }
}
