package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.start.AwaitMembers;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.WaitReason;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs {@link AwaitMembers} on the real ports. */
@EnabledOnOs(OS.LINUX)
class AwaitMembersTest extends AwaitMembersCases {
  @Override
  Optional<String> obstacle(RealPod pod, WaitReason reason) {
    pod.limitTimeouts(Duration.ofMillis(300));
    boolean waits = pod.start(new AwaitMembers(pod.ports(), reason)).steps(2).isEmpty();
    return Optional.of(pod.log()).filter(_ -> waits);
  }

  @Test
  void interruptedPodStopsWaitingWhenTheListOfMembersMustHaveArrived() throws IOException {
    RealPod pod = new RealPod(directory, "demo-0-1", 1);
    pod.write(PodPaths.inConfigMap(StartupFiles.MEMBERS), "demo-0-1.demo/1\ndemo-0-2.demo/1\n");
    pod.write(PodPaths.inConfigMap(StartupFiles.REQUIRED_MEMBERS), "1");

    pod.run(new AwaitMembers(pod.ports(), WaitReason.INTERRUPTED));

    assertThat(pod.ports().clock().elapsed()).isEqualTo(StartupFiles.LONGEST_DELAY);
  }

  @Test
  void absentPeersMustBeAbsentTwiceInARow() throws IOException {
    RealPod pod = new RealPod(directory, "demo-0-1", 1).host("demo-0-1.demo", "127.0.0.1");
    String absent = "mesh-seed-address-port demo-0-2.demo 1\n";
    var job = pod.start(new AwaitMembers(pod.ports(), WaitReason.NEW_POD));

    pod.write(PodPaths.RACK_CONF, absent);
    assertThat(job.step()).isEmpty();
    pod.write(PodPaths.RACK_CONF, absent.replace(".demo", ".unknown"));
    assertThat(job.step()).isEmpty();
    pod.write(PodPaths.RACK_CONF, absent);
    assertThat(job.step()).isEmpty();

    assertThat(job.step()).contains(new AwaitMembers.Result(Optional.of(Duration.ofSeconds(3))));
  }
}
