package io.acko.domain.plan;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.api.Provisional;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A write to the API server or a command to Aerospike nodes, as part of a plan. */
@Provisional
public sealed interface WriteStep {

  /** Returns the object that the step changes or concerns. */
  ObjectRef target();

  /** Returns whether the step takes an Aerospike node out of the cluster. */
  default boolean disrupts() {
    return false;
  }

  /** Returns whether the step removes a database pod, even one whose server is down. */
  default boolean removesPod() {
    return disrupts();
  }

  /**
   * Returns whether an uncached read must confirm the observation before the step runs (ADR 0036).
   * This applies to steps that disrupt a pod, delete an object, change {@code aerospike.conf} or
   * send commands. A scale-up also needs an uncached read, but this method cannot recognize a
   * scale-up from the step alone.
   */
  default boolean requiresFreshRead() {
    return disrupts();
  }

  /**
   * Returns whether the step is best effort. Its failure is reported, but blocks no other step and
   * is not counted by the circuit breaker.
   */
  default boolean isBestEffort() {
    return false;
  }

  /**
   * Turns the failure of a best-effort step into a retry, so that the breaker does not count it.
   */
  default StepOutcome effectiveOutcome(StepOutcome outcome) {
    return isBestEffort()
            && outcome instanceof StepOutcome.Failed(var failure)
            && outcome.retryAfter().isEmpty()
        ? new StepOutcome.Deferred(target() + ": " + failure.message(), Duration.ofMinutes(1))
        : outcome;
  }

  /** Returns the step to run at once after this outcome. Its outcome then stands for both. */
  default Optional<WriteStep> fallback(StepOutcome outcome) {
    return Optional.empty();
  }

  /** A write to the API server. */
  sealed interface ApiWrite extends WriteStep {}

  /**
   * Applies an object with server-side apply.
   *
   * @param expected the UID of the object to update; empty to create it
   * @param version the required resourceVersion, if the manifest contains values that were copied
   *     from the observed object, such as a replica count
   */
  record Apply(Manifest manifest, Optional<Uid> expected, Optional<ResourceVersion> version)
      implements ApiWrite {
    /** Creates the step without a resourceVersion precondition. */
    public Apply(Manifest manifest, Optional<Uid> expected) {
      this(manifest, expected, Optional.empty());
    }

    @Override
    public ObjectRef target() {
      return manifest.ref();
    }

    /**
     * Returns true for an update of a ConfigMap. A pod that starts with a configuration from a
     * stale cache would need another restart.
     */
    @Override
    public boolean requiresFreshRead() {
      return expected.isPresent() && target().kind() == ObjectKind.CONFIG_MAP;
    }
  }

  /** Merges labels and annotations into a pod or a PVC. A null value removes its key. */
  record MergeMetadata(ObjectRef target, JsonObject metadata, WritePrecondition precondition)
      implements ApiWrite {}

  /** Patches the metadata of the cluster resource. */
  record PatchMetadata(ObjectRef target, MetadataPatch patch, WritePrecondition precondition)
      implements ApiWrite {
    /** Returns the step that patches the resource as it was observed. */
    public static PatchMetadata of(ClusterResource resource, MetadataPatch patch) {
      return new PatchMetadata(resource.names().self(), patch, WritePrecondition.of(resource));
    }

    /**
     * Returns true for the removal of a finalizer. Once the finalizer is gone, a PVC that the cache
     * missed would never be deleted.
     */
    @Override
    public boolean requiresFreshRead() {
      return patch instanceof MetadataPatch.RemoveFinalizer;
    }
  }

  /**
   * Deletes an object. The step does not count as a disruption of its own. Examples are a PDB, an
   * empty StatefulSet, a pod whose Aerospike node is down, or the PVC of a pod that was just
   * deleted.
   */
  record Delete(ObjectRef target, WritePrecondition precondition, String reason)
      implements ApiWrite {
    /** Returns the step that deletes the object as it was observed. */
    public static Delete of(ObservedObject object, String reason) {
      return new Delete(object.ref(), WritePrecondition.of(object), reason);
    }

    /** Returns the step that deletes the pod as it was observed. */
    public static Delete of(ObservedPod pod, String reason) {
      return new Delete(pod.ref(), WritePrecondition.of(pod), reason);
    }

    @Override
    public boolean requiresFreshRead() {
      return !ObjectNames.isPreflightPod(target);
    }

    @Override
    public boolean removesPod() {
      return target.kind() == ObjectKind.POD && !ObjectNames.isPreflightPod(target);
    }

    /**
     * Deleting a preflight pod is best effort, because a leftover preflight pod holds no data and
     * delays nothing.
     */
    @Override
    public boolean isBestEffort() {
      return ApiWrite.super.isBestEffort() || ObjectNames.isPreflightPod(target);
    }
  }

  /**
   * Changes only the replica count of a StatefulSet.
   *
   * @param from the current replica count
   */
  record Scale(
      ObjectRef target, int from, int replicas, WritePrecondition precondition, String reason)
      implements ApiWrite {
    @Override
    public boolean disrupts() {
      return replicas < from;
    }
  }

  /**
   * Removes a pod, so that its StatefulSet recreates it.
   *
   * @param method whether the pod is evicted or deleted
   */
  record RestartPod(String pod, WritePrecondition precondition, String reason, RemovalMethod method)
      implements ApiWrite {
    @Override
    public ObjectRef target() {
      return new ObjectRef(ObjectKind.POD, pod);
    }

    @Override
    public boolean disrupts() {
      return true;
    }
  }

  /**
   * Asks for other amounts of CPU and memory through the pod's subresource {@code resize}.
   *
   * @param sizes the amounts to set, by container
   * @param note the pod's annotation for this resize
   */
  record ResizePod(
      String pod, Map<String, ContainerSize> sizes, ResizeNote note, WritePrecondition precondition)
      implements ApiWrite {
    /** The failures that say nothing about whether the pod can be resized. */
    private static final Set<FailureReason> INCONCLUSIVE =
        Set.of(
            FailureReason.UNAUTHORIZED,
            FailureReason.THROTTLED,
            FailureReason.WEBHOOK_UNAVAILABLE,
            FailureReason.API_SERVER_ERROR,
            FailureReason.TIMEOUT,
            FailureReason.UNREACHABLE,
            FailureReason.UNEXPECTED);

    public ResizePod {
      sizes = ImmutableSortedMap.copyOf(new TreeMap<>(sizes));
    }

    @Override
    public ObjectRef target() {
      return new ObjectRef(ObjectKind.POD, pod);
    }

    /** Returns the strategic merge patch of the pod's spec. */
    public JsonObject spec() {
      return JsonObject.of(
          "containers",
          JsonArray.of(
              sizes.entrySet().stream()
                  .map(
                      one ->
                          JsonObject.of("name", one.getKey())
                              .with("resources", one.getValue().resources()))
                  .toList()));
    }

    /** A refusal is no failure, because a restart applies the change instead. */
    @Override
    public Optional<WriteStep> fallback(StepOutcome outcome) {
      return outcome
          .countedFailure()
          .filter(failure -> !INCONCLUSIVE.contains(failure.reason()))
          // At first, a quota may still count the preflight pod.
          .filter(failure -> failure.reason() != FailureReason.QUOTA_EXCEEDED || note.attempt() > 1)
          .map(failure -> note.refused(failure.message()).text())
          .map(text -> new Annotate(target(), ResizeNote.ANNOTATION, text, precondition));
    }
  }

  /** How a pod is removed. */
  enum RemovalMethod {
    /** Uses the eviction API, which respects a PDB that the user manages. */
    EVICT,
    /**
     * Deletes the pod directly, because the operator's own PDB blocks all evictions at this stage
     * of a restart.
     */
    DELETE,
    /** Removes the pod object without waiting for the kubelet. Its containers may still run. */
    FORCE
  }

  /**
   * Annotates a pod after its Aerospike node has applied a dynamic change.
   *
   * @param configHash the hash of the configuration that the pod now has
   * @param settings all values that the pod's server must get at its next start
   * @param avoidsRestart whether the pod has the whole change. If false, the pod stays outdated
   */
  record RecordSettings(
      String pod,
      String configHash,
      AppliedSettings settings,
      boolean avoidsRestart,
      WritePrecondition precondition)
      implements ApiWrite {
    /** Returns the annotations to set on the pod. */
    public Map<String, String> annotations() {
      return ImmutableSortedMap.copyOf(
          new TreeMap<>(
              Map.of(
                  ObjectNames.CONFIG_HASH,
                  configHash,
                  ObjectNames.APPLIED_SETTINGS,
                  settings.text(),
                  ObjectNames.DYNAMIC_CONFIG_RUN_ID,
                  settings.runId())));
    }

    @Override
    public ObjectRef target() {
      return new ObjectRef(ObjectKind.POD, pod);
    }
  }

  /**
   * Sets an annotation on a pod, PVC or StatefulSet. It requires the observed UID and
   * resourceVersion, because a concurrent change may invalidate the value.
   */
  record Annotate(ObjectRef target, String annotation, String value, WritePrecondition precondition)
      implements ApiWrite {
    /** Returns the step that annotates the object as it was observed. */
    public static Annotate of(ObservedObject object, String annotation, String value) {
      return new Annotate(object.ref(), annotation, value, WritePrecondition.of(object));
    }

    /** Returns the step that annotates the pod as it was observed. */
    public static Annotate of(ObservedPod pod, String annotation, String value) {
      return new Annotate(pod.ref(), annotation, value, WritePrecondition.of(pod));
    }

    /**
     * Returns whether this write is a fence. Its only purpose is then to change the
     * resourceVersion, so that the API server rejects a delayed request of a cancelled disruption
     * (ADR 0047).
     */
    public boolean isFence() {
      return annotation.equals(ObjectNames.FENCED_VERSION);
    }
  }

  /**
   * Sets the pod's {@code acko.io/aerospike-ready} readiness gate condition and, in the same write,
   * the annotation that its readiness probe reads.
   *
   * @param satisfied whether the gate is satisfied
   * @param reason the CamelCase condition reason
   * @param message the condition message; may be empty
   * @param at the transition time, in whole seconds
   * @param uid the pod's UID. There is no resourceVersion precondition, because the kubelet updates
   *     the pod often
   */
  record SetReadinessGate(
      String pod, boolean satisfied, String reason, String message, Instant at, Uid uid)
      implements ApiWrite {
    /** Returns the value of {@link ObjectNames#READINESS_GATE_STATE}. */
    public String state() {
      return satisfied ? ObjectNames.GATE_OPEN : ObjectNames.GATE_CLOSED;
    }

    @Override
    public ObjectRef target() {
      return new ObjectRef(ObjectKind.POD, pod);
    }

    @Override
    public boolean isBestEffort() {
      return true;
    }
  }

  /**
   * Sends info commands to running Aerospike nodes.
   *
   * @param target the cluster resource that the nodes belong to
   */
  record SendInfoCommands(
      ObjectRef target, List<AerospikeEndpoint> nodes, List<AdminCommand> commands)
      implements WriteStep {
    public SendInfoCommands {
      nodes = List.copyOf(nodes);
      commands = List.copyOf(commands);
    }

    /**
     * Some commands may fail without harm. If setting {@code min-cluster-size} fails, the next
     * reconcile reads the old value, and a disruption that needs the new value waits. A truncation
     * is sent again until it is in effect.
     */
    @Override
    public boolean isBestEffort() {
      return commands.stream().anyMatch(AdminCommand.CorrectMinClusterSize.class::isInstance)
          || commands.stream().anyMatch(AdminCommand.Truncate.class::isInstance)
          || commands.stream().anyMatch(AdminCommand.DiscardNamespace.class::isInstance);
    }

    @Override
    public boolean requiresFreshRead() {
      return true;
    }
  }
}
