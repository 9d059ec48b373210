package io.acko.application.pod.conf;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.start.AwaitMembers;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.conf.OwnConf;
import io.acko.domain.pod.conf.OwnNamespace;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.pod.start.WaitReason;
import java.util.Optional;

/**
 * The job of the init container {@code aerospike-init}. It waits for a ConfigMap of the pod's own
 * Kubernetes namespace, then for the other servers, and then runs {@link WriteConf}.
 */
public final class PrepareConf implements PodTask<InitResult> {
  private final PodPorts ports;
  private final PodEnvironment environment;
  private final OwnNamespace namespace;

  public PrepareConf(PodPorts ports, PodEnvironment environment) {
    this.ports = ports;
    this.environment = environment;
    namespace =
        OwnNamespace.of(
            environment,
            ports.files().read(OwnNamespace.HOSTS_FILE).orElse(""),
            ports.files().read(OwnNamespace.RESOLVER_FILE).orElse(""));
  }

  @Override
  public Next<InitResult> step() {
    Optional<String> obstacle =
        namespace.obstacle(ports.configMapEntry(StartupFiles.KUBERNETES_NAMESPACE));
    if (obstacle.isPresent()) {
      ports.log().say(WriteConf.LOG_PREFIX + obstacle.get());
      new AgentNotes(ports).waitFor(OwnNamespace.WAIT);
      return new Wait<>(OwnConf.PAUSE);
    }
    return new ContinueWith<>(
        new AwaitMembers(ports, WaitReason.NEW_POD).then(_ -> WriteConf.job(ports, environment)));
  }
}
