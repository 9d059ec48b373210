package io.acko.adapters.kubernetes.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.domain.status.ClusterStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentDeletionsTest {
  private static final String STATUS =
      """
      {"internal": {"members": {"demo-0-0": {"podUID": "uid-demo-0-0", "state": "Joined", "outageCount": 0}}}}
      """;

  @ParameterizedTest(name = "grace period from {0} to {1}, container {2}")
  @CsvSource({
    "'',0,running,true",
    "'',30,running,false",
    "30,0,running,false",
    "'',0,terminated,false"
  })
  void podIsForceDeletedIfItsRunningServerGetsNoGracePeriod(
      String before, String after, String container, boolean expected) {
    ClusterStatus status = StatusMapping.read(JsonConverter.parseObject(STATUS));
    RecentDeletions deletions = new RecentDeletions();

    deletions.observe(pod(before, container), pod(after, container));

    assertThat(deletions.forceDeletedMembersOf(status)).hasSize(expected ? 1 : 0);
    assertThat(deletions.evictedMembersOf(status)).isEmpty();
  }

  private static Pod pod(String gracePeriod, String container) {
    String deletion =
        gracePeriod.isEmpty()
            ? ""
            : ", deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: "
                + gracePeriod;
    String yaml =
        """
        metadata: {name: demo-0-0, uid: uid-demo-0-0%s}
        spec: {}
        status: {phase: Running, containerStatuses: [{name: aerospike-server, state: {%s: {}}}]}
        """
            .formatted(deletion, container);
    return new KubernetesSerialization().unmarshal(yaml, Pod.class);
  }
}
