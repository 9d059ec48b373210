package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.domain.pod.migration.ClusterStatistics;
import io.acko.domain.pod.migration.MigrationAction;
import io.acko.domain.pod.migration.ServiceSettings;
import io.acko.domain.pod.migration.SpeedRules;
import io.acko.domain.pod.speed.Speed;
import io.acko.domain.pod.speed.SpeedSteps;
import io.acko.domain.spec.MigrationSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Follows the {@link SpeedSteps} of one migration. A new agent begins at the default speed. */
final class AdaptSpeed implements AutoCloseable {
  private final PodPorts ports;
  private final WatchedMembers members;
  private final long size;
  private SpeedSteps steps;

  /** What the server was last given; empty if that is not known. */
  private Optional<Pace> applied = Optional.empty();

  private record Pace(Speed speed, long sleep) {}

  AdaptSpeed(PodPorts ports, ClusterStatistics cluster) {
    this.ports = ports;
    this.members = new WatchedMembers(ports, cluster);
    this.size = cluster.size();
    this.steps = SpeedSteps.begin(ports.clock().elapsed());
  }

  /** Returns why the agent must stop adapting the speed. An administrator's value then stays. */
  Optional<String> objection(ServiceSettings settings, ServerSettings server) {
    if (steps.isStalled(ports.clock().elapsed())) {
      return Optional.of("the migration makes no progress");
    }
    return applied
        .filter(
            pace ->
                settings.threads() != pace.speed().threads()
                    || server.sleeps().orElse(List.of()).stream()
                        .anyMatch(sleep -> sleep != pace.sleep()))
        .map(_ -> "someone else has set the speed");
  }

  /** Reads the members, and sets the speed. Returns false if the server has not taken it. */
  boolean step(MigrationSettings.Speed mode, Predicate<List<MigrationAction>> carryOut) {
    Speed before = steps.speed();
    WatchedMembers.Round round = members.read();
    steps =
        round.isComplete()
            ? steps.after(round.load(), mode != MigrationSettings.Speed.FAST)
            : steps.afterSilence(round.load().time());
    Speed speed = steps.speed();
    Pace pace = new Pace(speed, speed.sleep(round.sending(), round.load().hasQueue(), size));
    if (!applied.equals(Optional.of(pace))) {
      applied =
          Optional.of(pace).filter(_ -> carryOut.test(SpeedRules.change(speed, pace.sleep())));
    }
    if (!speed.equals(before)) {
      String cause = steps.harm().map(", because "::concat).orElse("");
      ports.log().say(MigrationActions.LOG_PREFIX + "migrating with " + speed.text() + cause);
    }
    return applied.isPresent();
  }

  @Override
  public void close() {
    members.close();
  }
}
