package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.topology.PodProfile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PodTemplateTest {
  private static final String EVERY_CONTAINER =
      """
      {monitoring: {enabled: true}, storage: {filesystemVolumePolicy: {initMethod: deleteFiles}},
       podSpec: {aerospikeContainer: {resources: {requests: {cpu: "2"}, limits: {memory: 4Gi}}}}}
      """;
  private static final JsonObject RESTRICTED =
      Doc.of(
          "{allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault},"
              + " capabilities: {drop: [ALL]}, runAsNonRoot: true}");

  @Test
  void newPodsAndPreflightPodsMeetRestrictedStandard() {
    for (JsonObject pod : List.of(pod(EVERY_CONTAINER, PodProfile.NON_ROOT), preflight(false))) {
      assertThat(pod.map("securityContext")).isEqualTo(Doc.of("{fsGroup: 65532}"));
      assertThat(contexts(pod))
          .hasSizeGreaterThan(3)
          .containsOnly(RESTRICTED.overlaidBy(Doc.of("{runAsUser: 65532, runAsGroup: 65532}")));
    }
  }

  @Test
  void openShiftAssignsUserAndGroup() {
    JsonObject database =
        pod(EVERY_CONTAINER, new DefaultSecurityContext(PodProfile.NON_ROOT, true));
    for (JsonObject pod : List.of(database, preflight(true))) {
      assertThat(pod.get("securityContext")).isEmpty();
      assertThat(contexts(pod)).containsOnly(RESTRICTED);
    }
  }

  @Test
  void legacyPodsOnOpenShiftKeepTheirSecurityContextConstraint() {
    JsonObject pod = pod(EVERY_CONTAINER, new DefaultSecurityContext(PodProfile.LEGACY, true));

    assertThat(contexts(pod)).containsOnly(JsonObject.EMPTY);
  }

  @Test
  void legacyPodsKeepUserTokenAndLuaDirectory() {
    JsonObject pod = pod(EVERY_CONTAINER, PodProfile.LEGACY);

    assertThat(contexts(pod)).allMatch(context -> context.get("runAsUser").isEmpty());
    assertThat(pod.entries()).doesNotContainKeys("securityContext", "automountServiceAccountToken");
    assertThat(container(pod, ObjectNames.EXPORTER_CONTAINER).get("resources")).isEmpty();
    assertThat(mountPaths(pod)).doesNotContain("/opt/aerospike/usr/udf/lua");
  }

  @Test
  void userIdsOverrideDefaultsAndSidecarsGetNone() {
    JsonObject pod =
        pod("{podSpec: {securityContext: {runAsUser: 7, fsGroup: 8}, sidecars: [{name: a}]}}");

    assertThat(pod.map("securityContext")).isEqualTo(Doc.of("{runAsUser: 7, fsGroup: 8}"));
    assertThat(contexts(pod)).allMatch(context -> context.get("runAsUser").isEmpty());
    assertThat(container(pod, "a")).isEqualTo(Doc.of("{name: a}"));
  }

  @Test
  void everyContainerHasTheResourcesThatQuotaRequires() {
    for (JsonObject pod : List.of(pod(EVERY_CONTAINER), preflight(false))) {
      assertThat(containers(pod))
          .allMatch(one -> one.at("resources", "requests", "cpu").isPresent())
          .allMatch(one -> one.at("resources", "limits", "memory").isPresent())
          .noneMatch(one -> one.at("resources", "limits", "cpu").isPresent());
    }
  }

  @Test
  void tokenIsMountedOnlyIfUserContainersMayNeedIt() {
    String field = "automountServiceAccountToken";

    assertThat(pod("{}").text(field)).contains("false");
    assertThat(pod("{podSpec: {serviceAccountName: a}}").get(field)).isEmpty();
    assertThat(pod("{podSpec: {sidecars: [{name: a}]}}").get(field)).isEmpty();
    assertThat(pod("{podSpec: {initContainers: [{name: a}]}}").get(field)).isEmpty();
  }

  @Test
  void tunedProbeKeepsOtherDefaultsAndWaitsLonger() {
    JsonObject probe =
        server(pod("{podSpec: {aerospikeContainer: {livenessProbe: {timeoutSeconds: 20}}}}"))
            .map("livenessProbe");

    assertThat(probe.without("exec"))
        .isEqualTo(Doc.of("{periodSeconds: 60, timeoutSeconds: 20, failureThreshold: 3}"));
    assertThat(probe.map("exec").list("command").texts())
        .endsWith("19", ServerProbes.UNANSWERED_FILE);
  }

  @Test
  @Tag("B189")
  void systemMetadataIsOnThePvcOfTheRecords() {
    JsonObject pod =
        pod(
            """
            {storage: {volumes: [
              {name: a-logs, source: {persistentVolume: {}}, aerospike: {path: /logs}},
              {name: data, source: {persistentVolume: {}},
               aerospike: {path: /opt/aerospike/data, subPath: own}}]}}
            """,
            PodProfile.LEGACY);

    assertThat(server(pod).list("volumeMounts").maps())
        .contains(
            Doc.of("{name: data, mountPath: /opt/aerospike/smd, subPath: own/aerospike-smd}"));
    assertThat(created(pod)).containsExactly("/opt/aerospike/data/aerospike-smd");
  }

  @Test
  void systemMetadataIsOnAPvcAlthoughAnEmptyDirContainsIt() {
    JsonObject pod =
        pod(
            """
            {storage: {volumes: [
              {name: work, source: {emptyDir: {}}, aerospike: {path: /opt/aerospike}},
              {name: data, source: {persistentVolume: {}}, aerospike: {path: /opt/aerospike/data}}]}}
            """);

    assertThat(server(pod).list("volumeMounts").maps())
        .contains(Doc.of("{name: data, mountPath: /opt/aerospike/smd, subPath: aerospike-smd}"));
  }

  @Test
  @Tag("B191")
  @Tag("F066")
  void directoriesAreCreatedOnVolumeThatHidesThem() {
    JsonObject pod =
        pod(
            """
            {podSpec: {initContainers: [{name: first}]}, storage: {volumes: [
              {name: work, source: {persistentVolume: {}}, aerospike: {path: /opt/aerospike}}]}}
            """);

    assertThat(created(pod))
        .containsExactly("/opt/aerospike/smd", "/opt/aerospike/usr/udf/lua", "/opt/aerospike/data");
    assertThat(mountPaths(pod))
        .containsExactly(
            "/opt/aerospike", "/etc/aerospike", "/configmap", "/migration-hold", "/opt/acko-pod");
  }

  /** The kubelet does not create a container whose subPathExpr has an undefined variable. */
  @Test
  void containersWithTheServersMountsCanExpandTheirSubPathExpr() {
    JsonObject pod =
        pod(
            """
            {storage: {volumes: [{name: data, source: {persistentVolume: {}},
              aerospike: {path: /opt/aerospike/data, subPathExpr: $(POD_NAME)}}]}}
            """);

    assertThat(containers(pod))
        .filteredOn(
            one ->
                one.list("volumeMounts").maps().stream()
                    .anyMatch(mount -> mount.get("subPathExpr").isPresent()))
        .hasSize(2)
        .allSatisfy(
            one ->
                assertThat(one.list("env").maps())
                    .anyMatch(variable -> variable.text("name").equals(Optional.of("POD_NAME"))));
  }

  @Test
  void nonRootServerGetsWritableDirectoriesWithoutVolumes() {
    JsonObject pod =
        pod(
            """
            {storage: {volumes: []}, aerospikeConfig: {service: {pidfile: /var/run/aerospike/pid},
              logging: [{name: /var/log/aerospike/a.log, context: any info},
                        {name: /dev/stdout, context: any info}]}}
            """);

    assertThat(mountPaths(pod))
        .containsExactlyInAnyOrder(
            "/opt/aerospike/data",
            "/opt/aerospike/smd",
            "/opt/aerospike/usr/udf/lua",
            "/var/log/aerospike",
            "/var/run/aerospike",
            "/etc/aerospike",
            "/configmap",
            "/migration-hold",
            "/opt/acko-pod");
  }

  private static ClusterSpec spec(String change) {
    return ClusterSpec.read(
        Clusters.persistent(2).document().overlaidBy(Doc.of(change.replace('\n', ' '))));
  }

  private static JsonObject pod(String change) {
    return pod(change, PodProfile.NON_ROOT);
  }

  private static JsonObject pod(String change, PodProfile profile) {
    return pod(change, new DefaultSecurityContext(profile, false));
  }

  private static JsonObject pod(String change, DefaultSecurityContext security) {
    ClusterSpec spec = spec(change);
    Rack rack = spec.racks().getFirst();
    Optional<VolumeInitMarker> mark =
        VolumeInitMarker.of(Clusters.resource(spec), rack, Optional.empty());
    return new PodTemplate(
            new ObjectNames(Clusters.KEY), spec, rack, mark, security, AgentImage.UNKNOWN)
        .build()
        .map("spec");
  }

  private static JsonObject preflight(boolean openShift) {
    ClusterSpec spec = spec(EVERY_CONTAINER);
    ObservedCluster observed = Clusters.bare(Clusters.resource(spec)).withOpenShift(openShift);
    Rack rack = spec.racks().getFirst();
    return PreflightPodManifest.of(
            observed.resource(),
            rack,
            DefaultSecurityContext.of(observed, rack),
            Map.of(),
            AgentImage.UNKNOWN)
        .fullSize()
        .body()
        .map("spec");
  }

  private static List<JsonObject> containers(JsonObject pod) {
    return Stream.of("initContainers", "containers")
        .flatMap(list -> pod.list(list).maps().stream())
        .toList();
  }

  private static List<JsonObject> contexts(JsonObject pod) {
    return containers(pod).stream().map(one -> one.map("securityContext")).toList();
  }

  private static JsonObject container(JsonObject pod, String name) {
    return containers(pod).stream()
        .filter(one -> one.text("name").equals(Optional.of(name)))
        .findFirst()
        .orElseThrow();
  }

  private static JsonObject server(JsonObject pod) {
    return container(pod, ObjectNames.SERVER_CONTAINER);
  }

  private static List<String> mountPaths(JsonObject pod) {
    return server(pod).list("volumeMounts").maps().stream()
        .flatMap(mount -> mount.text("mountPath").stream())
        .toList();
  }

  /** Returns the directories that the last init container creates. */
  private static List<String> created(JsonObject pod) {
    List<String> command = pod.list("initContainers").maps().getLast().list("command").texts();
    return command.subList(4, command.size());
  }

  @Test
  void defaultRequestsFillInWhatTheUserLeavesOut() {
    String config =
        "aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: memory, data-size: 2G}}]}";

    assertThat(server(pod("{" + config + "}")).map("resources"))
        .isEqualTo(Doc.of("{requests: {cpu: 500m, memory: 2348Mi}}"));
    assertThat(
            server(pod("{podSpec: {aerospikeContainer: {resources: {limits: {memory: 4Gi}}}}}"))
                .map("resources"))
        .isEqualTo(Doc.of("{requests: {cpu: 500m}, limits: {memory: 4Gi}}"));
  }

  @Test
  void podsPreferDifferentMachinesAndZonesUnlessTheUserDecides() {
    assertThat(pod("{}").map("affinity").toString())
        .contains("preferred", Rack.HOSTNAME_LABEL, Rack.ZONE_LABEL);
    assertThat(pod("{podSpec: {affinity: {podAntiAffinity: {}}}}").map("affinity").toString())
        .doesNotContain("preferred");
  }
}
