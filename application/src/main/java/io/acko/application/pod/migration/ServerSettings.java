package io.acko.application.pod.migration;

import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.migration.ClusterStatistics;
import io.acko.domain.pod.migration.MigrationSetting;
import io.acko.domain.pod.migration.ServiceSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads and changes the migration settings of one server. An empty result is a failed command. */
record ServerSettings(PodNetwork.Connection connection, Supplier<Duration> timeout) {
  InfoReply ask(String command) {
    return connection.ask(command, timeout.get());
  }

  Optional<ServiceSettings> service() {
    return ServiceSettings.in(ask(ServiceSettings.COMMAND));
  }

  Optional<ClusterStatistics> cluster() {
    return ClusterStatistics.in(ask(ClusterStatistics.COMMAND));
  }

  Optional<List<String>> namespaces() {
    return ask("namespaces")
        .text()
        .map(names -> Stream.of(names.split(";", -1)).filter(name -> !name.isEmpty()).toList());
  }

  /** Returns {@code migrate-sleep} of each Aerospike namespace. */
  Optional<List<Long>> sleeps() {
    return namespaces()
        .map(names -> names.stream().map(name -> get(MigrationSetting.sleepOf(name))).toList())
        .filter(sleeps -> sleeps.stream().allMatch(Optional::isPresent))
        .map(sleeps -> sleeps.stream().flatMap(Optional::stream).toList());
  }

  Optional<Long> get(MigrationSetting setting) {
    return setting.valueIn(ask(setting.getCommand()));
  }

  /** Returns whether the server has confirmed the change. */
  boolean set(MigrationSetting setting, long value) {
    return ask(setting.setCommand(value)).text().equals(Optional.of("ok"));
  }
}
