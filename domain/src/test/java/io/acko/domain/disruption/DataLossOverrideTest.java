package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DataLossOverrideTest {
  private static final Loss TWO_PODS = Loss.onlyOn(List.of("demo-0-1", "demo-0-2"));

  static Stream<Loss> losses() {
    return Stream.of(
        Loss.RECORDS,
        Loss.UPDATES,
        Loss.EVICTED_RECORDS,
        Loss.UNREPLICATED_WRITES,
        Loss.CRASH_DURING_REFILL,
        Loss.DELETES,
        Loss.STOPPED_WRITES,
        TWO_PODS);
  }

  @ParameterizedTest
  @MethodSource("losses")
  void commandAcceptsOnlyTheLossThatItNames(Loss named) {
    DataLossOverride consent = following(consent("").hint(List.of("test"), named));

    assertThat(losses().filter(loss -> consent.covers("test", loss)))
        .isEqualTo(named.equals(Loss.RECORDS) ? List.of(named, Loss.UPDATES) : List.of(named));
    assertThat(losses()).noneMatch(loss -> consent.covers("other", loss));
    assertThat(consent.coversEvictions("test")).isEqualTo(named.equals(Loss.EVICTED_RECORDS));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void cacheMayLoseAnythingButMustAcceptWrites(Loss loss) {
    DataLossOverride consent = new DataLossOverride(Clusters.KEY, "", "1a", List.of("test"));

    assertThat(consent.covers("test", loss)).isEqualTo(!loss.equals(Loss.STOPPED_WRITES));
  }

  @ParameterizedTest
  @CsvSource({
    "demo-0-1,true",
    "demo-0-1 demo-0-2,true",
    "demo-0-0 demo-0-1,false",
    "demo-0-0,false"
  })
  void failureOfAnotherPodNeedsAnotherConsent(String pods, boolean covered) {
    DataLossOverride consent = following(consent("").hint(List.of("test"), TWO_PODS));

    assertThat(consent.covers("test", Loss.onlyOn(List.of(pods.split(" "))))).isEqualTo(covered);
    assertThat(consent.covers("test", Loss.onlyOn(List.of()))).isFalse();
  }

  @Test
  void secondCommandKeepsTheFirstConsent() {
    assertThat(consent("test:stop-writes@1a").hint(List.of("test"), Loss.EVICTED_RECORDS))
        .startsWith("to accept the data loss, run: kubectl annotate")
        .endsWith("=test:evictions,test:stop-writes@1a");
  }

  @Test
  void consentsForSinglePodsDoNotAddUpToTheLossOfBoth() {
    DataLossOverride first = consent("other:demo-0-1,test,test:demo-0-1,test:evictions@1a");

    assertThat(first.hint(List.of("test"), Loss.onlyOn(List.of("demo-0-2"))))
        .endsWith("=other:demo-0-1,test,test:demo-0-2,test:evictions@1a");
    assertThat(first.hint(List.of("test"), Loss.UPDATES)).contains("test:demo-0-1");
  }

  @Test
  void eachLimitNeedsTheConsentForItsOwnOutcome() {
    DataLossOverride writes = following(consent("").hint(List.of("test"), Loss.STOPPED_WRITES));

    assertThat(writes.covers(usage(Limit.USED))).isTrue();
    assertThat(writes.covers(usage(Limit.EVICT_USED))).isFalse();
    assertThat(writes.covers(usage(Limit.POD_MEMORY))).as("the server is killed").isFalse();
    assertThat(FullText.of(writes.offer(List.of(usage(Limit.EVICT_USED), usage(Limit.USED)))))
        .contains("=test:evictions,test:stop-writes@1a", "records are evicted");
    assertThat(consent("").offer(List.of(usage(Limit.USED), usage(Limit.POD_MEMORY)))).isEmpty();
  }

  private static Usage usage(Limit limit) {
    return new Usage(
        "demo-0-0", "test", "", limit, /* expected= */ 2, /* allowed= */ 1, /* whole= */ 4);
  }

  @Test
  void consentToAScaleDownDoesNotCoverPodsThatWereRemovedByHand() {
    TestCluster cluster = PersistentClusters.stable(3, 1).withSpec(PersistentClusters.spec(2, 1));

    cluster.allowDataLoss("test").replicas("demo-0", 1).without("demo-0-1").without("demo-0-2");

    assertThat(DisruptionGuard.checkStable(cluster.joined("A1").safety()).toString())
        .contains("was scaled down, and must have");
  }

  @Test
  void consentOfAnotherChangeIsIgnoredAndTheMessageSaysSo() {
    DataLossOverride outdated = consent("test:stop-writes@2b");

    assertThat(outdated.covers("test", Loss.STOPPED_WRITES)).isFalse();
    assertThat(outdated.hint(List.of("other"), Loss.STOPPED_WRITES))
        .startsWith("to accept that writes stop (the annotation's current value lacks the ID")
        .endsWith("=other:stop-writes@1a");
    assertThat(consent("").hint(List.of("test"), Loss.RECORDS)).doesNotContain("lacks the ID");
  }

  @Test
  void messageListsOnlyTheRisksThatAreNotAccepted() {
    Map<String, String> risks = Map.of("test", "first risk", "other", "second risk");

    assertThat(consent("test@1a").failures(risks, _ -> Loss.RECORDS))
        .map(FullText::of)
        .singleElement()
        .asString()
        .startsWith("second risk; Last resort: accept the data loss")
        .contains("=other,test@1a; cost: in namespace other");
    assertThat(consent("other, test@1a").failures(risks, _ -> Loss.RECORDS)).isEmpty();
  }

  @Test
  void valueNamesEachNamespaceOnce() {
    List<String> listed = DataLossOverride.entriesIn("test:demo-0-1, test:stop-writes,,cache@1a");

    assertThat(listed).containsExactly("test:demo-0-1", "test:stop-writes", "cache");
    assertThat(DataLossOverride.intends(listed, List.of("test:stop-writes", "cache:evictions")))
        .isTrue();
    assertThat(DataLossOverride.intends(listed, List.of("test:evictions"))).isFalse();
    assertThat(
            DataLossOverride.valueIn(
                Doc.of("{metadata: {annotations: {acko.io/allow-data-loss: test}}}")))
        .isEqualTo("test");
  }

  @Test
  void consentEndsWithTheNextEdit() {
    TestCluster cluster = TestCluster.stable(3).allowDataLoss("test");
    assertThat(cluster.safety().dataLossOverride().covers("test", Loss.RECORDS)).isTrue();

    cluster.withSpec(TestCluster.changed(cluster.spec()));

    assertThat(cluster.safety().dataLossOverride().covers("test", Loss.RECORDS)).isFalse();
  }

  @Test
  void consentToARepairEndsWhenTheReadinessChanges() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    cluster.allowDataLoss("test").later(Duration.ofMinutes(1)).pod("demo-0-1").down("Error");

    cluster.reconcile();

    assertThat(cluster.safety().dataLossOverride().covers("test", Loss.RECORDS)).isFalse();
  }

  private static DataLossOverride consent(String value) {
    return new DataLossOverride(Clusters.KEY, value, "1a", List.of());
  }

  private static DataLossOverride following(String hint) {
    return consent(hint.substring(hint.lastIndexOf('=') + 1));
  }
}
