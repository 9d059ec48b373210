package io.acko.bootstrap.endtoend;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Watches PVCs and records the sequence of their volume initialization states. */
final class PvcStateRecorder implements AutoCloseable {
  static final String STATE = "acko.io/volume-state";

  private final Map<String, List<String>> output = new TreeMap<>();
  private final SharedIndexInformer<PersistentVolumeClaim> informer;

  PvcStateRecorder(OperatorFixture rig) {
    informer =
        rig.client
            .persistentVolumeClaims()
            .inNamespace(rig.namespace.name())
            .inform(
                new ResourceEventHandler<>() {
                  @Override
                  public void onAdd(PersistentVolumeClaim claim) {
                    record(claim);
                  }

                  @Override
                  public void onUpdate(PersistentVolumeClaim before, PersistentVolumeClaim claim) {
                    record(claim);
                  }

                  @Override
                  public void onDelete(PersistentVolumeClaim claim, boolean finalStateUnknown) {}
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
    informer.close();
  }
}
