package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.cluster.CrdStatus;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.plan.Manifest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests Services, access addresses and network policies. */
@WithControlPlane(exclusive = true)
class NetworkEndToEndTest {
  private static final String NAME = "net";
  private static final String EVERYONE =
      "networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 0.0.0.0/0}}]}";

  @Test
  void podServicesFollowSpecAndPods(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      reach(rig, yaml(3, "podService: {metadata: {annotations: {a: b}}}"));
      assertThat(podServices(rig))
          .hasSize(3)
          .allSatisfy(
              service -> {
                assertThat(service.getSpec().getType()).isEqualTo("ClusterIP");
                assertThat(service.getMetadata().getAnnotations()).containsEntry("a", "b");
              });
      IdleAssertions.assertNoWrites(rig);

      reach(rig, yaml(3, "podService: {serviceType: NodePort}"));
      await("node ports").atMost(OperatorFixture.TIMEOUT).until(() -> nodePorts(rig).size() == 3);
      List<Integer> allotted = nodePorts(rig);
      IdleAssertions.assertNoWrites(rig);

      reach(rig, yaml(3, "podService: {serviceType: NodePort, metadata: {labels: {team: data}}}"));
      await("labels")
          .atMost(OperatorFixture.TIMEOUT)
          .until(
              () ->
                  podServices(rig).stream()
                      .allMatch(one -> "data".equals(one.getMetadata().getLabels().get("team"))));
      assertThat(nodePorts(rig))
          .as("node ports are kept while the type is unchanged")
          .isEqualTo(allotted);

      reach(rig, yaml(3, "podService: {serviceType: LoadBalancer}"));
      await("balancers")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> types(rig).equals("LoadBalancer"));
      reach(rig, yaml(3, "podService: {serviceType: ClusterIP}"));
      await("the original type")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> types(rig).equals("ClusterIP"));
      assertThat(nodePorts(rig)).isEmpty();

      reach(rig, yaml(2, "podService: {serviceType: ClusterIP}"));
      await("deletion of the removed pod's Service")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> podServices(rig).size() == 2);
      reach(rig, yaml(2, "disablePDB: false"));
      await("deletion of all pod Services")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> podServices(rig).isEmpty());
      IdleAssertions.assertNoWrites(rig);
    }
  }

  @Test
  void seedsLoadBalancerFollowsSpec(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      reach(
          rig,
          yaml(
              2,
              "seedsFinderServices: {loadBalancer: {port: 3100, externalTrafficPolicy: Cluster,"
                  + " annotations: {a: b}, loadBalancerSourceRanges: [10.0.0.0/8]}}"));
      Service made = Objects.requireNonNull(service(rig, NAME + "-lb"));
      assertThat(made.getSpec().getType()).isEqualTo("LoadBalancer");
      assertThat(made.getSpec().getExternalTrafficPolicy()).isEqualTo("Cluster");
      assertThat(made.getSpec().getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
      assertThat(made.getSpec().getPorts())
          .singleElement()
          .satisfies(
              port -> {
                assertThat(port.getPort()).isEqualTo(3100);
                assertThat(port.getTargetPort().getIntVal()).isEqualTo(3000);
              });
      assertThat(rig.status(NAME, "seedsEndpoint")).isEmpty();
      assignAddress(rig, made, "198.51.100.1");
      rig.awaitStatus(
          NAME,
          "seed endpoints in the status",
          _ -> rig.status(NAME, "seedsEndpoint").equals("198.51.100.1:3100"));
      IdleAssertions.assertNoWrites(rig);

      rig.applyText(
          yaml(2, "seedsFinderServices: {loadBalancer: {loadBalancerSourceRanges: [0.0.0.0/0]}}"));
      await("the default settings")
          .atMost(OperatorFixture.TIMEOUT)
          .untilAsserted(
              () -> {
                Service now = Objects.requireNonNull(service(rig, NAME + "-lb"));
                assertThat(now.getSpec().getPorts()).singleElement();
                assertThat(now.getSpec().getPorts().getFirst().getPort()).isEqualTo(3000);
                assertThat(now.getSpec().getExternalTrafficPolicy()).isEqualTo("Local");
                assertThat(now.getSpec().getLoadBalancerSourceRanges())
                    .containsExactly("0.0.0.0/0");
                assertThat(now.getMetadata().getAnnotations()).doesNotContainKey("a");
              });

      reach(rig, yaml(2, "disablePDB: false"));
      await("gone").atMost(OperatorFixture.TIMEOUT).until(() -> service(rig, NAME + "-lb") == null);
      rig.awaitStatus(
          NAME, "deletion of the LoadBalancer", _ -> rig.status(NAME, "seedsEndpoint").isEmpty());
      IdleAssertions.assertNoWrites(rig);
    }
  }

  @Test
  void advertisesExternalAddressAndNodePort(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      reach(
          rig,
          yaml(
              2,
              "podService: {serviceType: NodePort}\n"
                  + "  aerospikeNetworkPolicy: {accessType: pod, alternateAccessType:"
                  + " hostExternal}"));

      for (Pod pod : pods(rig)) {
        String name = pod.getMetadata().getName();
        int port = nodePort(Objects.requireNonNull(service(rig, name + "-pod")));
        String outside = address(rig, pod, "ExternalIP");
        assertThat(pod.getMetadata().getAnnotations().get("acko.io/advertised-addresses"))
            .isEqualTo(
                "MY_ALTERNATE_ACCESS_ADDRESS=" + outside + " MY_ALTERNATE_ACCESS_PORT=" + port);
        rig.awaitStatus(
            NAME,
            "the port of " + name,
            r -> r.status(NAME, "pods", name, "servicePort").equals(String.valueOf(port)));
        assertThat(rig.status(NAME, "pods", name, "podIP")).isEqualTo(pod.getStatus().getPodIP());
        assertThat(rig.status(NAME, "pods", name, "hostIP")).isEqualTo(pod.getStatus().getHostIP());
      }
      assertThat(file(rig))
          .contains(
              "access-address MY_POD_IP",
              "alternate-access-address MY_ALTERNATE_ACCESS_ADDRESS",
              "alternate-access-port MY_ALTERNATE_ACCESS_PORT");
      assertThat(rig.condition(NAME, "Degraded")).isEmpty();
      IdleAssertions.assertNoWrites(rig);

      reach(rig, yaml(2, "disablePDB: false"));
      rig.awaitStatus(
          NAME, "removal of the alternate address", r -> !file(r).contains("access-address"));
      assertThat(file(rig)).doesNotContain("access-address");
    }
  }

  @Test
  void advertisesAndReportsInternalNodeAddress(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      reach(rig, yaml(2, "aerospikeNetworkPolicy: {accessType: hostInternal}"));

      assertThat(file(rig)).contains("access-address MY_NODE_IP");
      assertThat(pods(rig))
          .hasSize(2)
          .allSatisfy(
              pod -> {
                String name = pod.getMetadata().getName();
                String inside = address(rig, pod, "InternalIP");
                assertThat(inside).isNotEqualTo(pod.getStatus().getPodIP());
                awaitEndpoint(rig, name, inside + ":3000");
              });
      IdleAssertions.assertNoWrites(rig);
    }
  }

  @Test
  void statusReportsExternalAddressAndNodePort(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      reach(
          rig,
          yaml(
              1,
              "podService: {serviceType: NodePort}\n"
                  + "  aerospikeNetworkPolicy: {accessType: hostExternal}"));

      int port = nodePort(Objects.requireNonNull(service(rig, "net-0-0-pod")));
      awaitEndpoint(rig, "net-0-0", address(rig, pods(rig).getFirst(), "ExternalIP") + ":" + port);
    }
  }

  @Test
  void hostNetworkPodUsesNodeAddress(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      reach(rig, yaml(2, "podSpec: {hostNetwork: true}"));

      assertThat(pods(rig)).hasSize(2);
      for (Pod pod : pods(rig)) {
        assertThat(pod.getSpec().getDnsPolicy()).isEqualTo("ClusterFirstWithHostNet");
        awaitEndpoint(rig, pod.getMetadata().getName(), address(rig, pod, "InternalIP") + ":3000");
      }
    }
  }

  @Test
  @Tag("B100")
  void waitsForUnknownAddressAndReportsIt(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(yaml(1, "aerospikeNetworkPolicy: {accessType: configuredIP}"));
      rig.awaitStatus(
          NAME, "a wait reason", r -> r.status(NAME, "problems").contains("AddressUnknown"));
      assertThat(rig.status(NAME, "problems"))
          .contains("net-0-0 waits to start", "acko.io/access-address");
      assertThat(pods(rig).getFirst().getStatus().getContainerStatuses())
          .noneMatch(one -> Boolean.TRUE.equals(one.getStarted()));

      String host = pods(rig).getFirst().getSpec().getNodeName();
      rig.client
          .nodes()
          .withName(host)
          .edit(
              node ->
                  new NodeBuilder(node)
                      .editMetadata()
                      .addToAnnotations("acko.io/access-address", "192.0.2.77")
                      .endMetadata()
                      .build());

      rig.awaitPhase(NAME, "Completed");
      assertThat(
              pods(rig)
                  .getFirst()
                  .getMetadata()
                  .getAnnotations()
                  .get("acko.io/advertised-addresses"))
          .isEqualTo("MY_ACCESS_ADDRESS=192.0.2.77");
      awaitEndpoint(rig, "net-0-0", "192.0.2.77:3000");
      IdleAssertions.assertNoWrites(rig);
    }
  }

  @Test
  void podWaitsForLoadBalancerAddress(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(
          yaml(
              1,
              "podService: {serviceType: LoadBalancer}\n"
                  + "  aerospikeNetworkPolicy: {accessType: hostExternal}"));
      rig.awaitStatus(
          NAME, "a wait reason", r -> r.status(NAME, "problems").contains("AddressUnknown"));
      assignAddress(rig, Objects.requireNonNull(service(rig, "net-0-0-pod")), "198.51.100.9");

      rig.awaitPhase(NAME, "Completed");
      assertThat(
              pods(rig)
                  .getFirst()
                  .getMetadata()
                  .getAnnotations()
                  .get("acko.io/advertised-addresses"))
          .isEqualTo("MY_ACCESS_ADDRESS=198.51.100.9");
      awaitEndpoint(rig, "net-0-0", "198.51.100.9:3000");
    }
  }

  @Test
  void networkPolicyOfEachTypeFollowsSpec(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(yaml(2, "networkPolicyConfig: {enabled: true, type: cilium}"));
      rig.awaitStatus(
          NAME,
          "a wait for the policy",
          r -> r.condition(NAME, "DisruptionBlocked").equals("True/NetworkPolicyMissing"));
      IdleAssertions.assertNoWrites(rig);
      assertThat(rig.podNames()).isEmpty();

      reach(rig, yaml(2, "networkPolicyConfig: {enabled: true}"));
      NetworkPolicy policy = Objects.requireNonNull(policy(rig));
      assertThat(policy.getSpec().getIngress()).hasSize(3);
      assertThat(rig.condition(NAME, "Degraded")).isEmpty();
      isRestoredWhenEdited(rig, policy);
      IdleAssertions.assertNoWrites(rig);

      rig.applyText(yaml(2, "networkPolicyConfig: {enabled: true, type: cilium}"));
      rig.awaitStatus(
          NAME,
          "a report of the missing CRD",
          r -> r.condition(NAME, "Degraded").equals("True/CRDNotInstalled"));
      rig.awaitPhase(NAME, "Completed");
      assertThat(policy(rig)).as("the old policy is kept meanwhile").isNotNull();
      IdleAssertions.assertNoWrites(rig);

      CustomResourceDefinition cilium =
          rig.client.getKubernetesSerialization().unmarshal(CILIUM, CustomResourceDefinition.class);
      rig.client.resource(cilium).serverSideApply();
      CrdStatus.awaitServed(rig.client, cilium);
      try {
        rig.awaitStatus(
            NAME,
            "a Cilium policy",
            r -> r.condition(NAME, "Degraded").isEmpty() && ciliumPolicy(r).isPresent());
        await("deletion of the other policy")
            .atMost(OperatorFixture.TIMEOUT)
            .until(() -> policy(rig) == null);
        isRestoredWhenEdited(rig, ciliumPolicy(rig).orElseThrow());
        IdleAssertions.assertNoWrites(rig);

        reach(rig, yaml(2, "networkPolicyConfig: {enabled: false}"));
        await("gone").atMost(OperatorFixture.TIMEOUT).until(() -> ciliumPolicy(rig).isEmpty());
        assertThat(policy(rig)).isNull();
        assertThat(rig.condition(NAME, "Degraded")).isEmpty();
        IdleAssertions.assertNoWrites(rig);
      } finally {
        rig.client.resource(cilium).delete();
      }
    }
  }

  private static void awaitEndpoint(OperatorFixture rig, String pod, String endpoint) {
    await("the address of " + pod)
        .atMost(OperatorFixture.TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(rig.status(NAME, "pods", pod, "accessEndpoints"))
                    .isEqualTo("[" + endpoint + "]"));
  }

  private static void isRestoredWhenEdited(OperatorFixture rig, HasMetadata policy) {
    String edit = "{\"metadata\": {\"annotations\": {\"" + Manifest.DIGEST + "\": \"edited\"}}}";
    rig.client.resource(policy).patch(PatchContext.of(PatchType.JSON_MERGE), edit);
    await("the original policy")
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () -> rig.client.resource(policy).get().getMetadata().getAnnotations(),
            policy.getMetadata().getAnnotations()::equals);
  }

  private static void reach(OperatorFixture rig, String yaml) {
    rig.applyText(yaml);
    long generation = rig.cluster(NAME).getMetadata().getGeneration();
    rig.awaitStatus(
        NAME,
        "completion of generation " + generation,
        r ->
            r.status(NAME, "observedGeneration").equals(String.valueOf(generation))
                && r.status(NAME, "phase").equals("Completed"));
  }

  private static List<Pod> pods(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems();
  }

  /** Returns an address of the pod's Kubernetes node. */
  private static String address(OperatorFixture rig, Pod pod, String type) {
    return rig
        .client
        .nodes()
        .withName(pod.getSpec().getNodeName())
        .get()
        .getStatus()
        .getAddresses()
        .stream()
        .filter(one -> one.getType().equals(type))
        .findFirst()
        .orElseThrow()
        .getAddress();
  }

  private static List<Service> podServices(OperatorFixture rig) {
    return rig.client
        .services()
        .inNamespace(rig.namespace.name())
        .withLabel("acko.io/pod-service")
        .list()
        .getItems();
  }

  private static String types(OperatorFixture rig) {
    return podServices(rig).stream()
        .map(one -> one.getSpec().getType())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static List<Integer> nodePorts(OperatorFixture rig) {
    return podServices(rig).stream()
        .map(NetworkEndToEndTest::nodePort)
        .filter(port -> port > 0)
        .toList();
  }

  private static int nodePort(Service service) {
    return Optional.ofNullable(service.getSpec().getPorts().getFirst().getNodePort()).orElse(0);
  }

  private static @Nullable Service service(OperatorFixture rig, String name) {
    return rig.client.services().inNamespace(rig.namespace.name()).withName(name).get();
  }

  private static @Nullable NetworkPolicy policy(OperatorFixture rig) {
    return rig.client
        .network()
        .v1()
        .networkPolicies()
        .inNamespace(rig.namespace.name())
        .withName(NAME + "-netpol")
        .get();
  }

  private static Optional<GenericKubernetesResource> ciliumPolicy(OperatorFixture rig) {
    return Optional.ofNullable(
        rig.client
            .genericKubernetesResources("cilium.io/v2", "CiliumNetworkPolicy")
            .inNamespace(rig.namespace.name())
            .withName(NAME + "-netpol")
            .get());
  }

  private static String file(OperatorFixture rig) {
    return rig.client
        .configMaps()
        .inNamespace(rig.namespace.name())
        .withName(NAME + "-0-config")
        .get()
        .getData()
        .get("aerospike.conf");
  }

  /** Assigns a LoadBalancer address, as a cloud controller would. */
  private static void assignAddress(OperatorFixture rig, Service service, String address) {
    rig.client
        .services()
        .inNamespace(rig.namespace.name())
        .withName(service.getMetadata().getName())
        .editStatus(
            now ->
                new ServiceBuilder(now)
                    .editOrNewStatus()
                    .editOrNewLoadBalancer()
                    .withIngress(new LoadBalancerIngressBuilder().withIp(address).build())
                    .endLoadBalancer()
                    .endStatus()
                    .build());
  }

  private static String yaml(int size, String more) {
    return """
    apiVersion: acko.io/v1alpha1
    kind: AerospikeCluster
    metadata: {name: net}
    spec:
      size: SIZE
      image: aerospike:ce-8.1.1.1
      MORE
      aerospikeConfig:
        service: {cluster-name: net}
        network:
          service: {port: 3000}
          heartbeat: {mode: mesh, port: 3002}
          fabric: {port: 3001}
        namespaces:
          - name: test
            replication-factor: COPIES
            storage-engine: {type: memory, data-size: 1073741824}
    """
        .replace("SIZE", String.valueOf(size))
        .replace("COPIES", String.valueOf(Math.min(2, size)))
        .replace("MORE", more.contains("serviceType") ? more + "\n  " + EVERYONE : more);
  }

  private static final String CILIUM =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: ciliumnetworkpolicies.cilium.io}
      spec:
        group: cilium.io
        names:
          kind: CiliumNetworkPolicy
          plural: ciliumnetworkpolicies
          singular: ciliumnetworkpolicy
        scope: Namespaced
        versions:
          - name: v2
            served: true
            storage: true
            schema:
              openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
      """;
}
