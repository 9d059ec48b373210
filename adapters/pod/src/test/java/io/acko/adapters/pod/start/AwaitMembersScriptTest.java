package io.acko.adapters.pod.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.WaitReason;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs the waits of the init script in bash. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class AwaitMembersScriptTest extends AwaitMembersCases {
  @Override
  Optional<String> obstacle(RealPod pod, WaitReason reason) throws Exception {
    PodShell shell = new PodShell(pod);
    shell.installInitScript();
    String script =
        pod.read(PodPaths.inConfigMap("aerospike-init.sh")).replace("timeout 3 ", "timeout 1 ");
    String mode = reason == WaitReason.NEW_POD ? "" : reason.name().toLowerCase(Locale.ROOT);
    Process process = shell.bash(script, "init", mode).start();
    String log = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(log).isIn(0, PodShell.WOULD_WAIT);
    return Optional.of(log).filter(_ -> process.exitValue() != 0);
  }
}
