package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Condition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A user who reads a status that no longer changes and carries out the action that its text names.
 * If it names none, or one that does not help, the cluster does not converge.
 */
final class StatusFollower {
  private static final Duration READ_INTERVAL = Duration.ofMinutes(2);
  private static final Pattern STALE_PVC =
      Pattern.compile("PVC (\\S+) holds stale data[^.]*\\. Delete the PVC");
  private static final Pattern IGNORABLE =
      Pattern.compile("(?:raising|loss with) (spec\\.rackConfig\\.maxIgnorablePods)");
  private static final Pattern NODE =
      Pattern.compile("provide a Kubernetes node and volumes for ([\\w-]+)");

  private final SimulationEnvironment env;
  private String previous = "";
  private int ignorablePods;

  StatusFollower(SimulationEnvironment env) {
    this.env = env;
  }

  /** Reads the status until the cluster is deleted. */
  void start() {
    env.user()
        .cluster()
        .ifPresent(
            cluster -> {
              String text =
                  cluster.clusterStatus().conditions().values().stream()
                      .map(Condition::message)
                      .collect(Collectors.joining("\n"));
              if (text.equals(previous)) {
                follow(text);
              }
              previous = text;
              env.engine().after(READ_INTERVAL, this::start);
            });
  }

  /** Prefers the actions that need no further Kubernetes node. */
  private void follow(String text) {
    Optional<String> pvc = find(STALE_PVC, text);
    if (pvc.isPresent()) {
      env.user().delete(Kinds.PVC, pvc.get());
    } else if (find(IGNORABLE, text).isPresent()) {
      env.user().spec().maxIgnorablePods(++ignorablePods);
      env.user().applySpec();
    } else if (NODE.matcher(text).results().anyMatch(match -> isDesired(match.group(1)))) {
      addNode();
    }
  }

  /** A node for a pod that the spec no longer has is not an acceptable remedy. */
  private boolean isDesired(String pod) {
    ClusterSpec spec = ClusterSpec.read(env.user().spec().build());
    ObjectNames names = new ObjectNames(SimulationEnvironment.CLUSTER);
    return IntStream.range(0, spec.racks().size())
        .anyMatch(
            i ->
                IntStream.range(0, spec.rackSizes().get(i))
                    .anyMatch(ordinal -> names.pod(spec.racks().get(i).id(), ordinal).equals(pod)));
  }

  private void addNode() {
    List<String> nodes = new ArrayList<>(env.kubernetes().nodes());
    String added = "host-" + nodes.size();
    env.engine().addTrace("user", "adds node", added);
    nodes.add(added);
    env.kubernetes().setNodes(nodes);
    env.kubernetes().setCapacity(added, NodeCapacity.ONE_POD);
  }

  private static Optional<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(match -> match.group(1));
  }
}
