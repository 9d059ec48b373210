package io.acko.domain.policy.preflight;

import static io.acko.domain.policy.preflight.PreflightFixture.NEW_IMAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PreflightPodPolicyTest {
  private static final String MORE_CPU =
      "{podSpec: {aerospikeContainer: {resources: {requests: {cpu: 2}}}}}";
  private static final String MORE_FILES = "aerospikeConfig: {service: {proto-fd-max: 20000}}";

  @ParameterizedTest
  @ValueSource(
      strings = {
        NEW_IMAGE,
        "{" + MORE_FILES + "}",
        "{podSpec: {sidecars: [{name: x, image: y}]}}",
        "{image: \"aerospike:ce-8.1.2.0\", rackConfig: {racks: [{id: 7}]}}"
      })
  void createsOnlyThePreflightPodForAChangeThatRestartsPods(String change) {
    assertThat(new PreflightFixture("{}").change(change).steps()).containsExactly("Apply Pod");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{size: 4}",
        "{enableDynamicConfigUpdate: true, " + MORE_FILES + "}",
        "{image: \"aerospike:ce-8.1.2.0\", lifecycle: {preflight: false}}"
      })
  void needsNoPreflight(String change) {
    assertThat(new PreflightFixture("{}").change(change).preflights()).isEmpty();
  }

  @Test
  void needsNoPreflightForARevert() {
    PreflightFixture test = PreflightFixture.upgrading();
    test.cluster.withSpec(test.cluster.spec());

    assertThat(test.change("{}").steps()).contains("Apply StatefulSet").doesNotContain("Apply Pod");
  }

  @Test
  void testsAChangeInAnOutageEvenDuringARollout() {
    PreflightFixture test = PreflightFixture.upgrading();
    test.cluster.podNames().forEach(pod -> test.cluster.pod(pod).down("CrashLoopBackOff"));
    assertThat(test.preflights()).hasSize(1);

    test.cluster.withSpec(test.cluster.spec());
    assertThat(test.change("{" + MORE_FILES + "}").preflights()).hasSize(1);
  }

  @Test
  void needsNoPreflightWithoutPods() {
    PreflightFixture test = PreflightFixture.upgrading();
    test.cluster.scaledDownTo("demo-0", 2).scaledDownTo("demo-0", 1).scaledDownTo("demo-0", 0);

    assertThat(test.preflights()).isEmpty();
  }

  @Test
  void testsEachDistinctRackOnce() {
    String racks = "[{id: 1, zone: a}, {id: 2, zone: b}, {id: 3, " + MORE_FILES + "}]";
    PreflightFixture test = new PreflightFixture("{rackConfig: {racks: " + racks + "}}");

    assertThat(test.change(NEW_IMAGE).preflights())
        .extracting(preflight -> preflight.rack().id())
        .containsExactly(1, 3);
  }

  @Test
  void podCannotJoinOrBeSelected() {
    JsonObject pod =
        pod(
            """
            {podSpec: {hostNetwork: true, priorityClassName: high, readinessGateEnabled: true,
               metadata: {labels: {team: a, sidecar.istio.io/inject: "false"}}},
             aerospikeNetworkPolicy: {alternateAccessType: hostExternal},
             aerospikeConfig: {service: {min-cluster-size: 2, node-id-interface: eth7},
               network: {fabric: {address: eth7},
                 heartbeat: {mesh-seed-address-port: "other 3002"}}}}
            """);

    assertThat(pod.map("metadata").map("labels").texts())
        .contains(Map.entry(ObjectNames.NAME_LABEL, ObjectNames.APPLICATION))
        .containsEntry("sidecar.istio.io/inject", "false")
        .doesNotContainKeys(ObjectNames.INSTANCE_LABEL, "team");
    assertThat(conf(pod))
        .contains("cluster-name acko-preflight", "node-id AC")
        .doesNotContain("demo", "seed", "min-cluster-size", "eth7", "MY_");
    assertThat(JsonPrinter.print(pod.map("spec")))
        .contains("\"restartPolicy\":\"Never\"", "activeDeadlineSeconds")
        .doesNotContain("hostNetwork", "priorityClass", "readinessGates", "preStop", "AntiAffinity")
        .doesNotContain(ObjectNames.ADVERTISED_VOLUME, "\"configMap\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # configured     | host network | bound                   | only resolved
          []               | false        | 127.0.0.1               | ''
          any              | false        | 127.0.0.1               | ''
          0.0.0.0          | false        | 127.0.0.1               | ''
          [eth0, storage]  | false        | 127.0.0.1               | eth0 storage
          [any, 192.0.2.1] | false        | 127.0.0.1 192.0.2.1     | ''
          db.example.com   | false        | 127.0.0.1 db.example.com | ''
          MY_NODE_IP       | false        | 127.0.0.1 MY_NODE_IP    | ''
          []               | true         | 127.0.0.1               | ''
          bond0            | true         | 127.0.0.1               | ''
          """)
  void serverListensOnLoopbackAndStillTestsTheAddresses(
      String configured, boolean hostNetwork, String bound, String resolved) {
    for (String listener : List.of("service", "admin", "heartbeat", "fabric")) {
      String conf =
          conf(
              pod(
                  "{podSpec: {hostNetwork: %s}, aerospikeConfig: {network: {%s: {port: 4000, address: %s}}}}"
                      .formatted(hostNetwork, listener, configured)));

      assertThat(networkValues(conf, listener, "address")).as(listener).isEqualTo(bound);
      assertThat(networkValues(conf, "service", "alternate-access-address")).isEqualTo(resolved);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {name: OTHER, value: x}                                                   | 127.0.0.1
          {name: AGENT_BIND_HOST, value: 0.0.0.0}                                   | 127.0.0.1
          {name: AGENT_BIND_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}} | 127.0.0.1
          {name: AGENT_BIND_HOST, valueFrom: {secretKeyRef: {name: a, key: b}}}     | 127.0.0.1
          {name: AGENT_BIND_HOST, value: 192.0.2.1}                                 | 192.0.2.1
          """)
  void exporterListensOnLoopbackUnlessItsAddressIsForeign(String variable, String bound) {
    JsonObject pod = pod("{monitoring: {enabled: true, env: [" + variable + "]}}");

    assertThat(variables(pod, "AGENT_BIND_HOST")).containsExactly(bound);
  }

  @Test
  void containersTakeLoopbackForThePodAddress() {
    JsonObject pod =
        pod(
            "{podSpec: {sidecars: [{name: x, image: y, env: [{name: SEED, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]}]}}");

    for (String name : List.of("POD_IP", "POD_IPS", "SEED")) {
      assertThat(variables(pod, name)).as(name).containsOnly("127.0.0.1");
    }
  }

  @Test
  void serverOnLoopbackDoesNotPinItself() {
    assertThat(conf(pod("{aerospikeConfig: {service: {auto-pin: cpu}}}")))
        .doesNotContain("auto-pin");
  }

  @Test
  void podCannotReachRealData() {
    JsonObject pod =
        pod(
            """
            {podSpec: {initContainers: [{name: erase, image: e, securityContext: {privileged: true}}]},
             storage: {volumes: [
               {name: raw, source: {persistentVolume: {size: 1Gi, volumeMode: Block}},
                aerospike: {path: /dev/raw}},
               {name: work, source: {hostPath: {path: /mnt/state}}, aerospike: {path: /state}}]},
             aerospikeConfig: {service: {work-directory: /state},
               namespaces: [{name: test, storage-engine: {type: device, device: /dev/raw}}]}}
            """);

    assertThat(conf(pod)).contains("file /preflight/", "filesize 256M").doesNotContain("/dev/raw");
    assertThat(JsonPrinter.print(pod.map("spec")))
        .doesNotContain("hostPath", "volumeDevices", "persistentVolumeClaim", "erase");
    assertThat(pod.map("spec").list("volumes").maps())
        .contains(Doc.of("{name: work, emptyDir: {}}"));
    assertThat(pod.map("spec").list("initContainers").maps().getLast().list("command").texts())
        .endsWith("/state/smd");
  }

  @Test
  void podHasNoResizePolicy() {
    JsonObject pod =
        pod(
            """
            {podSpec: {sidecars: [{name: x, image: y,
               resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}]}}
            """);

    assertThat(JsonPrinter.print(pod.map("spec"))).doesNotContain("RestartContainer");
  }

  @Test
  void scrapeErrorBlocksOnlyAChangeOfTheExporter() {
    PreflightFixture test = new PreflightFixture("{monitoring: {enabled: true}}");

    assertThat(scrapeCommand(test.change("{monitoring: {metricLabels: {a: b}}}")))
        .endsWith("3000", "9145", "fail");
    assertThat(scrapeCommand(test.change(NEW_IMAGE))).endsWith("pass");
    assertThat(
            scrapeCommand(
                test.change("{monitoring: {env: [{name: AGENT_PROMETHEUS, value: false}]}}")))
        .isEmpty();
  }

  @Test
  void requestsNothingIfTheResourcesAndThePlacementStay() {
    SchedulingConstraints pod = next(sized().change(NEW_IMAGE));

    assertThat(pod.request("cpu")).isZero();
    assertThat(pod.request("memory")).isZero();
    assertThat(pod.quotaUsage("limits.memory").longValue()).isGreaterThan(8L << 30);
  }

  @Test
  void requestsAsLittleAsALimitRangeAllows() {
    PreflightFixture test = sized().change(NEW_IMAGE);
    test.rejecting(FailureReason.LIMIT_RANGE_VIOLATED, pod -> pod.request("memory").signum() == 0);

    assertThat(next(test).request("memory").longValue()).isBetween(1L, 128L << 20);
  }

  @Test
  void replacesAPendingPodOnlyIfASmallerOneMayBeAdmittedByNow() {
    PodProblem noRoom = PodProblem.ofPod("Unschedulable", "Insufficient cpu");
    PreflightFixture test = sized().change(NEW_IMAGE).withPod(noRoom);
    test.cluster.later(Duration.ofMinutes(2));
    assertThat(test.steps()).isEmpty();

    test.withoutPod()
        .rejecting(FailureReason.LIMIT_RANGE_VIOLATED, pod -> pod.request("memory").signum() == 0);
    assertThat(test.withPod(noRoom).steps()).isEmpty();

    test.cluster.later(Duration.ofMinutes(2));
    assertThat(test.steps()).containsExactly("Delete Pod");
  }

  @Test
  void aSmallPodFollowsAFullSizePodThatHasNoRoomAndIsNoEvidenceOfRoom() {
    PreflightFixture test = sized().change(MORE_CPU);
    assertThat(next(test).request("cpu")).isGreaterThanOrEqualTo(BigDecimal.TWO);

    test.withPod(PodProblem.ofPod("Unschedulable", "Insufficient cpu"));
    assertThat(next(test).request("cpu")).isZero();

    Preflight preflight = test.withReadySmallPod().preflights().getFirst();
    assertThat(preflight.hasPassed()).isTrue();
    assertThat(preflight.schedulerRejection()).isPresent();
    assertThat(preflight.node()).isEmpty();
    assertThat(test.steps()).doesNotContain("Delete Pod");
  }

  @Test
  void noSmallPodHidesThatALimitRangeRefusesTheNewResources() {
    PreflightFixture test = sized().change(MORE_CPU);
    test.rejecting(FailureReason.LIMIT_RANGE_VIOLATED, pod -> pod.request("cpu").intValue() >= 2);

    assertThat(next(test).request("cpu")).isGreaterThanOrEqualTo(BigDecimal.TWO);
  }

  @Test
  void podHasTheLabelsByWhichNothingSelectsIt() {
    PreflightFixture test =
        new PreflightFixture("{}")
            .change(
                """
                {podSpec: {metadata: {labels: {team: a, app: b, tier: c, apart: d, old: e,
                   app.kubernetes.io/instance: demo}},
                 affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                   {topologyKey: zone, labelSelector: {matchLabels: {apart: d}}}]}}}}
                """)
            .withSelectors(
                ObjectKind.SERVICE,
                "{matchLabels: {app: b}}",
                "{matchLabels: {team: a, other: x}}");
    assertThat(labels(test)).doesNotContainKey("team");

    test.withSelectors(
        ObjectKind.POD_DISRUPTION_BUDGET,
        "{matchExpressions: [{key: tier, operator: Exists}]}",
        "{matchLabels: {old: e}, matchExpressions: [{key: app, operator: DoesNotExist}]}");

    assertThat(labels(test))
        .containsKey("team")
        .doesNotContainKeys("app", "tier", "apart", "old", ObjectNames.INSTANCE_LABEL);
  }

  private static Map<String, String> labels(PreflightFixture test) {
    return test.preflights().getFirst().manifest().body().map("metadata").map("labels").texts();
  }

  private static PreflightFixture sized() {
    return new PreflightFixture(
        """
        {monitoring: {enabled: true, resources: {requests: {cpu: 50m}}},
         podSpec: {aerospikeContainer: {resources: {requests: {cpu: 1}, limits: {memory: 8Gi}}},
           sidecars: [{name: a, image: i, resources: {limits: {memory: 1Gi}}}],
           initContainers: [{name: b, image: i, resources: {requests: {memory: 1Gi}}}]}}
        """);
  }

  private static SchedulingConstraints next(PreflightFixture test) {
    return SchedulingConstraints.read(
        test.preflights().getFirst().nextPod().orElseThrow().body().map("spec"));
  }

  private static List<String> scrapeCommand(PreflightFixture test) {
    return test.preflights()
        .getFirst()
        .manifest()
        .body()
        .map("spec")
        .objects("containers")
        .filter(container -> container.has("name", ObjectNames.SCRAPE_CONTAINER))
        .flatMap(container -> container.list("command").texts().stream())
        .toList();
  }

  private static JsonObject pod(String change) {
    return new PreflightFixture("{}").change(change).preflights().getFirst().manifest().body();
  }

  private static String conf(JsonObject pod) {
    return pod.text("metadata", "annotations", ObjectNames.PREFLIGHT_FILE + "aerospike.conf")
        .orElseThrow();
  }

  private static String networkValues(String conf, String section, String setting) {
    return conf.lines()
        .dropWhile(line -> !line.equals("\t" + section + " {"))
        .takeWhile(line -> !line.equals("\t}"))
        .map(line -> line.strip().split(" "))
        .filter(words -> words[0].equals(setting))
        .map(words -> words[1])
        .collect(Collectors.joining(" "));
  }

  private static Stream<String> variables(JsonObject pod, String name) {
    return Stream.of("initContainers", "containers")
        .flatMap(pod.map("spec")::objects)
        .flatMap(container -> container.objects("env"))
        .filter(variable -> variable.has("name", name))
        .map(variable -> variable.text("value").orElse(""));
  }
}
