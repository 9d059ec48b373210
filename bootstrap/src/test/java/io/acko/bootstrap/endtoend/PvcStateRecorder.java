package io.acko.bootstrap.endtoend;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Watches PVCs and records the sequence of their volume initialization states. */
final class PvcStateRecorder implements AutoCloseable {
  static final String STATE = "acko.io/volume-state";

  private final Map<String, List<String>> output = new TreeMap<>();
  private final Watch watch;

  PvcStateRecorder(OperatorFixture rig) {
    watch =
        rig.client
            .persistentVolumeClaims()
            .inNamespace(rig.namespace.name())
            .watch(
                new Watcher<>() {
                  @Override
                  public void eventReceived(Action action, PersistentVolumeClaim claim) {
                    if (action != Action.DELETED) {
                      record(claim);
                    }
                  }

                  @Override
                  public void onClose(WatcherException cause) {}
                });
  }

  private synchronized void record(PersistentVolumeClaim claim) {
    Map<String, String> annotations = claim.getMetadata().getAnnotations();
    String state = annotations == null ? "" : annotations.getOrDefault(STATE, "");
    String word = state.replaceAll(" .*", "");
    List<String> before =
        output.computeIfAbsent(claim.getMetadata().getUid(), _ -> new ArrayList<>());
    String whole = word.equals("used") ? state : word;
    if (before.isEmpty() || !before.getLast().equals(whole)) {
      before.add(whole);
    }
  }

  /** Returns the states of the PVC with this UID, without pod references. */
  synchronized List<String> of(String uid) {
    return output.getOrDefault(uid, List.of()).stream()
        .map(state -> state.replaceAll(" .*", ""))
        .toList();
  }

  @Override
  public void close() {
    watch.close();
  }
}
