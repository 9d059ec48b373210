package io.acko.adapters.aerospike.info;

import static io.acko.domain.pod.migration.MigrationSetting.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.pod.PodTask;
import io.acko.application.pod.migration.ControlMigrations;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.migration.HoldDeadline;
import io.acko.domain.pod.migration.MigrationTimes;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills the migration agent before each of its actions, and also the agent that follows it. An
 * action is a change of the state file or of a setting.
 */
class KilledMigrationAgentTest {
  private static final String OWN = "4/1/1";
  private static final String HELD = "0/0/1";
  private static final String FAST = "163/1/1";
  private static final String FASTER = "163/2/0";
  private static final int NEVER = Integer.MAX_VALUE;

  /** Something that happens to the server, and its settings once an agent has reacted. */
  private record Event(Consumer<AgentNode> change, String settings) {}

  private static final Event HOLD = request(MigrationRequest.holdUntil(3), HELD);
  private static final Event POD_LEAVES = migration(2, "B", HELD);
  private static final Event POD_RETURNS = new Event(node -> node.cluster(3, "C", false), OWN);
  private static final Event MIGRATION = migration(1, "B", FAST);
  private static final Event SPEED = new Event(_ -> {}, FASTER);

  private static Event request(MigrationRequest request, String settings) {
    return new Event(node -> node.set(LIMIT, request.value()), settings);
  }

  private static Event migration(int size, String key, String settings) {
    return new Event(node -> node.cluster(size, key, /* migrates= */ true), settings);
  }

  private static Event after(Duration time) {
    return new Event(node -> node.advance(time), OWN);
  }

  /** The ways in which a hold or a higher speed begins and ends. */
  enum Course {
    POD_RESTARTS(HOLD, POD_LEAVES, POD_RETURNS),
    HOLD_IS_RENEWED(HOLD, HOLD, POD_LEAVES, POD_RETURNS),
    NO_POD_LEAVES(HOLD, after(MigrationTimes.DEPARTURE_TIMEOUT)),
    DEADLINE_PASSES(HOLD, POD_LEAVES, after(Duration.ofMinutes(5)), POD_RETURNS),
    MIGRATION_ENDS(MIGRATION, SPEED, new Event(node -> node.cluster(1, "B", false), OWN)),
    END_IS_REQUESTED(MIGRATION, SPEED, request(MigrationRequest.RESTORE, OWN)),
    WRITE_QUEUE_GROWS(MIGRATION, SPEED, new Event(node -> node.writeQueue(2), FAST), POD_RETURNS),
    HOLD_REPLACES_SPEED(MIGRATION, SPEED, HOLD, POD_RETURNS);

    @SuppressWarnings("ImmutableEnumChecker") // Nothing changes the list or its events.
    private final List<Event> events;

    Course(Event... events) {
      this.events = List.of(events);
    }
  }

  @ParameterizedTest
  @EnumSource
  void nextAgentContinuesAsIfNothingHadHappened(Course course) {
    forAllKills(
        run -> {
          for (Event event : course.events) {
            event.change().accept(run.node);
            run.settle();
            if (event.equals(SPEED)) {
              run.awaitSpeed();
            }
            assertThat(run.node.settings()).as("%s", run).isEqualTo(event.settings());
          }
        });
  }

  /** The cluster does not wait for the next agent, which may find all remaining events done. */
  @ParameterizedTest
  @EnumSource
  void ownSettingsReturnAlthoughEventsAreMissed(Course course) {
    forAllKills(
        run -> {
          for (Event event : course.events) {
            event.change().accept(run.node);
            for (int step = 0; run.kills == 0 && step < (event.equals(SPEED) ? 2 : 1); step++) {
              run.step();
            }
          }
          run.settle();
          run.node.cluster(3, "D", /* migrates= */ false);
          run.settle();
          run.node.advance(MigrationTimes.DEPARTURE_TIMEOUT);
          run.settle();
          assertThat(run.node.settings()).as("%s", run).isEqualTo(OWN);
        });
  }

  @Test
  void ownSettingsReturnIfTheHookTakesItsRequestBackFromAKilledAgent() {
    forAllKills(
        run -> {
          HOLD.change().accept(run.node);
          run.step();
          if (run.node.get(LIMIT) != 0) {
            run.node.set(LIMIT, 4);
          }
          run.settle();
          run.node.advance(MigrationTimes.DEPARTURE_TIMEOUT);
          run.settle();
          assertThat(run.node.settings()).as("%s", run).isEqualTo(OWN);
        });
  }

  /** Runs the case with each point for a first kill, and with each point for a second one. */
  private static void forAllKills(Consumer<Run> check) {
    int first = 0;
    while (kills(check, first, NEVER) > 0) {
      int second = 0;
      while (kills(check, first, second) > 1) {
        second++;
      }
      first++;
    }
    assertThat(first).as("the number of actions").isGreaterThan(7);
  }

  private static int kills(Consumer<Run> check, int first, int second) {
    Run run = new Run(first, second);
    check.accept(run);
    assertThat(run.agent.step()).as("%s", run).isInstanceOf(PodTask.Idle.class);
    return run.kills;
  }

  /** A server whose first two agents are each killed after a number of actions. */
  private static final class Run {
    private final AgentNode node = new AgentNode("A0");
    private final InMemoryPod pod = new InMemoryPod("demo-0-0", node::respond);
    private final int first;
    private final int second;
    private ControlMigrations agent;
    private int kills;

    Run(int first, int second) {
      this.first = first;
      this.second = second;
      node.useDefaults();
      pod.files.put(HoldDeadline.ANNOTATION_FILE, "300");
      pod.killAfter(first);
      agent = new ControlMigrations(pod.ports());
    }

    /** Returns false if the agent was killed during the step. */
    boolean step() {
      pod.advance(Duration.ofSeconds(1));
      try {
        agent.step();
        return true;
      } catch (InMemoryPod.Killed _) {
        pod.killAfter(++kills == 1 ? second : NEVER);
        agent = new ControlMigrations(pod.ports());
        return false;
      }
    }

    /** Each new agent begins at the default speed, and needs three steps to reach two threads. */
    void awaitSpeed() {
      for (int step = 0; step < 9 && !node.settings().equals(FASTER); step++) {
        settle();
      }
    }

    /** Runs steps until one is complete. */
    void settle() {
      if (!step()) {
        settle();
      }
    }

    @Override
    public String toString() {
      return "kills after " + first + " and " + second + " actions, with " + pod.files;
    }
  }
}
