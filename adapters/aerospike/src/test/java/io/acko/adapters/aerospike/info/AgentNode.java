package io.acko.adapters.aerospike.info;

import static io.acko.domain.pod.migration.MigrationSetting.LIMIT;
import static io.acko.domain.pod.migration.MigrationSetting.THREADS;

import io.acko.domain.pod.migration.MigrationSetting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A server whose cluster and clock a test sets. */
final class AgentNode {
  private final String id;
  private final Map<String, Integer> config = new TreeMap<>();
  private Statistics statistics = new Statistics(3, "A", false, Duration.ofHours(1));
  private int writeQueue;
  private long received;
  private int writesUntilFailure = Integer.MAX_VALUE;

  record Statistics(int size, String key, boolean migrates, Duration uptime) {}

  /** No value is a default, so restoring a default fails. */
  AgentNode(String id) {
    this.id = id;
    set(LIMIT, 7);
    set(THREADS, 3);
    namespaces().forEach(name -> set(MigrationSetting.sleepOf(name), 50));
  }

  /** Gives the server the settings with which its agent raises the speed. */
  synchronized void useDefaults() {
    set(LIMIT, 4);
    set(THREADS, 1);
    namespaces().forEach(name -> set(MigrationSetting.sleepOf(name), 1));
  }

  synchronized int get(MigrationSetting setting) {
    return config.getOrDefault(path(setting), -1);
  }

  synchronized void set(MigrationSetting setting, int value) {
    config.put(path(setting), value);
  }

  private static String path(MigrationSetting setting) {
    return setting.context() + ";" + setting.name();
  }

  List<String> namespaces() {
    return List.of("a", "b");
  }

  synchronized Statistics statistics() {
    return statistics;
  }

  private boolean isStable() {
    return !statistics().migrates();
  }

  synchronized void cluster(int size, String key, boolean migrates) {
    statistics = new Statistics(size, key, migrates, statistics.uptime());
  }

  synchronized void advance(Duration time) {
    statistics =
        new Statistics(
            statistics.size(),
            statistics.key(),
            statistics.migrates(),
            statistics.uptime().plus(time));
  }

  synchronized void writeQueue(int blocks) {
    writeQueue = blocks;
  }

  /** Applies this many more writes, and answers the last one and all later commands with errors. */
  synchronized void failAfter(int writes) {
    writesUntilFailure = writes;
  }

  synchronized boolean fails() {
    return writesUntilFailure == 0;
  }

  /** Returns limit/threads/sleep, with one sleep for each namespace if they differ. */
  synchronized String settings() {
    String sleep =
        namespaces().stream()
            .map(name -> String.valueOf(get(MigrationSetting.sleepOf(name))))
            .distinct()
            .collect(Collectors.joining(","));
    return get(LIMIT) + "/" + get(THREADS) + "/" + sleep;
  }

  synchronized String respond(String command) {
    if (fails()) {
      return "ERROR::timeout";
    }
    String argument = command.substring(command.indexOf('=') + 1);
    return switch (command.split(":", 2)[0]) {
      case "get-config" -> getConfig(argument);
      case "set-config" -> setConfig(argument);
      case "statistics" ->
          "cluster_size=%d;cluster_key=%s;uptime=%d;migrate_partitions_remaining=%d;objects=50000"
              .formatted(
                  statistics.size(),
                  statistics.key(),
                  statistics.uptime().toSeconds(),
                  isStable() ? 0 : 900);
      case "cluster-stable" -> isStable() ? statistics.key() : "ERROR:7:unstable cluster";
      case "namespaces" -> String.join(";", namespaces());
      case "node" -> id;
      case "latencies" -> "";
      case "namespace/a" -> "objects=5;migrate_record_receives=" + ++received;
      case "namespace/b" -> "objects=5;storage-engine.file[0].write_q=" + writeQueue;
      default -> "ERROR:4:unrecognized command";
    };
  }

  private String getConfig(String context) {
    return config.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(context + ";"))
        .map(entry -> entry.getKey().substring(context.length() + 1) + "=" + entry.getValue())
        .collect(Collectors.joining(";"));
  }

  private String setConfig(String assignment) {
    int sign = assignment.lastIndexOf('=');
    config.put(assignment.substring(0, sign), Integer.parseInt(assignment.substring(sign + 1)));
    writesUntilFailure--;
    return fails() ? "ERROR::timeout" : "ok";
  }
}
