package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.PodProfile;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultSecurityContextTest {
  private static final JsonObject OF_ROOT =
      Doc.of(
          "{allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault}, capabilities:"
              + " {drop: [ALL], add: [CHOWN, DAC_OVERRIDE, FOWNER, KILL, NET_BIND_SERVICE, SETGID,"
              + " SETUID]}}");
  private static final JsonObject RESTRICTED =
      Doc.of(
          "{allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault}, capabilities:"
              + " {drop: [ALL]}}");

  private static JsonObject context(String pod, String own) {
    return new DefaultSecurityContext(PodProfile.LEGACY, /* openShift= */ false)
        .ofContainer(ClusterSpec.read(JsonObject.of("podSpec", Doc.of(pod))).pod(), Doc.of(own));
  }

  private static JsonObject nonRoot(String more) {
    return RESTRICTED.overlaidBy(Doc.of(more));
  }

  @Test
  void rootKeepsOnlyFileCapabilities() {
    assertThat(context("{}", "{}")).isEqualTo(OF_ROOT);
    assertThat(context("{securityContext: {fsGroup: 3}}", "{}")).isEqualTo(OF_ROOT);
    assertThat(context("{securityContext: {runAsUser: 0}}", "{}")).isEqualTo(OF_ROOT);
    assertThat(context("{securityContext: {runAsUser: 7}}", "{runAsUser: 0}"))
        .isEqualTo(OF_ROOT.overlaidBy(Doc.of("{runAsUser: 0}")));
  }

  @Test
  void nonRootMeetsRestrictedStandard() {
    assertThat(context("{securityContext: {runAsUser: 7}}", "{}"))
        .isEqualTo(nonRoot("{runAsNonRoot: true}"));
    assertThat(context("{securityContext: {runAsNonRoot: true}}", "{}")).isEqualTo(RESTRICTED);
    assertThat(context("{}", "{runAsUser: 7}"))
        .isEqualTo(nonRoot("{runAsUser: 7, runAsNonRoot: true}"));
    assertThat(context("{}", "{runAsNonRoot: true}")).isEqualTo(nonRoot("{runAsNonRoot: true}"));
  }

  @Test
  void keepsUserSettings() {
    assertThat(context("{}", "{capabilities: {add: [IPC_LOCK]}}").map("capabilities"))
        .isEqualTo(Doc.of("{add: [IPC_LOCK]}"));
    assertThat(context("{}", "{allowPrivilegeEscalation: true}").text("allowPrivilegeEscalation"))
        .contains("true");
    assertThat(
            context("{}", "{seccompProfile: {type: Localhost, localhostProfile: a.json}}")
                .map("seccompProfile"))
        .isEqualTo(Doc.of("{type: Localhost, localhostProfile: a.json}"));
    assertThat(
            context("{securityContext: {seccompProfile: {type: Unconfined}}}", "{}")
                .get("seccompProfile"))
        .isEmpty();
  }

  /** The API server rejects privileges together with allowPrivilegeEscalation: false. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{privileged: true}",
        "{capabilities: {add: [SYS_ADMIN]}}",
        "{capabilities: {add: [CAP_SYS_ADMIN]}}"
      })
  void privilegedContainerGetsNoDefaults(String own) {
    assertThat(context("{}", own)).isEqualTo(Doc.of(own));
  }

  @ParameterizedTest
  @CsvSource({
    "aerospike-init, initContainers",
    "aerospike-server, containers",
    "aerospike-prometheus-exporter, containers"
  })
  @Tag("F086")
  void appliesToEveryOperatorContainer(String name, String list) {
    JsonObject desired =
        TestCluster.spec(1)
            .document()
            .with("podSpec", Doc.of("{securityContext: {runAsUser: 7}}"))
            .with("monitoring", Doc.of("{enabled: true}"));
    JsonObject pod = template(TestCluster.stable(ClusterSpec.read(desired)));
    List<JsonObject> found =
        pod.list(list).maps().stream()
            .filter(one -> one.text("name").orElse("").equals(name))
            .toList();
    assertThat(found)
        .extracting(one -> one.map("securityContext"))
        .containsExactly(nonRoot("{runAsNonRoot: true, runAsGroup: 65532}"));
  }

  private static JsonObject template(TestCluster cluster) {
    return cluster.observed().objects().values().stream()
        .map(object -> object.body().map("spec").map("template").map("spec"))
        .filter(pod -> !pod.isEmpty())
        .findFirst()
        .orElseThrow();
  }
}
