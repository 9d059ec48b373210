package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.info.SetConfigCommand;
import java.util.List;
import java.util.Optional;

/**
 * One difference between two configurations.
 *
 * @param path the sections and the parameter, such as {@code namespace test > default-ttl}
 * @param before the old value in canonical form; empty if it was not set
 * @param after the new value in canonical form; empty if it is not set
 * @param reason why the change has this impact, such as "the parameter is static"
 * @param commands the commands for each server, in order; empty unless the change is dynamic
 * @param requiresAllNodes whether all servers must apply the change before any server starts with
 *     the new configuration file
 */
public record ParameterChange(
    String path,
    Optional<String> before,
    Optional<String> after,
    ChangeImpact impact,
    String reason,
    List<SetConfigCommand> commands,
    boolean requiresAllNodes) {
  /**
   * The placeholder in {@code before} or {@code after} when a whole section is added or removed.
   */
  public static final String SECTION = "(a section)";

  public ParameterChange {
    commands = List.copyOf(commands);
  }
}
