package io.acko.application.plan;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.manifest.PodShape;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import io.acko.domain.state.topology.PodSpecHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Previews a spec change for a hibernated cluster. The cluster first resumes with the spec with
 * which it stopped, and the change is applied afterwards.
 */
public final class ResumeImpact {
  private static final String LATER = "after the resume, ";

  private final ObservedCluster observed;
  private final ClusterSpec resumed;
  private final ClusterSpec desired;

  /**
   * Creates the preview. The cluster resumes with the spec in {@code observed}, and {@code desired}
   * is applied afterwards.
   */
  public ResumeImpact(ObservedCluster observed, ClusterSpec desired) {
    this.observed = observed;
    this.resumed = observed.spec();
    this.desired = desired;
  }

  /** Returns the configuration changes that wait for the resume. */
  public List<ConfigChangeImpact> configuration() {
    return resumed.racks().stream().flatMap(rack -> configuration(rack).stream()).toList();
  }

  private Optional<ConfigChangeImpact> configuration(Rack rack) {
    List<String> staying = staying(rack);
    ServerConfig before = ServerConfig.of(resumed, rack);
    ServerConfig after = ServerConfig.of(desired, desired.rackOr(rack));
    if (staying.isEmpty() || before.hash(observed.names()).equals(after.hash(observed.names()))) {
      return Optional.empty();
    }
    ConfigChangeSet change = before.changeTo(after, observed.names(), desired);
    ConfigUpdate update =
        ConfigUpdate.of(
            desired.updatesDynamically(observed.names().defaults()),
            change,
            before.differsOnlyInMinimumFrom(after));
    return Optional.of(new ConfigChangeImpact(rack.id(), staying, Optional.of(update)));
  }

  /** Returns what happens to the pods in the resume, followed by what happens afterwards. */
  public List<PodImpact> pods() {
    List<PodImpact> all = new ArrayList<>();
    List<String> members = pods(resumed);
    if (!desired.lifecycle().isHibernated()) {
      add(all, members, PodImpact.Action.CREATE, "the cluster resumes as it stopped");
    }
    List<String> added = new ArrayList<>(pods(desired));
    added.removeAll(members);
    add(all, added, PodImpact.Action.CREATE, LATER + "the pod is added");
    resumed.racks().forEach(rack -> update(all, rack));
    List<String> removed = new ArrayList<>(members);
    removed.removeAll(pods(desired));
    add(all, removed, PodImpact.Action.REMOVE, LATER + "the pod is removed");
    return all;
  }

  private void update(List<PodImpact> all, Rack rack) {
    String before = PodSpecHash.digest(resumed, rack);
    boolean changesTemplate = !before.equals(PodSpecHash.digest(desired, desired.rackOr(rack)));
    Optional<ConfigChangeImpact> config = configuration(rack);
    if (changesTemplate
        && !(hasSameShape(rack) && config.stream().allMatch(ConfigChangeImpact::avoidsRestart))) {
      add(all, staying(rack), PodImpact.Action.RESTART, LATER + "its pod template changes");
    } else if (changesTemplate) {
      add(
          all,
          staying(rack),
          PodImpact.Action.RECONFIGURE,
          LATER + "it takes the edit while it runs, or restarts if Kubernetes cannot resize it");
    } else if (config.isPresent()) {
      PodImpact.Action action =
          config.get().avoidsRestart() ? PodImpact.Action.RECONFIGURE : PodImpact.Action.RESTART;
      add(all, staying(rack), action, LATER + "its configuration changes");
    }
  }

  /** Returns whether the edit changes at most CPU and memory, and lowers no amount. */
  private boolean hasSameShape(Rack rack) {
    PodShape before = PodShape.of(observed, resumed, rack);
    PodShape after = PodShape.of(observed, desired, desired.rackOr(rack));
    return before.fixedHash().equals(after.fixedHash()) && after.onlyRaisesAmountsOf(before);
  }

  private static void add(
      List<PodImpact> all, List<String> pods, PodImpact.Action action, String why) {
    pods.forEach(pod -> all.add(new PodImpact(pod, action, List.of(why))));
  }

  private List<String> staying(Rack rack) {
    return pods(resumed, rack).stream().filter(pods(desired)::contains).toList();
  }

  private List<String> pods(ClusterSpec spec) {
    return spec.racks().stream().flatMap(rack -> pods(spec, rack).stream()).toList();
  }

  private List<String> pods(ClusterSpec spec, Rack rack) {
    return IntStream.range(0, spec.rackSizes().get(spec.racks().indexOf(rack)))
        .mapToObj(ordinal -> observed.names().pod(rack.id(), ordinal))
        .toList();
  }
}
