package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records what the operator does to a cluster from now on. */
final class ChangeEffectRecorder implements StoreChange.Listener, OperatorListener {
  private final SimulationEnvironment env;
  private final Map<String, String> pods;
  private final TreeSet<String> sets;
  private final List<String> status;
  private boolean sentCommands;
  private boolean templates;
  private boolean objects;
  private boolean patchedPods;

  ChangeEffectRecorder(SimulationEnvironment env) {
    this.env = env;
    this.pods = pods();
    this.sets = sets();
    this.status = status();
    env.kubernetes().store().listen(this);
    env.operator().addListener(this);
  }

  @Override
  public void changed(StoreChange change) {
    patchedPods |= change.by() == StoreWriter.OPERATOR && change.isOfDatabasePod();
    if (change.by() != StoreWriter.OPERATOR
        || change.isOf(Kinds.CLUSTER)
        || change.isOf(Kinds.EVENT)
        || change.isOf(Kinds.POD)
        || changesOnlyTemplateCopy(change)) {
      return;
    }
    objects = true;
    templates |=
        change.isOf(Kinds.STATEFUL_SET)
            && !change
                .before()
                .spec()
                .map("template")
                .equals(change.after().spec().map("template"));
  }

  private static boolean changesOnlyTemplateCopy(StoreChange change) {
    return change.isOf(ObjectKind.CONFIG_MAP.kind())
        && change.kind() == StoreChange.Kind.MODIFIED
        && ClusterSnapshot.withoutTemplateCopy(change.before())
            .equals(ClusterSnapshot.withoutTemplateCopy(change.after()));
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    sentCommands |= call instanceof IoRequest.SendCommands;
  }

  /** Returns the most disruptive effect. */
  ObservedEffect effect() {
    Map<String, String> now = pods();
    if (!sets.equals(sets())) {
      return ObservedEffect.RACKS;
    }
    if (!now.keySet().equals(pods.keySet())) {
      return ObservedEffect.SCALE;
    }
    if (!now.equals(pods)) {
      return ObservedEffect.ROLL;
    }
    if (sentCommands) {
      return ObservedEffect.DYNAMIC_CONFIG;
    }
    if (templates && !patchedPods) {
      return ObservedEffect.NEXT_POD;
    }
    if (objects) {
      return ObservedEffect.OBJECTS;
    }
    return status.equals(status()) ? ObservedEffect.NOTHING : ObservedEffect.STATUS;
  }

  private Map<String, String> pods() {
    Map<String, String> uids = new TreeMap<>();
    env.user().pods().forEach(pod -> uids.put(pod.key().name(), pod.uid().text()));
    return uids;
  }

  private TreeSet<String> sets() {
    TreeSet<String> names = new TreeSet<>();
    env.kubernetes().store().list(Kinds.STATEFUL_SET).forEach(s -> names.add(s.key().name()));
    return names;
  }

  /** Excludes the fields that only mirror the spec, and validation warnings. */
  private List<String> status() {
    return env.user().cluster().map(StoredObject::clusterStatus).stream()
        .map(ChangeEffectRecorder::words)
        .toList();
  }

  private static String words(ClusterStatus status) {
    List<String> conditions =
        status.conditions().entrySet().stream()
            .filter(entry -> entry.getKey() != ConditionType.SPEC_WARNINGS)
            .map(entry -> entry.getKey() + "=" + entry.getValue().status())
            .toList();
    return status.phase().map(Enum::name).orElse("")
        + status.health()
        + conditions
        + Optional.of(status.templateSnapshot().map(copy -> copy.name() + copy.synced()));
  }
}
