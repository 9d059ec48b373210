package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the permissions printed by {@code acko rbac} are sufficient. */
@WithControlPlane
class RbacSufficiencyTest {
  private static final int FORBIDDEN = 403;
  private static final String NAME = ClusterUnderLoad.NAME;
  private static final String OTHER_IMAGE = "aerospike:ce-8.2.0.3";
  private static final String NO_IMAGE = "aerospike:ce-8.2.0.99";
  private static final PodHooks HOOKS =
      new PodHooks(
          _ -> new ServerBehaviour.Normal(),
          _ -> Optional.empty(),
          image -> !image.endsWith(NO_IMAGE));

  /**
   * Covers the creation, a dynamic change, a rolling restart, a pod that fails to start, a rack
   * change and the deletion. The API server also enforces the permission for owner references.
   */
  @Test
  @Tag("B172")
  @Tag("B173")
  @Tag("F015")
  @Tag("F160")
  void everyKindOfChangeCompletesWithoutForbiddenRequests(ControlPlane controlPlane) {
    try (OperatorFixture rig = OperatorFixture.withAcceleratedTiming(controlPlane, HOOKS)) {
      List<AuditEntry> asked =
          requestsDuring(
              rig,
              () -> {
                reach(rig, two("", "aerospike:ce-8.2.0.2", 16_000));
                reach(rig, two("", "aerospike:ce-8.2.0.2", 20_000));
                reach(rig, two("  disablePDB: true\n", OTHER_IMAGE, 20_000));
                rig.applyText(two("  lifecycle: {preflight: false}\n", NO_IMAGE, 20_000));
                rig.awaitStatus(
                    NAME,
                    "a stopped rolling restart",
                    r -> r.condition(NAME, "DisruptionBlocked").equals("True/RestartFailed"));
                reach(rig, two("", OTHER_IMAGE, 20_000));
                reach(rig, two("  rackConfig: {racks: [{id: 1}]}\n", OTHER_IMAGE, 20_000));
                rig.clusters().inNamespace(rig.namespace.name()).withName(NAME).delete();
                rig.awaitGone(NAME);
              });

      assertThat(asked).filteredOn(entry -> entry.responseCode() == FORBIDDEN).isEmpty();
      assertThat(asked)
          .filteredOn(entry -> entry.isWrite() && entry.responseCode() < 300)
          .extracting(RbacSufficiencyTest::what)
          .contains(
              "create pods",
              "patch pods",
              "delete pods",
              "create pods/eviction",
              "delete poddisruptionbudgets",
              "patch statefulsets",
              "delete statefulsets",
              "delete configmaps");
    }
  }

  /** Only an Event of the StatefulSet controller has the cause. */
  @Test
  void statusNamesWhyAPodCannotBeCreated(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(
          ClusterUnderLoad.yaml("  podSpec:\n", "  podSpec:\n    priorityClassName: missing\n"));

      rig.awaitStatus(
          NAME, "a rejected pod", r -> r.condition(NAME, "Degraded").equals("True/PodNotCreated"));

      assertThat(rig.status(NAME, "phaseReason"))
          .contains(
              "StatefulSet " + NAME + "-0 cannot create it", "no PriorityClass with name missing");
    }
  }

  /** Only a change of the scheduling constraints reads PriorityClasses and ResourceQuotas. */
  @Test
  void changeToAMissingPriorityClassWaits(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      reach(rig, ClusterUnderLoad.yaml());

      rig.applyText(
          ClusterUnderLoad.yaml("  podSpec:\n", "  podSpec:\n    priorityClassName: missing\n"));

      rig.awaitStatus(
          NAME,
          "a change that waits",
          r -> r.status(NAME, "phaseReason").contains("PriorityClass missing does not exist"));
    }
  }

  /** Returns the operator's API requests during an action. */
  private static List<AuditEntry> requestsDuring(OperatorFixture rig, Runnable whatIsDone) {
    AuditLog.Mark begin = rig.controlPlane.auditLog().mark();
    whatIsDone.run();
    return rig.controlPlane.auditLog().entriesAfter(begin).stream()
        .filter(entry -> entry.user().equals(rig.role.user()))
        .toList();
  }

  private static void reach(OperatorFixture rig, String yaml) {
    rig.applyText(yaml);
    ClusterUnderLoad.awaitConverged(rig);
  }

  /** Returns a two-node cluster with dynamic configuration enabled. */
  private static String two(String racks, String image, int files) {
    return ClusterUnderLoad.yaml(
        "  size: 3\n",
        "  size: 2\n  enableDynamicConfigUpdate: true\n" + racks,
        "aerospike:ce-8.2.0.2",
        image,
        "    service:\n",
        "    service:\n      proto-fd-max: " + files + "\n");
  }

  private static String what(AuditEntry entry) {
    String part = entry.subresource().isEmpty() ? "" : "/" + entry.subresource();
    // A server-side apply that creates an object is audited as a patch, but needs "create".
    String verb = entry.responseCode() == HttpURLConnection.HTTP_CREATED ? "create" : entry.verb();
    return verb + " " + entry.resource() + part;
  }
}
