package io.acko.adapters.contracts;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.AdminCommand.AlumniReset;
import io.acko.domain.aerospike.info.AdminCommand.Recluster;
import io.acko.domain.aerospike.info.AdminCommand.SetConfig;
import io.acko.domain.aerospike.info.AdminCommand.TipClear;
import io.acko.domain.aerospike.info.AdminCommandOutcome;
import io.acko.domain.aerospike.info.AdminCommandOutcome.Done;
import io.acko.domain.aerospike.info.AdminCommandOutcome.Rejected;
import io.acko.domain.aerospike.info.AdminCommandOutcome.Unknown;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.aerospike.info.InfoErrorCode;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The contract of every {@link AerospikeCommander} implementation. */
public abstract class AerospikeCommanderContract {
  private static final GetConfigContext SERVICE = new GetConfigContext.Service();
  private static final GetConfigContext NETWORK = new GetConfigContext.Network();
  private static final GetConfigContext NAMESPACE = new GetConfigContext.Namespace("test");

  protected abstract AerospikeCommander control();

  /** Returns a stable cluster of three nodes with the namespace {@code test}. */
  protected abstract List<AerospikeEndpoint> threeServers();

  /** Makes a node accept connections without responding. */
  protected abstract void mute(AerospikeEndpoint server);

  /** Returns an address without a listener. */
  protected abstract AerospikeEndpoint closedPort();

  /** Returns the request timeout. */
  protected Duration within() {
    return Duration.ofMillis(700);
  }

  @Test
  void appliesSettingOnEveryNode() {
    assertThat(change("set-config:context=service;migrate-threads=3"))
        .hasSize(3)
        .containsOnlyKeys(pods())
        .allSatisfy((_, outcome) -> assertThat(outcome).isEqualTo(new Done()));
    assertThat(valuesOf(SERVICE, "migrate-threads")).containsOnly("3");

    change("set-config:context=network;heartbeat.interval=160");
    assertThat(valuesOf(NETWORK, "heartbeat.interval")).containsOnly("160");

    change("set-config:context=namespace;namespace=test;migrate-sleep=2");
    assertThat(valuesOf(NAMESPACE, "migrate-sleep")).containsOnly("2");
  }

  @Test
  void logLevelsAreReadBackByContext() {
    GetConfigContext sink = new GetConfigContext.LogSink(0);
    change("log-set:id=0;hb=detail");
    change("log-set:id=0;any=warning");
    change("log-set:id=0;drv_ssd=info");
    assertThat(valuesOf(sink, "hb")).containsOnly("warning");
    assertThat(valuesOf(sink, "drv_ssd")).containsOnly("info");
    assertThat(control().getConfig(threeServers(), new GetConfigContext.LogSink(7), within()))
        .hasSize(3)
        .allSatisfy((_, reading) -> assertThat(reading.known()).isEmpty());
  }

  @Test
  void storageSettingIsReadBackWithPrefix() {
    change("set-config:context=namespace;namespace=test;defrag-lwm-pct=45");
    assertThat(valuesOf(NAMESPACE, "storage-engine.defrag-lwm-pct")).containsOnly("45");
  }

  @Test
  void appliesSettingOnOneNode() {
    List<AerospikeEndpoint> one = threeServers().subList(0, 1);
    assertThat(control().execute(one, service("migrate-threads=4"), within()))
        .containsOnlyKeys(one.getFirst().pod());
    assertThat(valuesOf(SERVICE, "migrate-threads")).containsExactlyInAnyOrder("4", "1", "1");
  }

  @Test
  void rejectedValueChangesNothing() {
    for (String rejected : List.of("migrate-threads=101", "no-such=1", "migrate-threads=x")) {
      assertThat(change("set-config:context=service;" + rejected))
          .hasSize(3)
          .allSatisfy(
              (_, outcome) ->
                  assertThat(outcome)
                      .isEqualTo(
                          new Rejected(InfoErrorCode.PARAMETER, "invalid set-config parameter")));
    }
    assertThat(valuesOf(SERVICE, "migrate-threads")).containsOnly("1");
  }

  @Test
  void rejectsUnknownNamespace() {
    assertThat(change("set-config:context=namespace;namespace=nosuch;migrate-sleep=2"))
        .allSatisfy(
            (_, outcome) ->
                assertThat(outcome)
                    .isEqualTo(
                        new Rejected(InfoErrorCode.NAMESPACE, "namespace not found on node")));
    assertThat(
            control().getConfig(threeServers(), new GetConfigContext.Namespace("nosuch"), within()))
        .hasSize(3)
        .allSatisfy(
            (_, reading) ->
                assertThat(reading.unknownReason().orElseThrow()).contains("namespace not found"));
  }

  /** A line break separates info commands, so a server would read this text as two commands. */
  @Test
  void doesNotSendAmbiguousCommand() {
    assertThat(change("set-config:context=service;migrate-threads=2\nrecluster:"))
        .hasSize(3)
        .allSatisfy((_, outcome) -> assertThat(outcome).isInstanceOf(Unknown.class));
    assertThat(valuesOf(SERVICE, "migrate-threads")).containsOnly("1");
  }

  @Test
  void onlyPrincipalReclusters() {
    assertThat(control().execute(threeServers(), new Recluster(), within()).values())
        .containsExactlyInAnyOrder(
            new Done(),
            new Rejected(InfoErrorCode.NOT_PRINCIPAL, "ignored-by-non-principal"),
            new Rejected(InfoErrorCode.NOT_PRINCIPAL, "ignored-by-non-principal"));
  }

  @Test
  void rejectsClearingUnknownSeed() {
    assertThat(
            control()
                .execute(
                    threeServers(),
                    new TipClear(List.of(new HostAndPort("127.9.9.9", 3999))),
                    within()))
        .hasSize(3)
        .allSatisfy(
            (_, outcome) ->
                assertThat(outcome)
                    .isEqualTo(new Rejected(InfoErrorCode.UNSPECIFIC, "0 cleared, 1 not found")));
  }

  @Test
  void resetsAlumniOnEveryNode() {
    assertThat(control().execute(threeServers(), new AlumniReset(), within()))
        .hasSize(3)
        .allSatisfy((_, outcome) -> assertThat(outcome).isEqualTo(new Done()));
  }

  @Test
  void unresponsiveNodeDoesNotAffectOthers() {
    List<AerospikeEndpoint> asked = new ArrayList<>(threeServers());
    AerospikeEndpoint silent = asked.get(1);
    mute(silent);
    asked.add(closedPort());

    Map<String, AdminCommandOutcome> changed =
        control().execute(asked, service("migrate-threads=2"), within());
    Map<String, Reading<InfoFields>> read = control().getConfig(asked, SERVICE, within());

    assertThat(changed).hasSize(4);
    assertThat(read).hasSize(4);
    for (AerospikeEndpoint node : List.of(silent, closedPort())) {
      assertThat(changed.get(node.pod()))
          .isInstanceOfSatisfying(Unknown.class, lost -> assertThat(lost.why()).isNotBlank());
      assertThat(requireNonNull(read.get(node.pod())).unknownReason().orElseThrow()).isNotBlank();
    }
    for (AerospikeEndpoint node : List.of(asked.get(0), asked.get(2))) {
      assertThat(changed.get(node.pod())).isEqualTo(new Done());
      assertThat(
              requireNonNull(read.get(node.pod()))
                  .flatMap(reported -> reported.text("migrate-threads"))
                  .is("2"))
          .isTrue();
    }
  }

  @Test
  void emptyNodeListChangesNothing() {
    assertThat(control().execute(List.of(), service("migrate-threads=2"), within())).isEmpty();
    assertThat(control().getConfig(List.of(), SERVICE, within())).isEmpty();
    assertThat(control().execute(List.of(), new Recluster(), within())).isEmpty();
  }

  private static AdminCommand service(String setting) {
    return new SetConfig(
        new SetConfigCommand(InfoText.of("set-config:context=service;" + setting)));
  }

  private Map<String, AdminCommandOutcome> change(String text) {
    return control()
        .execute(threeServers(), new SetConfig(new SetConfigCommand(InfoText.of(text))), within());
  }

  private String[] pods() {
    return threeServers().stream().map(AerospikeEndpoint::pod).toArray(String[]::new);
  }

  private List<String> valuesOf(GetConfigContext context, String key) {
    return control().getConfig(threeServers(), context, within()).values().stream()
        .map(reading -> reading.flatMap(reported -> reported.text(key)))
        .map(value -> value.known().orElseGet(() -> value.unknownReason().orElseThrow()))
        .toList();
  }
}
