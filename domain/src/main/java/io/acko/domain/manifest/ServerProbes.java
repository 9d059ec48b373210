package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.exec;
import static io.acko.domain.manifest.ManifestFragments.probe;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings.Probes;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The probes of the server container (ADR 0061, 0095).
 *
 * <p>They send requests from bash, because one call of {@code asinfo} costs 0.8 CPU seconds and
 * needs a writable home directory. The scripts are part of the pod template, so a running pod keeps
 * its probes when the operator is upgraded.
 */
public final class ServerProbes {
  /** The file that records the first success of the readiness probe. Each start removes it. */
  public static final String JOINED_FILE = PersistedKey.JOINED.key();

  private static final String SEEDS_FILE = "/configmap/" + PersistedKey.AEROSPIKE_CONF.key();

  /**
   * A server is hung if a request waits while none of its threads runs, waits for a CPU (state R)
   * or waits for a disk (D). Overload reaches all pods at once, and a restart does not cure it.
   *
   * <p>The request is an empty security message, which a service thread answers itself. An info
   * request could wait in the info queue while clients are served. Closing the connection, as the
   * server does at {@code proto-fd-max}, is an answer too. A probe that cannot find the server,
   * start a process or open a socket knows nothing, and passes.
   */
  private static final String LIVENESS =
      ShellScript.load(ServerProbes.class, "probe-liveness.sh").render();

  /**
   * The partition generation is -1 until the node has a partition map; {@code status} would answer
   * "ok" two seconds earlier. {@code cluster-stable} fails between a cluster change and the
   * rebalance, when {@code migrate_partitions_remaining} still reads 0.
   *
   * <p>A node that is alone has nothing to migrate, so its cluster must also hold a majority of the
   * servers that may be running. A server is known not to run if its port refuses connections, or
   * if its name does not resolve while this pod's own name does. Opening a UDP socket only resolves
   * the name. The seeds come from the ConfigMap, because the server's own copy misses later
   * scaling. The pod's own name comes from the seeds too if it is among them, because a pod that
   * was copied from another Kubernetes namespace has the name of the original in its arguments.
   *
   * <p>The own name tests DNS only because it omits the cluster domain: the kubelet puts the fully
   * qualified name into {@code /etc/hosts}. A lookup that times out counts as no record, because
   * that of an absent pod ends at the upstream resolver, which may be unreachable.
   */
  private static final String CHECKS =
      ShellScript.load(ServerProbes.class, "probe-readiness.sh")
          .render(Map.of("ADMIN_PORT_VARIABLE", AdminPort.VARIABLE));

  /**
   * The variable that holds the script. The kubelet would print a script in the command on each
   * timeout.
   */
  public static final String VARIABLE = "ACKO_PROBE";

  /** The script of all probes. Its {@code $0} names the probe. */
  public static final String SCRIPT = LIVENESS + ShellScript.INFO_FUNCTION + CHECKS;

  private static final int TIMEOUT_SECONDS = 5;

  /**
   * The timeout of the liveness probe. The kubelet counts a timeout as a failure, so half of this
   * time is a reserve for a script that gets little CPU.
   */
  private static final int LIVENESS_TIMEOUT_SECONDS = 40;

  /** How long the startup probe waits for a server that responds to become ready. */
  private static final Duration MAX_JOIN_WAIT = Duration.ofMinutes(5);

  private ServerProbes() {}

  /**
   * Returns the startup probe. By default it has no time limit, because loading the data can take
   * hours, and a restart would only begin again.
   *
   * <p>It is the only probe that runs frequently, so it also waits a while for the server to become
   * ready. That wait always ends before the kubelet would kill the container.
   */
  public static JsonObject startup(ObjectNames names, int port, Probes tuning) {
    JsonObject timing = timing(2, Integer.MAX_VALUE, tuning.startup());
    long allowed =
        timing.integer("periodSeconds").orElse(0)
            * (timing.integer("failureThreshold").orElse(1) - 1L);
    return run(
        "startup",
        port,
        timing,
        JOINED_FILE,
        SEEDS_FILE,
        names.podAddress(""),
        String.valueOf(Math.min(MAX_JOIN_WAIT.toSeconds(), allowed / 2)));
  }

  /** Fails if the server has been hung for more than two minutes. */
  public static JsonObject liveness(int port, Probes tuning) {
    return run(
        "liveness",
        port,
        probe(60, LIVENESS_TIMEOUT_SECONDS, 3).build().overlaidBy(tuning.liveness()));
  }

  /**
   * Succeeds once the server has joined its cluster and its first migration has ended. From then
   * on, it requires only a partition map. Each run costs the container runtime about 0.1 CPU
   * seconds.
   */
  public static JsonObject readiness(ObjectNames names, int port, Probes tuning) {
    // The default is a long period with a failure threshold of 1. If the user tunes the probe,
    // other defaults apply. Otherwise the user's threshold would multiply the long period, and the
    // user's short period would make the pod unready at the first failure.
    JsonObject own = tuning.readiness();
    JsonObject timing =
        own.without("timeoutSeconds").isEmpty() ? timing(20, 1, own) : timing(2, 5, own);
    return run("readiness", port, timing, JOINED_FILE, SEEDS_FILE, names.podAddress(""));
  }

  /**
   * Returns the readiness probe of a preflight pod, which tests a change outside the cluster. It
   * succeeds as soon as the server handles requests.
   */
  static JsonObject serving(int port) {
    return run("preflight", port, timing(1, 1, JsonObject.EMPTY));
  }

  /**
   * Builds a probe. Its script times out before the kubelet does, so that the Event can name the
   * request that got no answer.
   */
  private static JsonObject run(String probe, int port, JsonObject timing, String... arguments) {
    int readTimeout = Math.max(1, timing.integer("timeoutSeconds").orElse(TIMEOUT_SECONDS) - 1);
    Stream<String> command =
        Stream.of(
            "bash",
            "-c",
            "eval \"${" + VARIABLE + ":?}\"",
            probe,
            String.valueOf(port),
            String.valueOf(readTimeout));
    return timing.with(
        "exec", exec(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new)));
  }

  private static JsonObject timing(int periodSeconds, int failures, JsonObject tuning) {
    return probe(periodSeconds, TIMEOUT_SECONDS, failures).build().overlaidBy(tuning);
  }
}
