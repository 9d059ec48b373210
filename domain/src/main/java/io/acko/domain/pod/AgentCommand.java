package io.acko.domain.pod;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a container can ask of the pod's agent. Each command is one run of the agent's JVM. */
public enum AgentCommand {
  /** The init container that writes {@code aerospike.conf}. */
  WRITE_CONF,
  /** The init container that initializes or wipes volumes. */
  PREPARE_VOLUMES,
  /** The init container that waits until the operator has recorded the prepared volumes. */
  AWAIT_VOLUMES,
  /** The init container of a refill. Each argument has the form {@code NAMESPACE=PATH}. */
  REFILL,
  /** Prepares one start of the server, and prints the order for the supervisor. */
  PREPARE,
  /**
   * Runs beside the server. The arguments are the lines of the order. A line on the standard input
   * requests the last check before the server's SIGTERM.
   */
  WATCH,
  /** The {@code preStop} hook. Its argument is how many seconds it may wait for a doubt to end. */
  LEAVE,
  /** Runs after an orderly shutdown of the server. The arguments are the lines of the order. */
  AFTER_SHUTDOWN;

  /**
   * The exit code with which {@link #WATCH} requests a start of the server with new settings. The
   * JVM never uses it: it ends with 1 after an error, and with 3 when its heap is full.
   */
  public static final int START_AGAIN_CODE = 75;

  /** Returns whether the command opens the state port. No two such commands run at once. */
  public boolean reportsState() {
    return this == WRITE_CONF || this == REFILL || this == PREPARE || this == WATCH;
  }

  /** Returns the command's name on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<AgentCommand> of(String word) {
    return Stream.of(values()).filter(command -> command.word().equals(word)).findFirst();
  }
}
