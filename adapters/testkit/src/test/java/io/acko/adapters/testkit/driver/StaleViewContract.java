package io.acko.adapters.testkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How long the other nodes report the old cluster size and key after a node stops. Measured on
 * 8.1.2: 1.8 to 2.4 s for a member, 1.9 to 2.9 s for the principal.
 */
abstract class StaleViewContract {
  private static final long STEP = 50;

  abstract ClusterDriver body(long seed);

  /** One node's view of the cluster. */
  private record View(String size, String key, String stable) {
    static View of(ClusterDriver body, String id) {
      String response = body.ask(id, "statistics");
      return new View(
          value(response, "cluster_size"),
          value(response, "cluster_key"),
          body.ask(id, "cluster-stable:size=3"));
    }

    private static String value(String response, String key) {
      return response.replaceAll("(?s).*(?:^|;)" + key + "=([^;]*).*", "$1");
    }
  }

  /** The ten seeds start at different phases of the heartbeat. */
  @ParameterizedTest
  @CsvSource({
    // stopped node, two survivors, minimum and maximum milliseconds until the view changes
    "A1,A2,A3,1750,2450",
    "A2,A1,A3,1750,2450",
    "A3,A1,A2,1850,2950",
  })
  void sizeAndKeyStayStaleForMeasuredTime(
      String stopped, String one, String other, long least, long most) {
    for (long seed = 1; seed <= 10; seed++) {
      try (ClusterDriver body = body(seed)) {
        for (String id : List.of("A1", "A2", "A3")) {
          body.start(id, ClusterDriver.conf(id, 2, false));
        }
        body.advance(4_000 + 17 * seed);
        View before = View.of(body, one);
        assertThat(before.size()).isEqualTo("3");
        assertThat(before.stable()).isEqualTo(before.key());
        body.stop(stopped);
        for (String id : List.of(one, other)) {
          assertThat(View.of(body, id)).isEqualTo(before);
        }
        follow(body, List.of(one, other), before, least, most);
      }
    }
  }

  /** The old view may become unstable, but size and key always change together. */
  private static void follow(
      ClusterDriver body, List<String> survivors, View before, long least, long most) {
    for (long at = STEP; at <= most; at += STEP) {
      body.advance(STEP);
      for (String id : survivors) {
        View view = View.of(body, id);
        boolean old = view.size().equals("3");
        assertThat(view.key().equals(before.key())).as("%s after %d ms", view, at).isEqualTo(old);
        assertThat(view.size()).isIn("3", "2");
        if (at < least) {
          assertThat(old).as("still the old size after %d ms", at).isTrue();
        }
        if (at < 1_350) {
          assertThat(view).as("unchanged view after %d ms", at).isEqualTo(before);
        }
      }
    }
    for (String id : survivors) {
      assertThat(View.of(body, id).size()).as("the new size after %d ms", most).isEqualTo("2");
    }
  }
}
