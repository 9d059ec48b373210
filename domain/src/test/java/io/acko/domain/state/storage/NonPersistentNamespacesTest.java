package io.acko.domain.state.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NonPersistentNamespacesTest {
  private static final ObjectNames NAMES = Clusters.resource(Clusters.spec(3)).names();
  private static final String FILE = "type: device, file: /d/a, filesize: 2G";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          type: device, file: /d/a, filesize: 2G                          |
          type: memory, file: /d/a, filesize: 2G                          |
          type: device, file: /empty/a /d/a, filesize: 2G                 |
          type: device, file: /d/a /empty/a, filesize: 2G                 | is not stored on a PVC
          type: device, file: [/d/a, /empty/a], filesize: 2G              | is not stored on a PVC
          type: device, file: /host/a, filesize: 2G                       | is not stored on a PVC
          type: memory, data-size: 2G                                     | is not stored on a PVC
          type: device, file: /d/a, filesize: 2G, cold-start-empty: true  | has cold-start-empty: true
          """)
  void recordsSurviveOnlyIfEveryFileIsReadFromAPvc(String engine, String cause) {
    assertThat(NonPersistentNamespaces.causes(spec(engine, "path: /d"), NAMES).get("test"))
        .isEqualTo(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          type: device, file: /d/a, filesize: 4G          | path: /d             |
          type: device, file: [/d/b, /d/a], filesize: 2G  | path: /d             |
          type: memory, file: /d/a, filesize: 2G          | path: /d             |
          type: device, file: /e/a, filesize: 2G          | path: /e/            |
          type: device, file: /d/b, filesize: 2G          | path: /d             | no longer uses /a on volume d
          type: device, file: /d/a, filesize: 2G          | path: /d, subPath: x | no longer uses /a on volume d
          type: device, file: /d/a /d/b, filesize: 2G     | path: /d             | no longer uses /a on volume d
          type: memory, data-size: 2G                     | path: /d             | no longer uses /a on volume d
          type: device, file: /d/a, filesize: 1G          | path: /d             | gets a smaller filesize
          type: device, file: /d/a, filesize: 2G, cold-start-empty: true | path: /d | gets cold-start-empty: true
          """)
  void changeLosesRecordsUnlessTheSameFilesAreRead(String engine, String mount, String cause) {
    Map<String, String> lost =
        NonPersistentNamespaces.onPlannedRestart(
            spec(FILE, "path: /d"), spec(engine, mount), NAMES);

    assertThat(lost.get("test")).isEqualTo(cause);
  }

  @Test
  void deletedLocalPvcSurvivesHibernationButNoPlannedRestart() {
    JsonObject local =
        Doc.of("{storage: {deleteLocalStorageOnRestart: true, localStorageClasses: [local]}}");
    ClusterSpec spec = ClusterSpec.read(spec(FILE, "path: /d").document().overlaidBy(local));

    assertThat(NonPersistentNamespaces.namespaces(spec, NAMES)).isEmpty();
    assertThat(NonPersistentNamespaces.onPlannedRestart(spec, spec, NAMES)).containsKey("test");
  }

  private static ClusterSpec spec(String engine, String mount) {
    String more =
        """
        {aerospikeConfig: {namespaces: [{name: test, storage-engine: {%s}}]}, storage: {volumes: [
          {name: d, aerospike: {%s}, source: {persistentVolume: {size: 10Gi, storageClass: local}}},
          {name: empty, aerospike: {path: /empty}, source: {emptyDir: {}}},
          {name: host, aerospike: {path: /host}, source: {hostPath: {path: /mnt}}}]}}
        """;
    return ClusterSpec.read(
        Clusters.specDocument(3).overlaidBy(Doc.of(more.formatted(engine, mount))));
  }
}
