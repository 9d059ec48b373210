package io.acko.domain.pod.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessAddressesTest {
  private static final JsonObject RECORDS =
      JsonObject.ofTexts(
          Map.of(
              StartupFiles.POD_ADDRESSES,
              "p MY_ACCESS_PORT=1\np0 MY_ACCESS_PORT=2\n",
              StartupFiles.NODE_ADDRESSES,
              """
              same boot MY_ACCESS_ADDRESS=a
              any - MY_ACCESS_ADDRESS=b
              rebooted old MY_ACCESS_ADDRESS=c
              bare
              """));

  @ParameterizedTest
  @CsvSource({"same,MY_ACCESS_ADDRESS=a", "any,MY_ACCESS_ADDRESS=b", "rebooted,''", "bare,''"})
  void usesOnlyWhatIsRecordedForItsPodAndItsRunningMachine(String node, String pair) {
    PodEnvironment pod =
        PodEnvironment.of(Map.of("POD_NAME", "p", "NODE_NAME", node), "boot", Optional.empty());

    assertThat(AccessAddresses.recorded(pod, RECORDS::text))
        .isEqualTo(AccessAddresses.parse("MY_ACCESS_PORT=1 " + pair));
  }

  @Test
  void annotationSetsNothingButAddresses() {
    assertThat(
            AccessAddresses.parse("2=1 MY_ACCESS_PORT=} MY_ACCESS_PORT= MY_ACCESS_PORT=1\nx")
                .pairs())
        .containsExactly("MY_ACCESS_PORT=1");
  }

  @ParameterizedTest
  @CsvSource({"'',19,''", "'',20,MY_ACCESS_PORT=1", "MY_ACCESS_PORT=2,20,MY_ACCESS_PORT=2"})
  void usesTheRecordsOnlyIfTheOperatorDoesNotRespond(String annotation, int seconds, String used) {
    AccessAddresses recorded = AccessAddresses.parse("MY_ACCESS_PORT=1");

    assertThat(AccessAddresses.current(annotation, recorded, Duration.ofSeconds(seconds)))
        .isEqualTo(AccessAddresses.parse(used));
  }
}
