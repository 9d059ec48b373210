package io.acko.domain.aerospike.diff;

import java.util.List;

/**
 * Everything that differs between two configurations.
 *
 * @param commands of all live changes, in an order in which each is taken; they bring a server to
 *     the new configuration only if the whole is {@link ChangeImpact#LIVE}
 */
public record ConfigChangeSet(List<ParameterChange> changes, List<SetConfigCommand> commands) {
  private static final SetConfigCommand RECLUSTER = new SetConfigCommand("recluster:");

  public ConfigChangeSet {
    changes = List.copyOf(changes);
    commands = List.copyOf(commands);
  }

  /** The class of the whole: that of its strongest part. */
  public ChangeImpact kind() {
    return changes.stream().map(ParameterChange::kind).reduce(ChangeImpact.NONE, ChangeImpact::or);
  }

  /** What is to be sent once, to the principal, when every server took the commands. */
  public List<SetConfigCommand> afterwards() {
    return together() ? List.of(RECLUSTER) : List.of();
  }

  /** The commands of some of its changes, in the order in which they are taken. */
  public List<SetConfigCommand> commandsOf(List<ParameterChange> some) {
    return commands.stream()
        .filter(command -> some.stream().anyMatch(change -> change.commands().contains(command)))
        .toList();
  }

  /** Whether every running server needs the commands before any server starts with the file. */
  public boolean together() {
    return changes.stream().anyMatch(ParameterChange::together);
  }
}
