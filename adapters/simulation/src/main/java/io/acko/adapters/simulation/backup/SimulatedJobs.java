package io.acko.adapters.simulation.backup;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Job controller and the kubelet for the Jobs of backups. A Job has one pod and no retry. */
public final class SimulatedJobs {

  /**
   * The duration of one action of a container, such as one part of a scan. It is longer than the
   * Aerospike nodes need to notice that a node has left.
   */
  private static final Duration ACTION_TIME = Duration.ofSeconds(4);

  /** A deleted pod keeps running this long, as it does while its kubelet is slow. */
  private static final Duration TERMINATION_TIME = Duration.ofSeconds(10);

  /** How long the Job controller waits after the API server has refused a pod. */
  private static final Duration CREATE_BACKOFF = Duration.ofSeconds(10);

  private final SimulationEngine engine;
  private final ObjectStore objects;
  private final SimulatedAerospike aerospike;
  private final SimulatedBackupStore store;
  private final List<String> keys;
  private int pods;

  /** Starts to run Jobs. A scan finds the records that have one of the given keys. */
  public SimulatedJobs(
      SimulationEngine engine,
      ObjectStore objects,
      SimulatedAerospike aerospike,
      SimulatedBackupStore store,
      List<String> keys) {
    this.engine = engine;
    this.objects = objects;
    this.aerospike = aerospike;
    this.store = store;
    this.keys = List.copyOf(keys);
    objects.listen(this::changed);
  }

  private void changed(StoreChange change) {
    StoredObject object = change.after();
    if (change.isOf(Kinds.JOB) && change.kind() == StoreChange.Kind.ADDED) {
      engine.after(Duration.ofMillis(100), () -> live(object).ifPresent(this::createPod));
    } else if (change.isOf(Kinds.JOB_POD)
        && object.terminating()
        && !change.before().terminating()) {
      engine.after(TERMINATION_TIME, () -> remove(object));
    }
  }

  private void createPod(StoredObject job) {
    ObjectKey key = job.key().sibling(Kinds.JOB_POD, job.key().name() + "-" + ++pods);
    JsonObject template = job.spec().map("template");
    JsonObject owner =
        JsonObject.build()
            .put("kind", Kinds.JOB)
            .put("name", job.key().name())
            .put("uid", job.uid().text())
            .put("controller", true)
            .build();
    JsonObject metadata =
        template
            .map("metadata")
            .with("ownerReferences", JsonArray.of(owner))
            .with("finalizers", JsonArray.ofTexts(List.of("kubelet")));
    WriteResponse response =
        objects.create(
            StoreWriter.KUBELET,
            key,
            key.with(template.map("spec")).overlaidBy(JsonObject.of("metadata", metadata)));
    if (response instanceof WriteResponse.Rejected rejected) {
      recordFailedCreate(job, rejected);
      engine.after(CREATE_BACKOFF, () -> live(job).ifPresent(this::createPod));
      return;
    }
    new PodRun(objects.get(key).orElseThrow()).start(0);
  }

  /** Keeps one Event per Job, which quotes the first refusal. */
  private void recordFailedCreate(StoredObject job, WriteResponse.Rejected rejected) {
    JsonObject event =
        JsonObject.build()
            .put("type", "Warning")
            .put("reason", "FailedCreate")
            .put("message", "Error creating: " + rejected.message())
            .put("involvedObject", JsonObject.of("uid", job.uid().text()))
            .build();
    objects.create(StoreWriter.KUBELET, job.key().sibling(Kinds.EVENT, job.uid().text()), event);
  }

  private void remove(StoredObject pod) {
    objects.finish(StoreWriter.KUBELET, pod.key(), pod.uid());
    JsonObject failed = JsonObject.ofTexts(Map.of("type", "Failed", "status", "True"));
    objects.list(Kinds.JOB).stream()
        .filter(job -> pod.owner().equals(Optional.of(job.uid())))
        .findAny()
        .ifPresent(job -> setStatus(job, JsonObject.of("conditions", JsonArray.of(failed))));
  }

  private Optional<StoredObject> live(StoredObject object) {
    return objects.get(object.key()).filter(one -> one.uid().equals(object.uid()));
  }

  private void setStatus(StoredObject object, JsonObject status) {
    objects.updateStatus(
        StoreWriter.KUBELET, object.key(), WriteCondition.ANY, new ObjectStatus.Fields(status));
  }

  /** Runs the containers of a pod in order, and writes its status after every action. */
  private final class PodRun {

    private final StoredObject pod;
    private final List<JsonObject> containers;
    private final JobContainers scripts;

    PodRun(StoredObject pod) {
      this.pod = pod;
      containers = JobContainers.of(pod);
      scripts = new JobContainers(engine, aerospike, store, keys, pod);
    }

    void start(int container) {
      List<Runnable> actions = scripts.actions(containers.get(container));
      if (JobContainers.decides(containers.get(container))) {
        perform(container, actions);
      } else {
        proceed(container, actions);
      }
    }

    private void proceed(int container, List<Runnable> actions) {
      report(
          container,
          "Running",
          JsonObject.of("running", JsonObject.of("startedAt", engine.now().toString())));
      engine.after(ACTION_TIME, () -> live(pod).ifPresent(_ -> perform(container, actions)));
    }

    private void perform(int container, List<Runnable> actions) {
      actions.getFirst().run();
      if (scripts.hasFailed()) {
        report(container, "Failed", terminated(1, scripts.message()));
      } else if (actions.size() > 1) {
        proceed(container, actions.subList(1, actions.size()));
      } else if (container + 1 < containers.size()) {
        start(container + 1);
      } else {
        report(container, "Succeeded", terminated(0, scripts.message()));
      }
    }

    private JsonObject terminated(int exitCode, String message) {
      return JsonObject.of(
          "terminated",
          JsonObject.build().put("exitCode", exitCode).put("message", message).build());
    }

    private void report(int container, String phase, JsonObject state) {
      JsonObject status =
          JsonObject.build()
              .put("name", containers.get(container).get("name"))
              .put("state", state)
              .build();
      String list =
          container + 1 < containers.size() ? "initContainerStatuses" : "containerStatuses";
      setStatus(pod, JsonObject.of("phase", phase).with(list, JsonArray.of(status)));
    }
  }
}
