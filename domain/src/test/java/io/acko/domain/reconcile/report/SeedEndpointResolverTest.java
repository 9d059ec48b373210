package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SeedEndpointResolverTest {

  private static Optional<String> endpoint(String ingress, boolean terminating) {
    ObservedCluster observed = TestCluster.stable(1).observed();
    ObjectRef ref = observed.resource().names().seedService();
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(observed.objects());
    objects.put(
        ref,
        new ObservedObject(
            ref,
            new Uid("uid-lb"),
            new ResourceVersion("7"),
            Optional.of(Clusters.UID),
            terminating,
            Doc.of(
                "{spec: {ports: [{port: 3100}]}, status: {loadBalancer: {ingress: ["
                    + ingress
                    + "]}}}")));
    return SeedEndpointResolver.endpoint(
        ObservedCluster.of(
                observed.resource(), objects, observed.pods(), observed.kubernetes().seenUpTo())
            .withNodes(observed.aerospike().nodes()));
  }

  @Test
  void usesTheLoadBalancerAddressAndPort() {
    assertThat(endpoint("{ip: 198.51.100.1}", false)).contains("198.51.100.1:3100");
    assertThat(endpoint("{hostname: lb.example.org}", false)).contains("lb.example.org:3100");
    assertThat(endpoint("{ip: \"2001:db8::1\"}", false)).contains("[2001:db8::1]:3100");
  }

  @Test
  void isEmptyWithoutAnAddressOrWhileTerminating() {
    assertThat(endpoint("", false)).isEmpty();
    assertThat(endpoint("{ip: 198.51.100.1}", true)).isEmpty();
    assertThat(SeedEndpointResolver.endpoint(TestCluster.stable(1).observed())).isEmpty();
  }
}
