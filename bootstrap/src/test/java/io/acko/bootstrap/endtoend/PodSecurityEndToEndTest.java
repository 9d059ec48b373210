package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the pods against the Pod Security Standards. */
@WithControlPlane
class PodSecurityEndToEndTest {

  @Test
  @Tag("F086")
  void podsMeetRestrictedAndAsRootMeetBaseline(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      enforce(rig, "baseline");
      rig.applyText(yaml("root", "podSpec: {securityContext: {runAsUser: 0}}"));
      rig.awaitPhase("root", "Completed");

      enforce(rig, "restricted");
      rig.applyText(yaml("usual", ""));
      rig.awaitPhase("usual", "Completed");

      assertThat(pods(rig)).hasSize(4).allMatch(PodSecurityEndToEndTest::gainsNothing);
    }
  }

  private static List<Pod> pods(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems();
  }

  private static boolean gainsNothing(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .allMatch(one -> !one.getSecurityContext().getAllowPrivilegeEscalation());
  }

  private static void enforce(OperatorFixture rig, String level) {
    rig.client
        .namespaces()
        .withName(rig.namespace.name())
        .edit(
            now ->
                new NamespaceBuilder(now)
                    .editMetadata()
                    .addToLabels("pod-security.kubernetes.io/enforce", level)
                    .endMetadata()
                    .build());
  }

  private static String yaml(String name, String more) {
    return """
    apiVersion: acko.io/v1alpha1
    kind: AerospikeCluster
    metadata:
      name: %s
    spec:
      size: 2
      image: aerospike:ce-8.1.1.1
      monitoring: {enabled: true}
      storage:
        volumes:
          - name: data
            initMethod: deleteFiles
            source:
              persistentVolume: {size: 1Gi}
            aerospike: {path: /opt/aerospike/data}
      %s
      aerospikeConfig:
        namespaces:
          - name: test
            replication-factor: 2
            storage-engine: {type: device, file: /opt/aerospike/data/t.dat, filesize: 1G}
    """
        .formatted(name, more);
  }
}
