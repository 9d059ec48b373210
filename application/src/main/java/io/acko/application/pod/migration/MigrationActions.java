package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.domain.pod.migration.ChangedSettings;
import io.acko.domain.pod.migration.MigrationAction;
import io.acko.domain.pod.migration.MigrationAction.Enter;
import io.acko.domain.pod.migration.MigrationAction.Log;
import io.acko.domain.pod.migration.MigrationAction.ReplaceLimit;
import io.acko.domain.pod.migration.MigrationAction.SetSleep;
import io.acko.domain.pod.migration.MigrationAction.SetThreads;
import io.acko.domain.pod.migration.MigrationAction.UndoChanges;
import io.acko.domain.pod.migration.MigrationSetting;
import io.acko.domain.pod.migration.MigrationState;
import io.acko.domain.pod.migration.MigrationStateFile;
import io.acko.domain.pod.migration.ServiceSettings;
import java.util.List;
import java.util.Optional;

/** Carries out the decisions of the migration agent, and keeps its state in memory and on disk. */
final class MigrationActions {
  static final String LOG_PREFIX = "aerospike-migrations: ";

  private final PodPorts ports;
  private final String path;
  private MigrationStateFile saved;
  private boolean isSaved = true;

  /** Continues with the state that an earlier agent of the same server has saved. */
  MigrationActions(PodPorts ports) {
    this.ports = ports;
    this.path = MigrationStateFile.pathIn(ports.pod());
    this.saved =
        MigrationStateFile.parse(
            ports.files().read(path).orElse(""), MigrationState.atStart(ports.ownConf()));
  }

  MigrationState state() {
    return saved.state();
  }

  /** Returns false if the last write of the state file has failed. */
  boolean isSaved() {
    return isSaved;
  }

  ChangedSettings changes() {
    return saved.changes();
  }

  /** Carries out the actions in order. Returns false as soon as one has failed. */
  boolean carryOut(List<MigrationAction> actions, ServerSettings server) {
    return actions.stream().allMatch(action -> carryOut(action, server));
  }

  private boolean carryOut(MigrationAction action, ServerSettings server) {
    return switch (action) {
      case Enter(MigrationState next) -> {
        save(next, saved.changes());
        yield true;
      }
      case SetThreads(long threads) -> change(MigrationSetting.THREADS, threads, server);
      case SetSleep(long microseconds) -> changeSleep(microseconds, server);
      case UndoChanges() -> undoChanges(server);
      case ReplaceLimit replacement -> replaceLimit(replacement, server);
      case Log(String line) -> {
        ports.log().say(LOG_PREFIX + line);
        yield true;
      }
    };
  }

  private boolean changeSleep(long microseconds, ServerSettings server) {
    Optional<List<String>> namespaces = server.namespaces();
    return namespaces.isPresent()
        && namespaces.get().stream()
            .allMatch(name -> change(MigrationSetting.sleepOf(name), microseconds, server));
  }

  /** Saves the own value first, so that it is not lost if the agent is killed. */
  private boolean change(MigrationSetting setting, long value, ServerSettings server) {
    Optional<Long> present = server.get(setting);
    if (present.isEmpty()) {
      return false;
    }
    save(state(), saved.changes().with(setting, present.get(), value));
    return server.set(setting, value);
  }

  /** Carries out {@link UndoChanges}, and returns whether it has succeeded. */
  boolean undoChanges(ServerSettings server) {
    List<ChangedSettings.Change> changes = saved.changes().all();
    if (changes.isEmpty()) {
      return true;
    }
    boolean isUndone = changes.stream().allMatch(change -> undo(change, server));
    if (isUndone) {
      save(state(), ChangedSettings.NONE);
    }
    return isUndone;
  }

  private static boolean undo(ChangedSettings.Change change, ServerSettings server) {
    Optional<Long> present = server.get(change.setting());
    return present.isPresent()
        && (!change.isInForce(present.get()) || server.set(change.setting(), change.own()));
  }

  private static boolean replaceLimit(ReplaceLimit replacement, ServerSettings server) {
    Optional<ServiceSettings> present = server.service();
    return present.isPresent()
        && (!replacement.appliesTo(present.get())
            || server.set(MigrationSetting.LIMIT, replacement.to()));
  }

  /** A full disk must not stop the agent, so it continues with the state in its memory. */
  private void save(MigrationState state, ChangedSettings changes) {
    saved = new MigrationStateFile(state, changes);
    // A sync could wait for the very disk that is falling behind, and the file ends with the
    // server.
    isSaved = ports.files().replaceWithoutSync(path, saved.text());
  }
}
