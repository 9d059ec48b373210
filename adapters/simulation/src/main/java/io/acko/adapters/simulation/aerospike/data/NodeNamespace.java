package io.acko.adapters.simulation.aerospike.data;

import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One namespace of one running node: its copies, its counters, and the map it goes by. */
public final class NodeNamespace {
  private final MigrationNode holder;
  private final String namespace;
  private final PartitionReplica[] copies;
  private final MigrationCounters counters = new MigrationCounters();
  private final RequestRates workload = new RequestRates();
  private @Nullable PartitionTable territory;

  private NodeNamespace(MigrationNode holder, String namespace, PartitionReplica[] copies) {
    this.holder = holder;
    this.namespace = namespace;
    this.copies = copies;
  }

  /** Nothing stored yet. */
  public static NodeNamespace empty(MigrationNode holder, String namespace, int partitions) {
    PartitionReplica[] copies = new PartitionReplica[partitions];
    Arrays.setAll(copies, _ -> new PartitionReplica());
    return new NodeNamespace(holder, namespace, copies);
  }

  /** What another process left behind on the same storage; nobody vouches for it any more. */
  public static NodeNamespace reloaded(MigrationNode holder, NodeNamespace left) {
    NodeNamespace shelf = new NodeNamespace(holder, left.namespace, left.copies);
    shelf.distrust();
    return shelf;
  }

  public MigrationNode holder() {
    return holder;
  }

  public String namespace() {
    return namespace;
  }

  public MigrationCounters counters() {
    return counters;
  }

  /** What clients ask of this node as acting master. */
  public RequestRates workload() {
    return workload;
  }

  /** How many records of each set are here, copies of any kind; those in no set do not count. */
  public SortedMap<String, Integer> sets() {
    TreeMap<String, Integer> sizes = new TreeMap<>();
    for (PartitionReplica copy : copies) {
      copy.countSets(sizes);
    }
    return sizes;
  }

  /** How many partitions the namespace has. */
  public int partitions() {
    return copies.length;
  }

  /** The map of the last rebalance; absent before the first and after a long orphan state. */
  public @Nullable PartitionTable territory() {
    return territory;
  }

  PartitionReplica copy(int partition) {
    return copies[partition];
  }

  /** What this node has of a record in no set, whether it answers for it or not. */
  public Optional<StoredRecord> record(String key) {
    return copies[Digest160.partition("", key) % copies.length].get(key);
  }

  /** The version of a copy as it is printed; all zero without one. */
  public String version(int partition) {
    PartitionVersion version = copies[partition].version();
    return version == null ? "0.0.---" : version.toString();
  }

  void settle(PartitionTable next) {
    territory = next;
  }

  /** The node has been alone for too long to know what its copies are worth. */
  public void giveUp() {
    territory = null;
    distrust();
  }

  /** The process was killed: what was written after this time never reached the storage. */
  public void loseAfter(long time) {
    for (PartitionReplica copy : copies) {
      copy.loseAfter(time);
    }
  }

  /** Records by the part this node plays for their partition. */
  public Objects objects() {
    int master = 0;
    int replica = 0;
    int other = 0;
    for (int i = 0; i < copies.length; i++) {
      int size = copies[i].size();
      Partition partition = size == 0 || territory == null ? null : territory.partition(i);
      if (partition == null) {
        other += size;
      } else if (partition.working() == this) {
        master += size;
      } else if (partition.isReplica(this)) {
        replica += size;
      } else {
        other += size;
      }
    }
    return new Objects(master, replica, other);
  }

  private void distrust() {
    for (PartitionReplica copy : copies) {
      PartitionVersion version = copy.version();
      if (version != null) {
        copy.version(version.distrusted());
      }
    }
  }

  /** How many records a node has as acting master, as replica, and waiting to be dropped. */
  public record Objects(int master, int replica, int other) {
    /** All copies on this node. */
    public int all() {
      return master + replica + other;
    }
  }
}
