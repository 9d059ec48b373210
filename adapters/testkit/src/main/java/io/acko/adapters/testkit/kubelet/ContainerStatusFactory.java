package io.acko.adapters.testkit.kubelet;

import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Builds the status of one container. */
final class ContainerStatusFactory {

  /** The only container that is backed by a simulated process. */
  static final String SERVER = "aerospike-server";

  /** The init container that initializes volumes. */
  private static final String VOLUMES = "aerospike-volumes";

  private static final String INITIALIZING = "PodInitializing";

  private final Pod pod;
  private final PodSnapshot progress;

  ContainerStatusFactory(Pod pod, PodSnapshot progress) {
    this.pod = pod;
    this.progress = progress;
  }

  ContainerStatus init(Container container) {
    boolean done =
        !(progress.stage() instanceof ContainerPhase.Creating)
            || (progress.prepared() && VOLUMES.equals(container.getName()));
    ContainerState state =
        done
            ? ended(new ContainerPhase.End(begin(), begin(), 0, "Completed", ""), container, 0)
            : waiting(INITIALIZING, "");
    return status(container, 0).withReady(done).withStarted(false).withState(state).build();
  }

  ContainerStatus main(Container container) {
    boolean server = SERVER.equals(container.getName());
    int restarts = server ? progress.restarts() : 0;
    ContainerStatusBuilder status =
        switch (progress.stage()) {
          case ContainerPhase.Creating(var reason, var message) ->
              status(container, restarts).withState(waiting(reason, message));
          case ContainerPhase.Running(var since) when server -> running(container, restarts, since);
          case ContainerPhase.Running _ -> running(container, restarts, begin());
          case ContainerPhase.Crashed(var end, _) when server -> crashed(container, restarts, end);
          case ContainerPhase.Crashed _ -> running(container, restarts, begin());
          case ContainerPhase.Ended(var end) ->
              status(container, restarts).withState(ended(end, container, restarts));
        };
    if (server && progress.stage() instanceof ContainerPhase.Running) {
      progress
          .lastEnd()
          .ifPresent(end -> status.withLastState(ended(end, container, restarts - 1)));
    }
    return status.build();
  }

  private ContainerStatusBuilder running(Container container, int restarts, Instant since) {
    boolean ready = progress.ready() || !SERVER.equals(container.getName());
    ContainerState state = new ContainerStateBuilder().withNewRunning(Times.text(since)).build();
    // The machines have no limits, so each resize is in effect at once.
    return status(container, restarts)
        .withReady(ready)
        .withStarted(true)
        .withState(state)
        .withResources(container.getResources());
  }

  private ContainerStatusBuilder crashed(
      Container container, int restarts, ContainerPhase.End end) {
    return status(container, restarts)
        .withState(
            waiting(
                "CrashLoopBackOff", "back-off restarting failed container " + container.getName()))
        .withLastState(ended(end, container, restarts));
  }

  private ContainerStatusBuilder status(Container container, int restarts) {
    return new ContainerStatusBuilder()
        .withName(container.getName())
        .withImage(container.getImage())
        .withImageID("")
        .withContainerID(running() ? id(container, restarts) : null)
        .withReady(false)
        .withStarted(false)
        .withRestartCount(restarts);
  }

  private boolean running() {
    return !(progress.stage() instanceof ContainerPhase.Creating);
  }

  private Instant begin() {
    return Times.parse(progress.startTime());
  }

  private String id(Container container, int restarts) {
    return "simulated://" + pod.getMetadata().getUid() + "-" + container.getName() + "-" + restarts;
  }

  private static ContainerState waiting(String reason, String message) {
    return new ContainerStateBuilder().withNewWaiting(message, reason).build();
  }

  /**
   * Returns the termination message of a container. The init container that copies the
   * configuration reports the hash of that configuration. Any other container reports its log, but
   * only if it failed and has the policy {@code FallbackToLogsOnError}.
   */
  private @Nullable String terminationMessage(ContainerPhase.End end, Container container) {
    if (ObjectNames.INIT_CONTAINER.equals(container.getName())) {
      return progress.copiedHash();
    }
    boolean shown =
        end.exitCode() != 0
            && "FallbackToLogsOnError".equals(container.getTerminationMessagePolicy());
    return shown ? end.message() : null;
  }

  private ContainerState ended(ContainerPhase.End end, Container container, int restarts) {
    return new ContainerStateBuilder()
        .withNewTerminated()
        .withContainerID(id(container, restarts))
        .withExitCode(end.exitCode())
        .withReason(end.reason())
        .withMessage(terminationMessage(end, container))
        .withStartedAt(Times.text(end.started()))
        .withFinishedAt(Times.text(end.at()))
        .endTerminated()
        .build();
  }
}
