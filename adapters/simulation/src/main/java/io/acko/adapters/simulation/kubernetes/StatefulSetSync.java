package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One sync of a StatefulSet, modeled on {@code stateful_set_control.go}: creates missing pods,
 * deletes surplus pods, then updates outdated pods. OrderedReady handles one pod at a time.
 */
final class StatefulSetSync {
  private final ObjectStore store;
  private final StoredObject set;
  private final ControllerRevisions revisions;
  private final PodFactory maker;

  /** The StatefulSet's {@code currentRevision}. */
  private final String current;

  /** The StatefulSet's {@code updateRevision}, which has the latest pod template. */
  private final String update;

  private final boolean inOrder;
  private final int desired;

  StatefulSetSync(
      ObjectStore store,
      StoredObject set,
      ControllerRevisions revisions,
      PodFactory maker,
      String current,
      String update) {
    this.store = store;
    this.set = set;
    this.revisions = revisions;
    this.maker = maker;
    this.current = current;
    this.update = update;
    this.inOrder = !set.spec().text("podManagementPolicy").equals(Optional.of("Parallel"));
    this.desired = set.spec().get("replicas").flatMap(JsonValue::asInteger).orElse(1);
  }

  void run() {
    if (fillUp() && scaleDown() && isRolling()) {
      roll();
    }
  }

  /** Creates missing pods and deletes failed ones. Returns false if the sync must stop here. */
  private boolean fillUp() {
    for (int ordinal = 0; ordinal < desired; ordinal++) {
      Optional<StoredObject> pod = pod(ordinal);
      if (pod.isEmpty()) {
        make(ordinal);
      } else if (pod.get().pod().isRefused() && !pod.get().terminating()) {
        delete(pod.get());
      } else if (pod.get().pod().node().isEmpty()) {
        // See createMissingPersistentVolumeClaims in Kubernetes 1.35.
        var _ = maker.createPvcs(set, key(ordinal));
      }
      if (inOrder && pod.filter(StatefulSetSync::isHealthy).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Deletes surplus pods. Returns false if the sync must stop here. */
  private boolean scaleDown() {
    for (StoredObject pod : surplusPods()) {
      if (!pod.terminating()) {
        delete(pod);
      }
      if (inOrder) {
        return false;
      }
    }
    return true;
  }

  /** Updates one pod at a time, from the highest ordinal down to the partition. */
  private void roll() {
    int partition =
        set.spec()
            .at("updateStrategy", "rollingUpdate", "partition")
            .flatMap(JsonValue::asInteger)
            .orElse(0);
    for (int ordinal = desired - 1; ordinal >= partition; ordinal--) {
      Optional<StoredObject> found = pod(ordinal);
      if (found.isEmpty()) {
        return;
      }
      StoredObject pod = found.get();
      if (!StatefulSetStatus.isOf(pod, update) && !pod.terminating()) {
        delete(pod);
        return;
      }
      if (!isHealthy(pod)) {
        return;
      }
    }
  }

  private boolean isRolling() {
    return set.spec().text("updateStrategy", "type").equals(Optional.of("RollingUpdate"));
  }

  private void make(int ordinal) {
    int partition =
        set.spec()
            .at("updateStrategy", "rollingUpdate", "partition")
            .flatMap(JsonValue::asInteger)
            .orElse(0);
    String revision = isRolling() && ordinal < partition ? current : update;
    maker.createPod(set, key(ordinal), revision, revisions.template(revision, set));
  }

  private void delete(StoredObject pod) {
    WriteCondition same = new WriteCondition(Optional.of(pod.uid()), Optional.empty());
    store.delete(StoreWriter.STATEFUL_SET_CONTROLLER, pod.key(), same);
  }

  /** Returns the surplus pods, highest ordinal first. */
  private List<StoredObject> surplusPods() {
    List<StoredObject> surplusPods = new ArrayList<>();
    for (StoredObject pod : store.list(Kinds.POD)) {
      if (pod.owner().equals(Optional.of(set.uid())) && ordinal(pod) >= desired) {
        surplusPods.add(0, pod);
      }
    }
    surplusPods.sort((one, other) -> Integer.compare(ordinal(other), ordinal(one)));
    return surplusPods;
  }

  private Optional<StoredObject> pod(int ordinal) {
    return store.get(key(ordinal)).filter(pod -> pod.owner().equals(Optional.of(set.uid())));
  }

  private ObjectKey key(int ordinal) {
    return set.key().sibling(Kinds.POD, set.key().name() + "-" + ordinal);
  }

  private static int ordinal(StoredObject pod) {
    String name = pod.key().name();
    return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
  }

  private static boolean isHealthy(StoredObject pod) {
    return pod.pod().ready() && !pod.terminating();
  }
}
