package io.acko.adapters.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.aerospike.ServerBehaviour;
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
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.aerospike.info.InfoErrorCode;
import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.observation.AerospikeEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InfoProtocolCommanderTest {
  private static final Duration WITHIN = Duration.ofMillis(700);
  private static final AdminCommand CHANGE =
      new SetConfig(
          new SetConfigCommand(InfoText.of("set-config:context=service;migrate-threads=2")));

  private final AerospikeCommander control = new InfoProtocolCommander();
  private final WireServers servers = new WireServers();

  @AfterEach
  void stop() {
    servers.close();
  }

  private AdminCommandOutcome change(AerospikeEndpoint node) {
    return control.execute(List.of(node), CHANGE, WITHIN).get(node.pod());
  }

  /** A command without a response may have been executed. */
  @Test
  @Tag("full")
  void neverRetriesCommand() throws IOException {
    servers.start("A1");
    AerospikeEndpoint node = servers.addresses().getFirst();
    for (ServerBehaviour behaviour :
        List.of(
            new ServerBehaviour.Mute(),
            new ServerBehaviour.Garbage(),
            new ServerBehaviour.Failing("ERROR:9:timeout"),
            new ServerBehaviour.Normal())) {
      servers.behave("A1", behaviour);
      long before = servers.requests();
      change(node);
      assertThat(servers.requests() - before).as(behaviour.toString()).isEqualTo(1);
    }
    assertThat(servers.connectionsGone()).isTrue();
  }

  @Test
  @Tag("full")
  void distinguishesMissingResponseFromRejection() throws IOException {
    servers.start("A1");
    AerospikeEndpoint node = servers.addresses().getFirst();
    servers.behave("A1", new ServerBehaviour.Mute());
    assertThat(change(node)).isEqualTo(new Unknown("no response within 700 ms"));
    servers.behave("A1", new ServerBehaviour.Garbage());
    assertThat(change(node)).isEqualTo(new Unknown("the response is not an info protocol frame"));
    servers.behave("A1", new ServerBehaviour.Failing("ERROR:25:enterprise only"));
    assertThat(change(node)).isEqualTo(new Rejected(new InfoErrorCode(25), "enterprise only"));
    servers.behave("A1", new ServerBehaviour.Failing("perhaps"));
    assertThat(change(node)).isInstanceOf(Unknown.class);
    servers.behave("A1", new ServerBehaviour.Failing(""));
    assertThat(change(node)).isInstanceOf(Unknown.class);
    servers.behave("A1", new ServerBehaviour.Normal());
    assertThat(change(node)).isEqualTo(new Done());
  }

  @Test
  void sendsOneInfoCommandPerAdminCommand() throws IOException {
    Queue<String> received = new ConcurrentLinkedQueue<>();
    List<AerospikeEndpoint> node =
        List.of(
            servers.startOther(
                "any",
                command -> {
                  received.add(command);
                  return "ok";
                }));
    for (AdminCommand order :
        List.of(
            CHANGE,
            new SetConfig(new SetConfigCommand(InfoText.of("log-set:id=0;config=debug"))),
            new TipClear(
                List.of(new HostAndPort("demo-0-2.demo", 3002), new HostAndPort("10.0.0.3", 3002))),
            new AlumniReset(),
            new Recluster())) {
      assertThat(control.execute(node, order, Duration.ofMinutes(1)))
          .isEqualTo(Map.of("any", new Done()));
    }
    assertThat(received)
        .containsExactly(
            "set-config:context=service;migrate-threads=2",
            "log-set:id=0;config=debug",
            "tip-clear:host-port-list=demo-0-2.demo:3002,10.0.0.3:3002",
            "services-alumni-reset",
            "recluster:");
  }
}
