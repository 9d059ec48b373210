package io.acko.domain.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.GetConfigContext.Namespace;
import io.acko.domain.aerospike.info.GetConfigContext.Network;
import io.acko.domain.aerospike.info.GetConfigContext.Service;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The syntax of info commands with parameters. */
class CommandTextTest {

  static Stream<Arguments> commands() {

    return Stream.of(
        Arguments.of(
            InfoCommands.clusterStable(3), "cluster-stable:size=3;ignore-migrations=false"),
        Arguments.of(InfoCommands.namespace("test"), "namespace/test"),
        Arguments.of(InfoCommands.RECLUSTER, "recluster:"),
        Arguments.of(InfoCommands.getConfig(new Service()), "get-config:context=service"),
        Arguments.of(InfoCommands.getConfig(new Network()), "get-config:context=network"),
        Arguments.of(
            InfoCommands.getConfig(new Namespace("test")),
            "get-config:context=namespace;namespace=test"),
        Arguments.of(
            InfoCommands.change(
                new SetConfigCommand(InfoText.of("set-config:context=service;a=1"))),
            "set-config:context=service;a=1"),
        Arguments.of(
            InfoCommands.tipClear(
                List.of(new HostAndPort("demo-0-1.demo", 3002), new HostAndPort("fd00::2", 3002))),
            "tip-clear:host-port-list=demo-0-1.demo:3002,[fd00::2]:3002"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  @Tag("B106")
  void formatsCommand(InfoCommand<?> command, String text) {
    assertThat(command.text()).isEqualTo(text);
  }
}
