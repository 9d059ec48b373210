package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Values that the API server drops, defaults or normalizes must not look like drift. */
@WithControlPlane
class ApiServerNormalizationTest {
  private static final String NAME = "memory-3";

  private static final String ODD =
      """
      podSpec:
          tolerations: [{key: a, operator: Exists, effect: "", value: ""}]
          securityContext: {seLinuxOptions: {level: ""}}
          affinity: {nodeAffinity: {}, podAffinity: {}}
          sidecars:
            - name: side
              image: busybox
              imagePullPolicy: ""
              tty: false
              ports: [{containerPort: 80, hostPort: 0, name: "", protocol: ""}]
              env: [{name: EMPTY, value: ""}]
              resources: {requests: {cpu: ".5", memory: "1e9", ephemeral-storage: 1024Mi}}
              volumeMounts: [{name: aerospike-config, mountPath: /x, readOnly: false}]
              livenessProbe:
                {initialDelaySeconds: 0, timeoutSeconds: 0, tcpSocket: {port: 80}}
      """;

  @Test
  @Tag("B124")
  void completesAndWritesNothingMore(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(Files.readString(Path.of("samples/memory-3.yaml")).replace("podSpec:\n", ODD));
      rig.awaitPhase(NAME, "Completed");
      IdleAssertions.advance(rig, 4); // past the stability window, after which the PDB opens
      AuditLog.Mark quiet = controlPlane.auditLog().mark();
      IdleAssertions.advance(rig, 5);
      assertThat(rig.writes(quiet)).isEmpty();
    }
  }
}
