package io.acko.domain.pod.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.StartupFiles;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceConfTest {
  private static final String SEAL = ConfigHash.seal("beef", "present\n");
  private static final String EARLIER_SEAL = ConfigHash.seal("5eed", "earlier\n");
  private static final JsonObject DATA =
      JsonObject.ofTexts(
          Map.of(
              "aerospike.conf",
              "present\n",
              ConfigHash.KEY,
              SEAL,
              StartupFiles.earlierConfiguration("5eed"),
              "earlier\n",
              StartupFiles.EARLIER_CONFIGURATIONS,
              "a keep 5eed 0\na keep %s\nb replace %s\nc keep 0ff 0\n"
                  .formatted(EARLIER_SEAL, EARLIER_SEAL)));

  @Test
  void podThatKeepsItsStorageGetsTheEarlierFile() {
    assertThat(SourceConf.of("a", DATA::text))
        .contains(new SourceConf("earlier\n", EARLIER_SEAL, true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "c", "d"})
  void anyOtherPodGetsThePresentFile(String pod) {
    assertThat(SourceConf.of(pod, DATA::text)).contains(new SourceConf("present\n", SEAL, false));
  }

  @Test
  void needsThePresentFile() {
    assertThat(SourceConf.of("a", DATA.without("aerospike.conf")::text)).isEmpty();
  }

  @Test
  void editedFileReportsItsOwnDigest() {
    assertThat(new SourceConf("present\n", SEAL, false).hash()).isEqualTo("beef");
    assertThat(new SourceConf("edited\n", SEAL, false).hash()).isEqualTo(JsonDigest.of("edited\n"));
    assertThat(new SourceConf("edited\n", "", false).hash()).isEmpty();
  }
}
