package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Injected bugs in the operator's handling of a refill. */
final class RefillBugs {
  private RefillBugs() {}

  /** Restarts pods as with {@code Keep}, although the spec requests a refill. */
  static InjectedBug keepsTheData() {
    return new InjectedBug() {
      @Override
      public IoRequest onRequest(IoRequest call) {
        return call instanceof IoRequest.Write(var owner, WriteStep.Annotate step)
                && step.annotation().equals(ObjectNames.REFILL_COMMAND)
            ? new IoRequest.Write(
                owner,
                new WriteStep.Annotate(
                    step.target(), step.annotation(), ObservedRefill.KEEP, step.precondition()))
            : call;
      }
    };
  }

  /**
   * Also authorizes the wipe of a pod that replaces a failed one, before its records are copied.
   */
  static InjectedBug wipesAfterCrash() {
    return new InjectedBug() {
      private Optional<ObservedCluster> latest = Optional.empty();

      @Override
      public IoResponse onResponse(IoRequest call, IoResponse response) {
        if (response instanceof IoResponse.Observed(ReadResult.Found(var cluster))) {
          latest = Optional.of(cluster);
        } else if (response instanceof IoResponse.NodesRead(var nodes)) {
          key =
              nodes.values().stream()
                  .flatMap(node -> node.flatMap(one -> one.membership().key()).known().stream())
                  .findFirst()
                  .orElse("0");
        }
        return response;
      }

      private String key = "0";

      @Override
      public List<IoRequest> extraRequests(IoRequest call) {
        return latest
            .filter(
                cluster -> call instanceof IoRequest.Observe && !cluster.startedServers().isEmpty())
            .stream()
            .flatMap(
                cluster -> waitingWithoutRefill(cluster).map(pod -> authorize(cluster, pod, key)))
            .toList();
      }
    };
  }

  private static Stream<ObservedPod> waitingWithoutRefill(ObservedCluster cluster) {
    boolean refills =
        cluster
            .resource()
            .status()
            .operatorState()
            .disruption()
            .refill()
            .filter(one -> one.isUndecided())
            .isPresent();
    return cluster.pods().stream()
        .filter(pod -> !refills && pod.refill().filter(one -> one.report().isEmpty()).isPresent());
  }

  private static IoRequest authorize(ObservedCluster cluster, ObservedPod pod, String key) {
    String peers =
        cluster.startedServers().stream()
            .map(server -> server.host() + ":" + server.port())
            .collect(Collectors.joining(" "));
    return new IoRequest.Write(
        cluster.resource(),
        new WriteStep.Annotate(
            new ObjectRef(ObjectKind.POD, pod.name()),
            ObjectNames.REFILL_COMMAND,
            "refill " + key + " true test " + peers,
            new WritePrecondition(pod.uid(), pod.version())));
  }
}
