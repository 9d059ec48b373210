package io.acko.domain.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.PortState;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerSearchTest {
  private static final MemberEntries NO_MINIMUM = Entries.of(null, null, null);

  private static ConfLines seeds(String... hosts) {
    return ConfLines.of(
        Stream.of(hosts)
            .map(host -> "mesh-seed-address-port " + host + " 3002\n")
            .collect(Collectors.joining()));
  }

  @ParameterizedTest
  @CsvSource({", , true", "1, , true", "1, 1, true", ", 1, false", "1, 2, false", "1, 12, false"})
  void looksWithoutAMinimumAndWithACalculatedOne(
      @Nullable String required, @Nullable String minimum, boolean looks) {
    assertThat(PeerSearch.of(Entries.of(null, required, minimum), seeds("b.x"), "a").isPresent())
        .isEqualTo(looks);
  }

  @Test
  void onlyPodHasNoPeers() {
    assertThat(PeerSearch.of(NO_MINIMUM, seeds("a.x"), "a")).isEmpty();
  }

  @Test
  void triesItsOwnNameLast() {
    assertThat(PeerSearch.of(NO_MINIMUM, seeds("b.x", "a.y"), "a").orElseThrow().addresses())
        .containsExactly(new HostAndPort("b.x", 3002), new HostAndPort("a.y", 3002));
  }

  @Test
  void podThatIsNoSeedDerivesItsName() {
    assertThat(PeerSearch.of(NO_MINIMUM, seeds("b.demo.svc"), "a").orElseThrow().self())
        .isEqualTo(new HostAndPort("a.demo.svc", 3002));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # b        | c          | self       | lost | finding
          SILENT     | OPEN       | UNRESOLVED | x    | runs
          REFUSED    | UNRESOLVED | OPEN       | x    | none
          REFUSED    | REFUSED    | SILENT     | x    | none
          REFUSED    | REFUSED    | UNRESOLVED | b    | DNS does not resolve a.x
          SILENT     | SILENT     | REFUSED    | x    | these pods neither accept nor refuse connections: b c
          SILENT     | SILENT     | REFUSED    | b    | these pods neither accept nor refuse connections: c
          UNRESOLVED | SILENT     | REFUSED    | c    | none
          """)
  void judgesThePorts(PortState b, PortState c, PortState self, String lost, String finding) {
    PeerSearch search = PeerSearch.of(NO_MINIMUM, seeds("b.x", "c.x"), "a").orElseThrow();

    assertThat(search.judge(List.of(b, c, self), List.of(lost)))
        .isEqualTo(
            switch (finding) {
              case "runs" -> new PeerSearch.PeerRuns();
              case "none" -> new PeerSearch.NoneRuns();
              default -> new PeerSearch.Unclear(finding);
            });
  }

  @Test
  void messageNamesTheObstacle() {
    assertThat(new PeerSearch.Unclear("why").message()).contains(", and why; check DNS");
  }
}
