package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.StoreForceRetryRequester;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.application.usecase.ForceRetry;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Executes scenario actions and adds them to the timeline. */
public final class ScriptActionExecutor {

  private final SimulationEnvironment env;
  private final ClusterKey cluster;
  private final ScriptedNodes nodes;
  private final ScriptedApiFaults apiFaults;
  private final BiConsumer<EventLog.Actor, String> timeline;

  /** Creates an executor, and gives the simulation {@code nodeCount} Kubernetes nodes. */
  public ScriptActionExecutor(
      SimulationEnvironment env,
      ClusterKey cluster,
      int nodeCount,
      BiConsumer<EventLog.Actor, String> timeline) {
    this.env = env;
    this.cluster = cluster;
    this.nodes = new ScriptedNodes(env, nodeCount, timeline);
    this.apiFaults = new ScriptedApiFaults(env.engine());
    this.timeline = timeline;
    env.kubernetes().api().add(apiFaults);
  }

  /** Returns the check for whether the actions have taken their full effect. */
  public QuiescenceCheck quiescence() {
    return new QuiescenceCheck(env, nodes, apiFaults);
  }

  /** Ends all API server faults now, even if their duration has not passed. */
  public void endApiFaults() {
    fault("the API server accepts writes again");
    apiFaults.end();
  }

  /** Executes an action. Returns an error message if that is not possible. */
  public Optional<String> perform(ScriptAction scriptAction) {
    return switch (scriptAction) {
      case ScriptAction.Apply apply -> done(() -> apply(apply));
      case ScriptAction.Drain(String reference) ->
          onNode(
              reference,
              node -> {
                user("drains " + node);
                nodes.drain(reference, node);
              });
      case ScriptAction.FailNode(String reference) ->
          onNode(
              reference,
              node -> {
                fault(node + " fails with all its pods");
                nodes.fail(reference, node);
              });
      case ScriptAction.RestoreNode(String reference) ->
          onNode(
              reference,
              node -> {
                fault(node + " is schedulable again");
                nodes.restore(reference, node);
              });
      case ScriptAction.Crash(String name) -> onPod(name, this::crash);
      case ScriptAction.Delete(String name) -> onPod(name, this::delete);
      case ScriptAction.ApiErrors errors -> done(() -> injectApiFault(errors));
      case ScriptAction.Expect _ ->
          throw new IllegalArgumentException("ScriptRunner checks expectations");
      case ScriptAction.Force() -> done(this::force);
      case ScriptAction.OperatorCrash() -> done(env.operator()::crash);
    };
  }

  private static Optional<String> done(Runnable action) {
    action.run();
    return Optional.empty();
  }

  private Optional<String> onNode(String reference, Consumer<String> action) {
    Optional<String> node = nodes.resolve(reference);
    node.ifPresent(action);
    return node.isPresent()
        ? Optional.empty()
        : Optional.of("'" + reference + "' is neither a Kubernetes node nor a scheduled pod");
  }

  private Optional<String> onPod(String name, Consumer<ObjectKey> action) {
    ObjectKey key = new ObjectKey(Kinds.POD, cluster.namespace(), name);
    if (env.kubernetes().store().get(key).isEmpty()) {
      return Optional.of(
          "pod '"
              + name
              + "' does not exist; existing pods: "
              + String.join(
                  ", ", env.user().pods().stream().map(pod -> pod.key().name()).toList()));
    }
    action.accept(key);
    return Optional.empty();
  }

  private void apply(ScriptAction.Apply apply) {
    user(apply.description());
    var _ =
        env.kubernetes()
            .store()
            .edit(
                StoreWriter.USER,
                ObjectKey.of(cluster),
                WriteCondition.ANY,
                whole -> whole.with("spec", apply.spec()));
  }

  private void crash(ObjectKey pod) {
    fault("the Aerospike server in " + pod.name() + " crashes");
    env.aerospike().kill(pod);
    env.kubernetes().crash(pod);
  }

  private void delete(ObjectKey pod) {
    user("deletes pod " + pod.name());
    env.user().delete(Kinds.POD, pod.name());
  }

  private void injectApiFault(ScriptAction.ApiErrors errors) {
    fault(errors.description());
    apiFaults.begin(errors);
    env.engine()
        .after(
            errors.duration(),
            () -> {
              if (apiFaults.isInactive()) {
                endApiFaults();
              }
            });
  }

  private void force() {
    user("runs acko force-reconcile");
    var _ =
        new ForceRetry(new StoreForceRetryRequester(env.kubernetes().store()))
            .force(cluster, env.engine().now());
  }

  private void user(String text) {
    timeline.accept(EventLog.Actor.USER, text);
  }

  private void fault(String text) {
    timeline.accept(EventLog.Actor.FAULT, text);
  }
}
