package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.RestartWitness;
import io.acko.domain.pod.Responses;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FillWitnessTest {
  private static final String POD = "demo-0-1";
  private static final Instant NOW = Instant.ofEpochSecond(1000);
  private static final String JOINED = "cluster_generation=9;cluster_key=C0;cluster-stable=;";
  private static final RestartWitness BEFORE =
      FillWitness.clusterBefore(POD, List.of("test"), peers(Responses.RECOVERED + ";", ""))
          .orElseThrow();

  private static List<WitnessRules.Peer> peers(String both, String second) {
    return List.of(
        new WitnessRules.Peer("a", Responses.member(both), NOW, NOW),
        new WitnessRules.Peer("b", Responses.member(both + second), NOW, NOW));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster-stable=",
        "cluster_size=3;ns_cluster_size=3",
        "effective_replication_factor=1",
        "write-commit-level-override=master"
      })
  void clusterMustHaveHadEveryReplica(String changes) {
    assertThat(
            FillWitness.clusterBefore(
                POD, List.of("test"), peers(Responses.RECOVERED + ";", changes)))
        .isEmpty();
  }

  @Test
  void onlyAnEmptyNamespaceOfAKnownClusterGetsOne() {
    assertThat(
            FillWitness.clusterBefore(POD, List.of("other"), peers(Responses.RECOVERED + ";", "")))
        .isEmpty();
    assertThat(FillWitness.clusterBefore(POD, List.of("test"), List.of())).isEmpty();
    assertThat(BEFORE.text()).isEqualTo("demo-0-1 B0 3 test=2\na 8 100 1000\nb 8 100 1000\n");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # written, own server, second member, note
          true,  '', '', ''
          false, cluster_generation=2, '', ''
          false, cluster_size=4;ns_cluster_size=4, '', ''
          false, min-cluster-size=1, '', ''
          false, write-commit-level-override=off, '', ''
          false, '', cluster_generation=8, ''
          false, '', cluster_generation=10, ''
          false, '', uptime=5, ''
          false, '', ns_cluster_size=2, ''
          false, '', '', demo-0-1 C0 late-deletes
          """)
  void arrivalOfThePodMustBeTheOnlyChange(boolean isWritten, String own, String peer, String note) {
    MemberReport server = Responses.member(JOINED + "cluster_generation=1;" + own);

    assertThat(
            FillWitness.afterJoin(
                BEFORE, "test", server, peers(JOINED, peer), Responses.notes(note)))
        .isEqualTo(
            Optional.of(
                    new NoteChange.First(
                        new StoredWitness("demo-0-1 C0 3 test=2\na 9 100 1000\nb 9 100 1000")))
                .filter(_ -> isWritten));
  }

  @Test
  void eachEarlierMemberMustRespondAndKeepTheFactor() {
    MemberReport server = Responses.member(JOINED + "cluster_generation=1");
    WitnessRules.Peer first = peers(JOINED, "").getFirst();
    RestartWitness otherFactor =
        new RestartWitness(POD, "B0", new TreeMap<>(Map.of("test", 1)), BEFORE.others());

    assertThat(
            FillWitness.afterJoin(
                BEFORE, "test", server, List.of(first, first), Responses.notes("")))
        .isEmpty();
    assertThat(
            FillWitness.afterJoin(
                otherFactor, "test", server, peers(JOINED, ""), Responses.notes("")))
        .isEmpty();
  }
}
