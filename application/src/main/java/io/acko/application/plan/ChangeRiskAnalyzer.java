package io.acko.application.plan;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ParameterChange;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Every way in which a change could cost records or stops the whole service.
 *
 * <p>That pods go or come back empty is none as long as others have what they had: they go one at a
 * time, and only when every record has its copies. A warning of that would be read once and never
 * again.
 */
public final class ChangeRiskAnalyzer {
  private final ClusterSpec before;
  private final ClusterSpec wanted;
  private final ObjectNames names;
  private final Set<ChangeRisk> found = new LinkedHashSet<>();

  public ChangeRiskAnalyzer(ClusterSpec before, ClusterSpec wanted, ObjectNames names) {
    this.before = before;
    this.wanted = wanted;
    this.names = names;
  }

  public List<ChangeRisk> of(List<PodImpact> pods, List<ConfigChangeImpact> configuration) {
    configuration.forEach(
        outlook -> outlook.change().map(ConfigChangeSet::changes).ifPresent(this::changes));
    List<NamespaceStorage> now = held(before);
    for (NamespaceStorage data : now) {
      if (data.copies() == 1) {
        removals(data, select(pods, PodImpact.Action.REMOVED));
        restarts(data, select(pods, PodImpact.Action.RESTART));
      }
    }
    for (NamespaceStorage data : held(wanted)) {
      if (data.copies() == 1) {
        now.stream().filter(data::hasFewerCopiesThan).findFirst().ifPresent(_ -> lastCopy(data));
      }
    }
    sleep(now, select(pods, PodImpact.Action.SLEEPS));
    return List.copyOf(found);
  }

  private void changes(List<ParameterChange> changes) {
    for (ParameterChange change : changes) {
      if (change.kind() == ChangeImpact.NEW_VOLUME_OR_WIPE
          || change.kind() == ChangeImpact.FORBIDDEN) {
        found.add(new ChangeRisk(ChangeRisk.Type.RECORDS, change.where(), change.why()));
      }
    }
  }

  private void sleep(List<NamespaceStorage> now, List<String> sleepers) {
    if (!sleepers.isEmpty()) {
      found.add(
          new ChangeRisk(
              ChangeRisk.Type.SERVICE,
              String.join(", ", sleepers),
              "stop together: nobody can read or write until spec.lifecycle.hibernated is removed"
                  + " and all are back"));
      now.stream()
          .filter(data -> !data.survives())
          .forEach(data -> tell(data, "keeps its records in no claim: all end with the last pod"));
    }
  }

  private void removals(NamespaceStorage data, List<String> removed) {
    if (!removed.isEmpty()) {
      tell(data, "has one copy of each record: those on " + String.join(", ", removed) + " go too");
    }
  }

  private void restarts(NamespaceStorage data, List<String> restarted) {
    if (!restarted.isEmpty()) {
      tell(
          data,
          data.survives()
              ? "has one copy of each record: those of a pod cannot be read while it restarts"
              : "has one copy of each record and keeps it in memory or on storage that goes with"
                  + " the pod: each restart loses that pod's records for good");
    }
  }

  private void lastCopy(NamespaceStorage data) {
    tell(
        data,
        "will have one copy of each record, and has more now: from then on "
            + (data.survives()
                ? "those of a pod cannot be read while it is away"
                : "a pod that restarts or fails loses its records for good"));
  }

  private void tell(NamespaceStorage data, String what) {
    found.add(new ChangeRisk(ChangeRisk.Type.RECORDS, "namespace " + data.namespace(), what));
  }

  /** What the racks hold by a spec, each thing once. */
  private List<NamespaceStorage> held(ClusterSpec spec) {
    List<NamespaceStorage> all = new ArrayList<>();
    for (Rack rack : spec.racks()) {
      all.addAll(NamespaceStorage.of(ServerConfig.of(spec, rack), spec, rack, names));
    }
    return all.stream().distinct().toList();
  }

  private static List<String> select(List<PodImpact> pods, PodImpact.Action fate) {
    return pods.stream().filter(pod -> pod.fate() == fate).map(PodImpact::pod).toList();
  }
}
