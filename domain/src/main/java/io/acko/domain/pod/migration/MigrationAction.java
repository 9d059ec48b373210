package io.acko.domain.pod.migration;

/**
 * One thing that the migration agent does. The rules return a list of actions. If one action fails,
 * the agent drops the rest, and the rules decide anew in its next step.
 */
public sealed interface MigrationAction {
  /** Makes this the agent's state, and writes it to the state file. */
  record Enter(MigrationState state) implements MigrationAction {}

  /** Notes the server's own {@code migrate-threads} in the state file, and then sets this value. */
  record SetThreads(long threads) implements MigrationAction {}

  /** Like {@link SetThreads}, for {@code migrate-sleep} of every Aerospike namespace. */
  record SetSleep(long microseconds) implements MigrationAction {}

  /** Gives the {@link ChangedSettings} their own values back, and then forgets them. */
  record UndoChanges() implements MigrationAction {}

  /** Reads the limit again, and replaces it if it {@link #appliesTo applies}. */
  record ReplaceLimit(long from, long to) implements MigrationAction {
    /** A limit that has changed meanwhile is a new request, which the next step must still find. */
    public boolean appliesTo(ServiceSettings present) {
      return present.limit() == from && from != to;
    }
  }

  /** Writes a line to the container's log. */
  record Log(String line) implements MigrationAction {}
}
