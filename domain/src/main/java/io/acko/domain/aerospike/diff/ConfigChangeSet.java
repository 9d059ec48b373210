package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import java.util.List;

/**
 * All differences between two configurations.
 *
 * @param commands the commands for all dynamic changes, in an order that the server accepts. The
 *     commands cover all changes only if {@link #impact} is {@link ChangeImpact#DYNAMIC}
 */
public record ConfigChangeSet(List<ParameterChange> changes, List<SetConfigCommand> commands) {
  private static final SetConfigCommand RECLUSTER = new SetConfigCommand(InfoText.of("recluster:"));

  public ConfigChangeSet {
    changes = List.copyOf(changes);
    commands = List.copyOf(commands);
  }

  /** Returns the highest impact of any change. */
  public ChangeImpact impact() {
    return changes.stream()
        .map(ParameterChange::impact)
        .reduce(ChangeImpact.NONE, ChangeImpact::max);
  }

  /**
   * Returns the commands to send to the leading Aerospike node (the principal) after every server
   * has applied the changes.
   */
  public List<SetConfigCommand> followUpCommands() {
    return requiresAllNodes() ? List.of(RECLUSTER) : List.of();
  }

  /** Returns the commands for a subset of the changes, in the order in which they must be sent. */
  public List<SetConfigCommand> commandsOf(List<ParameterChange> subset) {
    return commands.stream()
        .filter(command -> subset.stream().anyMatch(change -> change.commands().contains(command)))
        .toList();
  }

  /**
   * Returns whether all running servers must receive the commands before any server starts with the
   * new configuration file.
   */
  public boolean requiresAllNodes() {
    return changes.stream().anyMatch(ParameterChange::requiresAllNodes);
  }
}
