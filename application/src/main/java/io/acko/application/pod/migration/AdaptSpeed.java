package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.domain.pod.migration.ClusterStatistics;
import io.acko.domain.pod.migration.MigrationAction;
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
  private SpeedSteps steps;

  /** The partitions that the server was last seen to send. */
  private long sending;

  private List<MigrationAction> applied = List.of();

  AdaptSpeed(PodPorts ports, ClusterStatistics cluster) {
    this.ports = ports;
    this.members = new WatchedMembers(ports, cluster);
    this.steps = SpeedSteps.begin(ports.clock().elapsed());
  }

  boolean isStalled() {
    return steps.isStalled(ports.clock().elapsed());
  }

  /** Reads the members, and sets the speed. Returns false if the server has not taken it. */
  boolean step(MigrationSettings.Speed mode, Predicate<List<MigrationAction>> carryOut) {
    Speed before = steps.speed();
    Optional<WatchedMembers.Round> round = members.read();
    steps =
        round
            .map(one -> steps.after(one.load(), mode != MigrationSettings.Speed.FAST))
            .orElseGet(() -> steps.afterSilence(ports.clock().elapsed()));
    sending = round.map(WatchedMembers.Round::sending).orElse(sending);
    Speed speed = steps.speed();
    boolean isUrgent = round.filter(one -> one.load().hasQueue()).isPresent();
    List<MigrationAction> settings = SpeedRules.change(speed, speed.sleep(sending, isUrgent));
    if (!settings.equals(applied)) {
      applied = carryOut.test(settings) ? settings : List.of();
    }
    if (!speed.equals(before)) {
      String cause = steps.harm().map(", because "::concat).orElse("");
      carryOut.test(List.of(new MigrationAction.Log("migrating with " + speed.text() + cause)));
    }
    return !applied.isEmpty();
  }

  @Override
  public void close() {
    members.close();
  }
}
