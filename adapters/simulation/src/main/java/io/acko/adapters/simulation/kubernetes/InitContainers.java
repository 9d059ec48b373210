package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Simulates the init containers that wait for the configuration, access addresses and volume
 * initialization.
 */
final class InitContainers {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\bMY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT)\\b");

  private final ObjectStore store;

  /** The UIDs of the PVCs on which a server was allowed to start. */
  private final Set<String> used = new TreeSet<>();

  InitContainers(ObjectStore store) {
    this.store = store;
  }

  /** Returns false while the pod's files were written for another Kubernetes namespace. */
  boolean haveOwnConfiguration(StoredObject pod) {
    return PodFiles.of(store, pod).text(StartupFiles.KUBERNETES_NAMESPACE).stream()
        .allMatch(pod.key().namespace()::equals);
  }

  /**
   * Returns whether the pod has all addresses that it needs.
   *
   * @param timedOut whether it has waited long enough to start without the operator
   */
  boolean haveAddresses(StoredObject pod, boolean timedOut) {
    if (PodFiles.annotatedAddresses(pod).isPresent()
        || pod.spec().list("volumes").maps().stream()
            .noneMatch(
                one -> one.text("name").equals(Optional.of(ObjectNames.ADVERTISED_VOLUME)))) {
      return true;
    }
    JsonObject files = PodFiles.of(store, pod);
    String addresses = PodFiles.addresses(pod, files);
    return timedOut
        && !addresses.isEmpty()
        && PLACEHOLDER
            .matcher(files.text("aerospike.conf").orElse(""))
            .results()
            .allMatch(name -> addresses.contains(name.group() + "="));
  }

  /**
   * Returns whether the volume init containers let the server start.
   *
   * <p>A pod with these containers normally waits for the operator's command {@code start} in an
   * annotation. If there is no command at all after the timeout, the pod starts on two conditions:
   * its files list it as initialized, and a server was allowed to start on each of its PVCs before.
   *
   * @param timedOut whether the pod has waited long enough to start without the operator
   * @param complete called when the init container that erases volumes has succeeded
   */
  boolean prepareVolumes(StoredObject pod, boolean timedOut, Runnable complete) {
    if (pod.annotation(ObjectNames.VOLUME_INIT_ID).isEmpty()) {
      return true;
    }
    String command = pod.annotation(ObjectNames.VOLUME_INIT_COMMAND).orElse("");
    boolean unattended =
        command.isEmpty() && timedOut && isListed(pod) && used.containsAll(pvcs(pod));
    if ((unattended || command.startsWith("prepare ")) && !pod.pod().volumesInitialized()) {
      complete.run();
    }
    if (command.equals("start")) {
      used.addAll(pvcs(pod));
    }
    return unattended || command.equals("start");
  }

  private boolean isListed(StoredObject pod) {
    return PodFiles.of(store, pod).text(StartupFiles.INITIALIZED_PODS).stream()
        .flatMap(String::lines)
        .anyMatch(pod.key().name()::equals);
  }

  private List<String> pvcs(StoredObject pod) {
    return pod.pvcNames().stream()
        .flatMap(name -> store.get(pod.key().sibling(Kinds.PVC, name)).stream())
        .map(pvc -> pvc.uid().text())
        .toList();
  }
}
