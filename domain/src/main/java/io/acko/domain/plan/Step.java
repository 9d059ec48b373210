package io.acko.domain.plan;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One step of a plan. */
public sealed interface Step {

  /** What it is done to, or what it is about. */
  ObjectRef target();

  /** Whether it takes a node away from the cluster. */
  default boolean disrupts() {
    return false;
  }

  /**
   * Whether it is done only while what was seen is what is stored: it takes a pod, removes an
   * object for good, changes the file of servers or gives them orders (ADR 0036). Of a rack that
   * grows only the view can tell.
   */
  default boolean restsOnTheView() {
    return disrupts();
  }

  /**
   * Whether nothing rests on it: it keeps no other step from running, and its failure is told and
   * counts as none of the cluster's.
   */
  default boolean isAside() {
    return target().kind().isLookedUp();
  }

  /**
   * Turns the failure of a best-effort step into a retry, so that the breaker does not count it.
   */
  default StepOutcome effectiveOutcome(StepOutcome outcome) {
    return isAside() && outcome instanceof StepOutcome.Failed(var failure)
        ? new StepOutcome.Deferred(target() + ": " + failure.message(), Duration.ofMinutes(1))
        : outcome;
  }

  /** A write to the API server. */
  sealed interface OnObject extends Step {}

  /**
   * Server-side apply of a whole object.
   *
   * @param expected the UID of the object that is to be changed; absent when it is to be created
   * @param version the one it has to be in still, where the manifest repeats what was seen of it
   */
  record Apply(Manifest manifest, Optional<Uid> expected, Optional<ResourceVersion> version)
      implements OnObject {
    /** In whatever version the object is. */
    public Apply(Manifest manifest, Optional<Uid> expected) {
      this(manifest, expected, Optional.empty());
    }

    @Override
    public ObjectRef target() {
      return manifest.ref();
    }

    /** A pod that starts with the file of an old view would have to be restarted once more. */
    @Override
    public boolean restsOnTheView() {
      return expected.isPresent() && target().kind() == ObjectKind.CONFIG_MAP;
    }
  }

  /** A small change of the cluster resource's own metadata. */
  record PatchMetadata(ObjectRef target, MetadataPatch amendment, WritePrecondition precondition)
      implements OnObject {
    /** Without its finalizer a cluster is gone, and nobody deletes a claim that was not seen. */
    @Override
    public boolean restsOnTheView() {
      return amendment instanceof MetadataPatch.RemoveFinalizer;
    }
  }

  /**
   * Deletion of an object whose loss disrupts nothing more: a PodDisruptionBudget, an empty
   * StatefulSet, a pod whose server does not run, the claim of a pod that was just taken.
   */
  record Delete(ObjectRef target, WritePrecondition precondition, String why) implements OnObject {
    @Override
    public boolean restsOnTheView() {
      return true;
    }
  }

  /**
   * Another number of pods for a StatefulSet, of which nothing else is changed.
   *
   * @param from how many it has
   */
  record Scale(ObjectRef target, int from, int replicas, WritePrecondition precondition, String why)
      implements OnObject {
    @Override
    public boolean disrupts() {
      return replicas < from;
    }
  }

  /**
   * Taking a pod away, so that its StatefulSet makes it anew.
   *
   * @param manner who is asked besides the gate
   */
  record RestartPod(String pod, WritePrecondition precondition, String why, Method manner)
      implements OnObject {
    @Override
    public ObjectRef target() {
      return new ObjectRef(ObjectKind.POD, pod);
    }

    @Override
    public boolean disrupts() {
      return true;
    }
  }

  /** How a pod is taken. */
  enum Method {
    /** Through the eviction API: somebody else's budget may guard the pod. */
    EVICTED,
    /**
     * By deletion: the budget is the operator's own, and closed to all others by now. The eviction
     * API knows one budget for a pod and no other.
     */
    DELETED
  }

  /**
   * A pod is recorded to run with a configuration, after its server was read to have taken it.
   *
   * @param configHash of that configuration
   * @param process in which it was: the next run of the container starts with its file again
   */
  record RecordConfigHash(
      String pod, String configHash, String process, WritePrecondition precondition)
      implements OnObject {
    @Override
    public ObjectRef target() {
      return new ObjectRef(ObjectKind.POD, pod);
    }
  }

  /**
   * One annotation of a pod, a claim or a StatefulSet, of the very object in the very version that
   * was seen: whoever changed it meanwhile may have written what this rests on.
   */
  record Annotate(ObjectRef target, String annotation, String value, WritePrecondition precondition)
      implements OnObject {

    /** Whether it is written only to end that version (ADR 0047). */
    public boolean revokes() {
      return annotation.equals(ObjectNames.REVOKED_VERSION);
    }
  }

  /**
   * The word for which Kubernetes waits, or which it has, before it calls a pod ready. It is the
   * operator's own condition in the pod's status: nothing is taken and nothing else is changed.
   *
   * @param holds whether the pod may be called ready
   * @param why CamelCase, for the condition
   * @param message for a person; empty where the reason says all
   * @param at since when, in whole seconds as Kubernetes tells times
   * @param uid of the very pod; its version moves with each word of its kubelet
   */
  record SetReadinessGate(
      String pod, boolean holds, String why, String message, Instant at, Uid uid)
      implements OnObject {
    @Override
    public ObjectRef target() {
      return new ObjectRef(ObjectKind.POD, pod);
    }

    @Override
    public boolean isAside() {
      return true;
    }
  }

  /**
   * Orders given to running servers, of which nothing is stored.
   *
   * @param target the cluster resource on whose behalf
   */
  record SendInfoCommands(
      ObjectRef target, List<AerospikeEndpoint> nodes, List<AdminCommand> orders) implements Step {
    public SendInfoCommands {
      nodes = List.copyOf(nodes);
      orders = List.copyOf(orders);
    }

    @Override
    public boolean restsOnTheView() {
      return true;
    }
  }
}
