package io.acko.adapters.simulation.aerospike.info;

import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The registry of info commands. */
final class Commands {
  static final String UNRECOGNIZED = "ERROR:4:unrecognized command";
  static final String ENTERPRISE_ONLY = "ERROR:25:enterprise only";
  static final String NO_NAMESPACE = "ERROR:20:missing 'namespace'";
  static final String TIMEOUT = "ERROR:9:timeout";
  static final String UNKNOWN_NAMESPACE = "ERROR:20:namespace not found on node";

  private final TreeMap<String, CommandHandler> answers = new TreeMap<>();
  private final TreeSet<String> listed = new TreeSet<>();

  Commands add(String name, CommandHandler answer) {
    answers.put(name, answer);
    listed.add(name);
    return this;
  }

  Commands constant(String name, String value) {
    return add(name, _ -> value);
  }

  /** Registers commands that fail as Enterprise-only and are omitted from the help. */
  Commands enterprise(String... names) {
    for (String name : names) {
      answers.put(name, _ -> ENTERPRISE_ONLY);
    }
    return this;
  }

  String answer(Command command) {
    return Optional.ofNullable(answers.get(command.name()))
        .map(answer -> answer.to(command))
        .orElse(UNRECOGNIZED);
  }

  /** Returns the names listed by {@code help}. */
  Iterable<String> names() {
    return listed;
  }
}
