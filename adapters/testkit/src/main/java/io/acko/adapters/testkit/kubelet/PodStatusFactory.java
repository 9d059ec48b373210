package io.acko.adapters.testkit.kubelet;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.util.List;

/** Builds the status that a kubelet would report for a pod. */
final class PodStatusFactory {

  private PodStatusFactory() {}

  static PodStatus of(Pod pod, PodSnapshot progress) {
    ContainerStatusFactory report = new ContainerStatusFactory(pod, progress);
    List<ContainerStatus> mains = pod.getSpec().getContainers().stream().map(report::main).toList();
    List<String> unready =
        mains.stream()
            .filter(status -> !Boolean.TRUE.equals(status.getReady()))
            .map(ContainerStatus::getName)
            .toList();
    return new PodStatusBuilder()
        .withPhase(phase(progress.stage()))
        .withStartTime(progress.startTime())
        .withHostIP(progress.nodeAddress())
        .addNewHostIP(progress.nodeAddress())
        .withPodIP(progress.address())
        .addNewPodIP(progress.address())
        .withInitContainerStatuses(
            pod.getSpec().getInitContainers().stream().map(report::init).toList())
        .withContainerStatuses(mains)
        .withConditions(Conditions.of(pod, progress, unready))
        .build();
  }

  private static String phase(ContainerPhase stage) {
    return switch (stage) {
      case ContainerPhase.Creating _ -> "Pending";
      case ContainerPhase.Running _, ContainerPhase.Crashed _ -> "Running";
      case ContainerPhase.Ended _ -> "Succeeded";
    };
  }
}
