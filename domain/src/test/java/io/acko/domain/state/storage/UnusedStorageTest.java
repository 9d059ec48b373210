package io.acko.domain.state.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which PVCs a correction of the storage may delete. */
class UnusedStorageTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | Pending | {}                                | {}
          false | Bound   | {volumeName: pv}                  | {}
          false | Lost    | {}                                | {}
          false | Pending | {volumeName: pv}                  | {}
          false | Pending | {dataSource: {name: snapshot}}    | {}
          false | Pending | {dataSourceRef: {name: snapshot}} | {}
          false | Pending | {}                                | {velero.io/restore-name: nightly}
          """)
  void onlyThoseThatNeitherHadNorAwaitData(
      boolean deleted, String phase, String spec, String labels) {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(2)).withPvcs();
    ObservedObject pvc = ClusterPvcs.of(cluster.observed()).all().getFirst().object();
    JsonObject metadata = pvc.body().map("metadata");
    JsonObject body =
        JsonObject.of("spec", Doc.of("{storageClassName: typo}").overlaidBy(Doc.of(spec)))
            .with("status", JsonObject.of("phase", phase))
            .with(
                "metadata",
                metadata.with("labels", metadata.map("labels").overlaidBy(Doc.of(labels))));
    cluster.withObject(PvcFixtures.withBody(pvc, body));

    UnusedStorage storage =
        new UnusedStorage(cluster.observed(), cluster.observed().spec().racks().getFirst());

    assertThat(storage.outdatedPvcs()).hasSize(deleted ? 1 : 0);
  }
}
