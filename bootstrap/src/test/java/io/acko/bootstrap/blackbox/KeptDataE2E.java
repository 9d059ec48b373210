package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.aerospike.client.AerospikeClient;
import com.aerospike.client.Bin;
import com.aerospike.client.Key;
import com.aerospike.client.Language;
import com.aerospike.client.query.IndexType;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class KeptDataE2E {
  @Test
  void hibernationKeepsMetadataAndRestartWarnsOfDeletes(ClusterUnderTest cluster) {
    cluster.start(onPvc(2, false));
    assertHibernationKeepsEverything(cluster);

    try (AerospikeClient client = cluster.records().connect()) {
      Key key = new Key("test", "deleted", 1);
      client.put(null, key, new Bin("value", 1));
      client.delete(null, key);
    }
    cluster.patch("aerospikeConfig: {service: {proto-fd-max: 16000}}");
    cluster.awaitCompleted();

    assertThat(cluster.events("DeletedRecordsMayReturn"))
        .singleElement()
        .satisfies(
            event ->
                assertThat(event.getMessage()).contains("Namespace test", "cannot start empty"));
    assertThat(cluster.deletesReport()).isPresent();
    cluster.acknowledgeDeletesReport();
    cluster.assertNoRecordLost();
  }

  @Test
  void singleNodeHibernatesUnlessItWouldStartEmpty(ClusterUnderTest cluster) {
    cluster.start(onPvc(1, false));
    assertHibernationKeepsEverything(cluster);

    assertThat(refusal(cluster, onPvc(1, true) + "lifecycle: {hibernated: true}"))
        .contains("cold-start-empty");
    cluster.assertNoRecordLost();
  }

  @Test
  void clusterWithColdStartEmptyDoesNotHibernate(ClusterUnderTest cluster) {
    cluster.start(onPvc(2, true));

    assertThat(refusal(cluster, "lifecycle: {hibernated: true}")).contains("cold-start-empty");
    cluster.assertNoRecordLost();
  }

  private static void assertHibernationKeepsEverything(ClusterUnderTest cluster) {
    try (AerospikeClient client = cluster.records().connect()) {
      client
          .createIndex(null, "test", "e2e", "by_value", "value", IndexType.NUMERIC)
          .waitTillComplete();
      client
          .registerUdfString(null, "function f(r) return 1 end", "f.lua", Language.LUA)
          .waitTillComplete();
    }

    cluster.patch("lifecycle: {hibernated: true}");
    await("phase Hibernated").until(() -> "Hibernated".equals(cluster.<String>status("phase")));
    cluster.patch("lifecycle: {hibernated: false}");
    cluster.awaitCompleted();

    cluster.assertNoRecordLost();
    assertThat(cluster.info("sindex-list:")).isNotEmpty().allMatch(one -> one.contains("by_value"));
    assertThat(cluster.info("udf-list")).isNotEmpty().allMatch(one -> one.contains("f.lua"));
  }

  /** Returns the webhook's message, or the status if no webhook is installed. */
  private static String refusal(ClusterUnderTest cluster, String patch) {
    try {
      cluster.patch(patch);
    } catch (KubernetesClientException denied) {
      return String.valueOf(denied.getMessage());
    }
    return await("a status that names the setting")
        .until(
            () -> cluster.<Object>status("conditions").toString(),
            text -> text.contains("cold-start-empty"));
  }

  static String onPvc(int size, boolean coldStartEmpty) {
    return """
        size: %d
        storage:
          volumes:
            - {name: data, source: {persistentVolume: {size: 1Gi}}, aerospike: {path: /opt/aerospike/data}}
        aerospikeConfig:
          namespaces:
            - name: test
              replication-factor: %d
              storage-engine:
                {type: device, file: /opt/aerospike/data/test.dat, filesize: 268435456, cold-start-empty: %b}
        """
        .formatted(size, Math.min(size, 2), coldStartEmpty);
  }
}
