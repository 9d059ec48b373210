package io.acko.application.pod.conf;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.conf.AccessAddresses;
import io.acko.domain.pod.conf.OwnConf;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.pod.conf.SourceConf;
import java.time.Duration;
import java.util.Optional;

/**
 * Copies the configuration from the ConfigMap, waits for the access addresses that it needs, and
 * writes it with the pod's values filled in.
 */
public final class WriteConf implements PodTask<InitResult> {
  static final String LOG_PREFIX = "aerospike-init: ";

  /** The entries that must come from one version of the ConfigMap. */
  private record Entries(Optional<SourceConf> source, AccessAddresses recorded) {
    static Entries of(PodPorts ports, PodEnvironment environment) {
      return new Entries(
          SourceConf.of(environment.podName(), ports::configMapEntry),
          AccessAddresses.recorded(environment, ports::configMapEntry));
    }
  }

  private final PodPorts ports;
  private final OwnConf copied;
  private final AccessAddresses recorded;
  private final Duration began;

  private WriteConf(PodPorts ports, OwnConf copied, AccessAddresses recorded) {
    this.ports = ports;
    this.copied = copied;
    this.recorded = recorded;
    began = ports.clock().elapsed();
  }

  /** Returns the job. It keeps the configuration that the ConfigMap has at its first step. */
  public static PodTask<InitResult> job(PodPorts ports, PodEnvironment environment) {
    return () -> {
      Entries entries = Entries.of(ports, environment);
      // The kubelet can swap the directory between two reads. A file with the seal of another
      // version would count as edited.
      if (!entries.equals(Entries.of(ports, environment))) {
        return new Wait<>(Duration.ZERO);
      }
      if (entries.source().isEmpty()) {
        return fail(ports, PodPaths.RACK_CONF + " is missing");
      }
      SourceConf source = entries.source().get();
      if (source.isEarlier()) {
        say(ports, "using the earlier configuration, whose storage holds this pod's records");
      }
      return new ContinueWith<>(
          new WriteConf(ports, OwnConf.of(source, environment), entries.recorded()));
    };
  }

  @Override
  public Next<InitResult> step() {
    if (copied.missingAddress().isPresent() && !ports.files().exists(AccessAddresses.DIRECTORY)) {
      return fail(ports, "this pod predates its configuration; delete the pod");
    }
    String annotation = ports.files().read(AccessAddresses.FILE).orElse("");
    Duration waited = ports.clock().elapsed().minus(began);
    OwnConf conf = copied.with(AccessAddresses.current(annotation, recorded, waited));
    Optional<String> missing = conf.missingAddress();
    if (missing.isEmpty()) {
      return write(conf);
    }
    say(
        ports,
        "waiting for the operator to provide "
            + missing.get()
            + ", see the status of the AerospikeCluster");
    new AgentNotes(ports).waitFor(AgentWait.forOperator("its access addresses"));
    return new Wait<>(OwnConf.PAUSE);
  }

  private Next<InitResult> write(OwnConf conf) {
    new AgentNotes(ports).endWait();
    // The server's container applies only the dynamic settings that were recorded for this hash.
    if (!ports.files().write(PodPaths.OWN_CONF, conf.text())
        || !ports.files().write(PersistedKey.CONF_HASH.key(), conf.hash() + "\n")) {
      return fail(ports, "cannot write " + PodPaths.OWN_CONF);
    }
    // A failure to report must not block the server.
    ports.files().write(PodPaths.TERMINATION_LOG, conf.report());
    say(ports, "wrote " + PodPaths.OWN_CONF);
    return new Done<>(InitResult.SUCCEEDED);
  }

  private static Next<InitResult> fail(PodPorts ports, String why) {
    say(ports, why);
    return new Done<>(InitResult.FAILED);
  }

  private static void say(PodPorts ports, String line) {
    ports.log().say(LOG_PREFIX + line);
  }
}
