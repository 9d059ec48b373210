package io.acko.domain.pod.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.config.LuaSandbox;
import io.acko.domain.pod.PodVariables;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionedSettingsTest {
  private static final Map<String, String> ADMIN = Map.of(PodVariables.ADMIN_PORT, "3008");
  private static final Map<String, String> LUA = Map.of(LuaSandbox.VARIABLE, "true");
  private static final String PLAIN = "network {\n}";
  private static final String WITH_ADMIN =
      "network {\n\tadmin {\n\t\taddress MY_POD_IP\n\t\tport 3008\n\t}\n}";

  private static String added(String text, Map<String, String> variables, String build) {
    return VersionedSettings.addTo(
        text, PodEnvironment.of(variables, "", Optional.of("Aerospike build " + build)));
  }

  @Test
  void addsTheAdminSectionOnceIfTheServerAcceptsIt() {
    assertThat(added(PLAIN, ADMIN, "8.1.0.0")).isEqualTo(WITH_ADMIN);
    assertThat(added(WITH_ADMIN, ADMIN, "8.1.0.0")).isEqualTo(WITH_ADMIN);
    assertThat(added(PLAIN, ADMIN, "8.0.0.17")).isEqualTo(PLAIN);
    assertThat(VersionedSettings.addTo(PLAIN, PodEnvironment.of(ADMIN, "", Optional.empty())))
        .isEqualTo(PLAIN);
  }

  @Test
  void addsNothingThatTheTemplateDoesNotAskFor() {
    assertThat(added(PLAIN, Map.of(), "8.2.0.0")).isEqualTo(PLAIN);
  }

  @ParameterizedTest
  @CsvSource({
    "8.0.0.16,false", "8.0.0.17,true", "8.1.1.20,false", "8.1.2.1,false",
    "8.1.2.2,true", "8.1.3.0,true", "8.2.0.0,true", "9.0.0.17,false"
  })
  void addsTheLuaSandboxIfTheServerHasTheSetting(String build, boolean isAdded) {
    assertThat(added(PLAIN, LUA, build))
        .isEqualTo(isAdded ? PLAIN + "\nmod-lua {\n\tallow-unsafe-lua false\n}" : PLAIN);
  }

  @Test
  void keepsTheLuaSettingsOfTheSpec() {
    String unsafe = "mod-lua {\n\tallow-unsafe-lua true\n}";

    assertThat(added(unsafe, LUA, "8.2.0.0")).isEqualTo(unsafe);
    assertThat(added("mod-lua {\n\tcache-enabled false\n}", LUA, "8.2.0.0"))
        .isEqualTo("mod-lua {\n\tallow-unsafe-lua false\n\tcache-enabled false\n}");
  }
}
