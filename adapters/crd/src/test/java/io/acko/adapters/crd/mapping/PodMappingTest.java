package io.acko.adapters.crd.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.PodSize;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Reason;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodMappingTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata:
        name: db-2-0
        uid: u1
        resourceVersion: "17"
        labels: {acko.io/rack: "2", controller-revision-hash: db-2-abc}
        annotations: {acko.io/config-hash: c1, acko.io/podspec-hash: p1}
      spec:
        containers:
        - {name: sidecar, image: other:1, ports: [{name: service, containerPort: 9}]}
        - name: aerospike-server
          image: aerospike:ce-8.1.2.0
          ports: [{name: fabric, containerPort: 3001}, {name: service, containerPort: 4000}]
      """;

  /** The server container is not the first one in this pod. */
  @ParameterizedTest
  @CsvSource({"1, '', false", "2, '', true", "2, missing, false", "3, missing, true"})
  void countsRestartsWhateverTheExitCodeButNoReportOfMissingData(
      int restarts, String report, boolean isLoop) {
    String pod =
        """
        {spec: {nodeName: a, containers: [{name: aerospike-server}]},
         status: {phase: Running, containerStatuses: [{name: aerospike-server, ready: false, restartCount: %d,
           state: {running: {}}, lastState: {terminated: {exitCode: 0, message: "%s"}}}]}}
        """
            .formatted(restarts, report.isEmpty() ? "" : PodProblem.DATA_MISSING);

    assertThat(PodMapping.read(Doc.of(pod)).isRestartingAgain()).isEqualTo(isLoop);
  }

  @Test
  @Tag("B127")
  void mapsReadyPod() {
    ObservedPod pod =
        read(
            """
            status:
              phase: Running
              podIP: 10.0.0.7
              hostIP: 192.168.0.1
              conditions:
              - {type: acko.io/aerospike-ready, status: "True"}
              - {type: Ready, status: "True", lastTransitionTime: "2026-01-02T03:04:05Z"}
              containerStatuses:
              - {name: aerospike-server, ready: true, state: {running: {}}}
            """);

    assertThat(pod)
        .isEqualTo(
            new ObservedPod(
                "db-2-0",
                new Uid("u1"),
                new ResourceVersion("17"),
                2,
                false,
                false,
                new ObservedPod.Revision(
                    Optional.of("db-2-abc"),
                    "aerospike:ce-8.1.2.0",
                    "c1",
                    "p1",
                    "",
                    "",
                    "",
                    List.of()),
                new ObservedPod.Network(
                    Optional.empty(),
                    Optional.of("10.0.0.7"),
                    Optional.of("192.168.0.1"),
                    4000,
                    Optional.empty(),
                    false,
                    Optional.empty()),
                new ObservedPod.Containers(
                    ServerContainerState.READY,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    /* reportedMissingData= */ false,
                    /* hasSurplusScript= */ false,
                    /* awaitsResponse= */ false,
                    /* hasRoomForAgent= */ true,
                    /* restarts= */ 0),
                new ObservedPod.Readiness(true, Optional.empty(), false, true, false, false),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of("acko.io/rack", "2", "controller-revision-hash", "db-2-abc"),
                new PodSize(
                    "",
                    Optional.empty(),
                    Map.of("aerospike-server", ContainerSize.NONE, "sidecar", ContainerSize.NONE),
                    Map.of(),
                    Set.of(),
                    false,
                    Optional.empty(),
                    Optional.empty())));
  }

  @Test
  void reportOfMissingDataIsNoCrashAndLastsUntilTheNextTermination() {
    String status =
        """
        status:
          phase: Running
          containerStatuses:
          - name: aerospike-server
            state: %s
            lastState: {terminated: {exitCode: 0, message: "%s /data/test.dat"}}
        """;

    ObservedPod waiting = read(status.formatted("{running: {}}", PodProblem.DATA_MISSING));
    ObservedPod killed =
        read(status.formatted("{terminated: {exitCode: 137}}", PodProblem.DATA_MISSING));

    assertThat(waiting.containers().reportedMissingData()).isTrue();
    assertThat(waiting.problem()).isEmpty();
    assertThat(killed.containers().reportedMissingData()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          state: %s                                                                     | true  | ABSENT | false
          state: {waiting: {reason: CrashLoopBackOff}}, lastState: %s                   | true  | ABSENT | false
          state: {waiting: {reason: CrashLoopBackOff}}, lastState: %s                   | false | ENDED  | true
          state: {waiting: {reason: CrashLoopBackOff}}, lastState: %s, restartCount: 2  | true  | ENDED  | true
          state: {waiting: {}}, lastState: %s, restartCount: 1, containerID: next       | true  | ABSENT | false
          state: {waiting: {reason: CrashLoopBackOff}}, lastState: %s, restartCount: 1, containerID: ended | true | ENDED | true
          state: {waiting: {reason: ErrImagePull}}, lastState: %s                       | true  | ABSENT | true
          """)
  void onlyTheFirstRunEndsAsPlanned(
      String status, boolean reports, ServerContainerState server, boolean fails) {
    String end =
        "{terminated: {exitCode: 0, containerID: ended, message: '%s'}}"
            .formatted(reports ? PodProblem.DATA_MISSING : "");

    ObservedPod pod =
        read(
            "status: {phase: Running, containerStatuses: [{name: aerospike-server, %s}]}"
                .formatted(status.formatted(end)));

    assertThat(pod.server()).isEqualTo(server);
    assertThat(pod.problem().isPresent()).isEqualTo(fails);
  }

  @Test
  void unreadyPodHasTransitionTime() {
    ObservedPod pod =
        read(
            """
            status:
              phase: Running
              conditions:
              - {type: Ready, status: "False", lastTransitionTime: "2026-01-02T03:04:05+01:00"}
            """);

    assertThat(pod.ready()).isFalse();
    assertThat(pod.readiness().notReadySince()).contains(Instant.parse("2026-01-02T02:04:05Z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          READY   | {phase: Running, containerStatuses: [{name: aerospike-server, ready: true, state: {running: {}}}]}
          RUNNING | {phase: Running, containerStatuses: [{name: aerospike-server, ready: false, state: {running: {}}}]}
          ENDED   | {phase: Running, containerStatuses: [{name: aerospike-server, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}}]}
          ENDED   | {phase: Running, containerStatuses: [{name: aerospike-server, state: {terminated: {exitCode: 1}}}]}
          ENDED   | {phase: Failed}
          ABSENT  | {phase: Pending}
          ABSENT  | {phase: Pending, containerStatuses: [{name: aerospike-server, restartCount: 0, state: {waiting: {reason: ErrImagePull}}}]}
          UNKNOWN | {phase: Unknown}
          UNKNOWN | {phase: Running}
          UNKNOWN | {phase: Running, reason: NodeLost, containerStatuses: [{name: aerospike-server, ready: true, state: {running: {}}}]}
          UNKNOWN | {phase: Running, conditions: [{type: Ready, status: Unknown}], containerStatuses: [{name: aerospike-server, ready: true, state: {running: {}}}]}
          UNKNOWN | {phase: Running, conditions: [{type: Ready, status: "False"}, {type: ContainersReady, status: "True"}], containerStatuses: [{name: aerospike-server, ready: true, state: {running: {}}}]}
          READY   | {phase: Running, conditions: [{type: Ready, status: "False"}, {type: ContainersReady, status: "False"}], containerStatuses: [{name: sidecar, ready: false}, {name: aerospike-server, ready: true, state: {running: {}}}]}
          """)
  void mapsServerContainerState(ServerContainerState desired, String status) {
    assertThat(read("status: " + status + "\n").server()).isEqualTo(desired);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | [{name: aerospike-volumes, state: {terminated: {exitCode: 0}}}]
          false | [{name: aerospike-volumes, state: {terminated: {exitCode: 1}}}]
          false | [{name: aerospike-volumes, state: {running: {}}}]
          false | [{name: aerospike-volumes, lastState: {terminated: {exitCode: 0}}, state: {waiting: {}}}]
          false | [{name: aerospike-init, state: {terminated: {exitCode: 0}}}]
          false | []
          """)
  void volumesAreInitializedAfterSuccessfulExit(boolean carriedOut, String containers) {
    String marked =
        POD.replace(
            "annotations: {",
            "annotations: {acko.io/volume-init-id: m, acko.io/volume-init-command: prep, ");
    String status = "status: {phase: Pending, initContainerStatuses: " + containers + "}\n";

    assertThat(PodMapping.read(YAML.unmarshal(marked + status, Pod.class)).volumes())
        .contains(new ObservedVolumeInit("m", "prep", carriedOut, Optional.empty()));
    assertThat(read(status).volumes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0123456789abcdef, 0, '', c1+0123456789abcdef",
    "no 0123456789abcdef, 0, '', c1",
    "0123456789abcdef, 1, '', c1",
    "0123456789abcdef, 0, run-1, c1"
  })
  void usesCopiedConfigHashUntilDynamicChange(
      String message, int exit, String changedIn, String hash) {
    String status =
        "status: {initContainerStatuses: [{name: aerospike-init, state: {terminated:"
            + " {exitCode: %d, message: '%s'}}}]}".formatted(exit, message);
    Pod pod = YAML.unmarshal(POD + status, Pod.class);
    pod.getMetadata().getAnnotations().put("acko.io/dynamic-config-run-id", changedIn);

    assertThat(PodMapping.read(pod).revision().configHash()).isEqualTo(hash);
  }

  @Test
  void reportsTheAddressesThatTheInitContainerUsed() {
    ObservedPod pod =
        read(
            "status: {initContainerStatuses: [{name: aerospike-init, state: {terminated:"
                + " {exitCode: 0, message: '0123456789abcdef MY_ACCESS_PORT=31000'}}}]}");

    assertThat(pod.network().advertisedAddresses()).contains("MY_ACCESS_PORT=31000");
    assertThat(pod.revision().configHash()).isEqualTo("c1+0123456789abcdef");
  }

  @Test
  void usesIpv4AddressesOfDualStackPod() {
    ObservedPod pod =
        read(
            "status: {podIP: 'fd00::7', podIPs: [{ip: 'fd00::7'}, {ip: 10.0.0.7}],"
                + " hostIP: 'fd01::1', hostIPs: [{ip: 'fd01::1'}, {ip: 192.168.0.1}]}");

    assertThat(pod.network().podIp()).contains("10.0.0.7");
    assertThat(pod.network().hostIp()).contains("192.168.0.1");
  }

  @Test
  void falseReadinessGateDoesNotAffectServerState() {
    String gated =
        POD.replace("spec:\n", "spec:\n  readinessGates: [{conditionType: lb/healthy}]\n");
    String status =
        "status: {phase: Running, conditions: [{type: Ready, status: \"False\"}, {type:"
            + " ContainersReady, status: \"True\"}], containerStatuses: [{name: aerospike-server,"
            + " ready: true, state: {running: {}}}]}\n";
    assertThat(PodMapping.read(YAML.unmarshal(gated + status, Pod.class)).server())
        .isEqualTo(ServerContainerState.READY);
  }

  /** The kubelet updates Ready shortly after a gate. The node controller does so much later. */
  @ParameterizedTest
  @CsvSource({
    "12:00:05, 12:00:09, UNKNOWN",
    "12:00:05, 12:00:05, READY",
    "12:00:05, 12:00:01, READY"
  })
  void recentlyPassedGateDoesNotMeanUnreachableKubelet(
      String gate, String ready, ServerContainerState desired) {
    String gated =
        POD.replace(
            "spec:\n", "spec:\n  readinessGates: [{conditionType: acko.io/aerospike-ready}]\n");
    String status =
        "status: {phase: Running, conditions: [{type: Ready, status: \"False\","
            + " lastTransitionTime: \"2026-01-02T%sZ\"}, {type: ContainersReady, status: \"True\"},"
            + " {type: acko.io/aerospike-ready, status: \"True\", lastTransitionTime:"
            + " \"2026-01-02T%sZ\"}], containerStatuses: [{name: aerospike-server, ready: true,"
            + " state: {running: {}}}]}\n";
    ObservedPod pod =
        PodMapping.read(YAML.unmarshal(gated + status.formatted(ready, gate), Pod.class));
    assertThat(pod.server()).isEqualTo(desired);
    assertThat(pod.readiness().hasGate()).isTrue();
  }

  @Test
  void terminatedPodIsNotReady() {
    assertThat(
            read("status: {phase: Succeeded, conditions: [{type: Ready, status: \"True\"}]}")
                .ready())
        .isFalse();
  }

  @Test
  void mapsMinimalPod() {
    ObservedPod pod =
        PodMapping.read(
            YAML.unmarshal(
                "kind: Pod\nmetadata: {name: p, uid: u, resourceVersion: '1'}", Pod.class));

    assertThat(pod.network().servicePort()).isEqualTo(3000);
    assertThat(pod.network().podIp()).isEmpty();
    assertThat(pod.problem()).isEmpty();
    assertThat(pod.ready()).isFalse();
  }

  @Test
  void deletedPodIsTerminating() {
    Pod pod = YAML.unmarshal(POD, Pod.class);
    pod.getMetadata().setDeletionTimestamp("2026-01-02T03:04:05Z");

    assertThat(PodMapping.read(pod).terminating()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"30, false", "0, true"})
  void podWithoutAGracePeriodIsForceDeleted(long seconds, boolean forceDeleted) {
    Pod pod = YAML.unmarshal(POD, Pod.class);
    pod.getMetadata().setDeletionTimestamp("2026-01-02T03:04:05Z");
    pod.getMetadata().setDeletionGracePeriodSeconds(seconds);

    assertThat(PodMapping.read(pod).forceDeleted()).isEqualTo(forceDeleted);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {waiting: {reason: ContainerCreating}} |
          {waiting: {reason: ImagePullBackOff, message: "no such image"}} | ImagePullBackOff: s: cannot pull image i:1
          {waiting: {reason: ErrImagePull, message: "rpc error"}} | ImagePullBackOff: s: cannot pull image i:1
          {running: {}} |
          {terminated: {exitCode: 0, reason: Completed}} |
          {terminated: {exitCode: 137, reason: OOMKilled}} | OOMKilled: s, exit code 137
          {terminated: {exitCode: 1}} | CrashLoopBackOff: s, exit code 1
          """)
  void classifiesContainerProblems(String state, String expected) {
    assertThat(
            read("status: {containerStatuses: [{name: s, image: 'i:1', state: " + state + "}]}")
                .problem())
        .isEqualTo(Optional.ofNullable(expected));
  }

  @Test
  void crashLoopReportsLastExitCode() {
    assertThat(
            read("""
            status:
              initContainerStatuses:
              - {name: init, state: {terminated: {exitCode: 0}}}
              containerStatuses:
              - name: aerospike-server
                state: {waiting: {reason: CrashLoopBackOff, message: back-off 10s}}
                lastState: {terminated: {exitCode: 1}}
            """)
                .problem())
        .hasValue("CrashLoopBackOff: aerospike-server, exit code 1");
  }

  @Test
  void crashLoopReportsCriticalLogLine() {
    assertThat(
            read("""
            status:
              containerStatuses:
              - name: aerospike-server
                state: {waiting: {reason: CrashLoopBackOff, message: back-off 10s}}
                lastState:
                  terminated:
                    exitCode: 1
                    message: |
                      INFO (config): beginning
                      CRITICAL (config): (cfg.c:1) line 37 :: 'rack-id' is enterprise-only
                      WARNING (as): SIGINT received, aborting
                      WARNING (as): startup was not complete, exiting immediately
            """)
                .problem())
        .hasValue(
            "CrashLoopBackOff: aerospike-server, exit code 1: CRITICAL (config): (cfg.c:1) line 37"
                + " :: 'rack-id' is enterprise-only");
  }

  @ParameterizedTest
  @CsvSource({"false, 'OOMKilled: aerospike-server, exit code 137'", "true,"})
  void failureLastsUntilTheNextRunIsReady(boolean ready, String problem) {
    String status =
        "status: {containerStatuses: [{name: aerospike-server, started: true, ready: %s, state: {running: {}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]}";

    assertThat(read(status.formatted(ready)).problem()).isEqualTo(Optional.ofNullable(problem));
  }

  @Test
  void fallsBackToLastLogLine() {
    assertThat(
            read("status: {containerStatuses: [{name: aerospike-init, state: {terminated: {exitCode: 2,"
                    + " message: \"one\\ntwo\\n\\n\"}}}]}")
                .problem())
        .hasValue("CrashLoopBackOff: aerospike-init, exit code 2: two");
  }

  @Test
  void reportsUnschedulableReason() {
    assertThat(
            read("""
            status:
              phase: Pending
              conditions:
              - type: PodScheduled
                status: "False"
                reason: Unschedulable
                message: "0/3 nodes are available"
            """)
                .problem())
        .hasValue("Unschedulable: 0/3 nodes are available");
  }

  @Test
  void reportsEvictionReason() {
    assertThat(read("status: {phase: Failed, reason: Evicted, message: low on memory}").problem())
        .hasValue("Evicted: low on memory");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POD_REFUSED     | reason: OutOfcpu, message: not enough
          POD_REFUSED     | reason: Evicted, message: "Pod was rejected: disk", containerStatuses: [{name: a}]
          POD_NOT_STARTED | reason: Evicted, message: low on memory, containerStatuses: [{name: a}]
          POD_NOT_STARTED | message: gone
          """)
  void refusedPodDiffersFromOneThatFailedLater(Reason cause, String status) {
    assertThat(read("status: {phase: Failed, " + status + "}").containers().problem())
        .map(PodProblem::cause)
        .hasValue(cause);
  }

  @Test
  void reportsWhyTheKubeletStoppedTheContainers() {
    assertThat(
            read("""
            status:
              phase: Failed
              reason: DeadlineExceeded
              containerStatuses:
              - {name: aerospike-server, state: {terminated: {reason: Error, exitCode: 137}}}
            """)
                .problem())
        .hasValue("DeadlineExceeded");
  }

  private static ObservedPod read(String status) {
    return PodMapping.read(YAML.unmarshal(POD + status, Pod.class));
  }

  @ParameterizedTest
  @CsvSource({"300, 300", "0, 0", "5m, 0", "-1, 0"})
  void readsTheDeadlineOfAHoldAsThePodDoes(String annotation, long seconds) {
    Pod pod = YAML.unmarshal(POD, Pod.class);
    pod.getMetadata().setAnnotations(Map.of(ObjectNames.MIGRATION_HOLD, annotation));

    assertThat(PodMapping.read(pod).migrationHold()).contains(Duration.ofSeconds(seconds));
  }
}
