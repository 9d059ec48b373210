package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.exec;
import static io.acko.domain.manifest.ManifestFragments.probe;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings.Probes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
  /**
   * The file that records the first success of the readiness probe. Each start of the server
   * removes the file.
   */
  public static final String JOINED_FILE = PersistedKey.JOINED.key();

  /**
   * The file that exists from the start of the container until its server has responded once. No
   * probe ends one of the {@link WaitingServers} during that time.
   */
  public static final String UNANSWERED_FILE = PersistedKey.UNANSWERED.key();

  private static final String SEEDS_FILE = "/configmap/" + PersistedKey.AEROSPIKE_CONF.key();

  /**
   * The liveness check, which fails only if the server is hung. A server is hung if it does not
   * answer a request although all its threads are idle. A thread is not idle while it runs, waits
   * for a CPU (state R) or waits for a disk (state D). An overloaded server passes, because
   * overload reaches all pods at once and a restart does not cure it. So does a server that has
   * never responded: see {@link #UNANSWERED_FILE}.
   *
   * <p>The request is an empty security message, which a service thread answers itself. An info
   * request could wait in the info queue while clients are served. Closing the connection, as the
   * server does at {@code proto-fd-max}, is an answer too. The probe also passes if it cannot find
   * the server, start a process or open a socket, because the server's state is then unknown.
   */
  private static final String LIVENESS =
      ShellScript.load(ServerProbes.class, "probe-liveness.sh").render();

  /**
   * The startup and readiness checks.
   *
   * <p>The script first reads the partition generation, which is -1 until the Aerospike node has a
   * partition map. It does not use {@code status}, which answers "ok" two seconds too early. It
   * then checks with {@code cluster-stable} that migrations have ended. It does not use {@code
   * migrate_partitions_remaining}, which still reads 0 between a cluster change and the rebalance.
   *
   * <p>A node that is alone has nothing to migrate, and would pass that check. The script therefore
   * also requires that the node's cluster contains a majority of the servers that may be running.
   * Another server counts as stopped in two cases:
   *
   * <ul>
   *   <li>Its port refuses connections.
   *   <li>Its name does not resolve, although this pod's own name does. The script resolves a name
   *       by opening a UDP socket, which sends nothing to the server.
   * </ul>
   *
   * <p>The script takes the servers from the seeds in the ConfigMap, because the server's own copy
   * of the configuration is not updated after scaling. If this pod is among the seeds, its own name
   * is taken from there too. The name in the probe's arguments can be wrong: in a pod that was
   * copied from another Kubernetes namespace, it is the name of the original pod.
   *
   * <p>The script resolves the pod's own name to test that DNS works. That name must omit the
   * cluster domain, because the fully qualified name would be found in {@code /etc/hosts} without
   * DNS.
   *
   * <p>A lookup for an absent pod goes to the upstream resolver, which may be unreachable. A lookup
   * that times out therefore counts as a name that does not resolve.
   */
  private static final String CHECKS =
      ShellScript.load(ServerProbes.class, "probe-readiness.sh")
          .render(Map.of("ADMIN_PORT_VARIABLE", AdminPort.VARIABLE));

  /**
   * The variable that holds the script. If the script were in the probe's command, the kubelet
   * would print the whole script on each timeout.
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

  /** How long the startup probe waits for readiness if the server already responds. */
  private static final Duration MAX_JOIN_WAIT = Duration.ofMinutes(5);

  private ServerProbes() {}

  /**
   * Returns the startup probe. By default it has no time limit, because loading the data can take
   * hours, and a restart would only begin the loading again.
   *
   * <p>It is the only probe that runs frequently, so it also waits a while for the server to become
   * ready. That wait always ends before the kubelet would kill the container.
   */
  public static JsonObject startup(ObjectNames names, int port, Probes tuning) {
    JsonObject timing = timing(2, Integer.MAX_VALUE, tuning.startup());
    long allowed =
        timing.integer("periodSeconds").orElse(0)
            * (timing.integer("failureThreshold").orElse(1) - 1L);
    List<String> arguments =
        new ArrayList<>(
            List.of(
                JOINED_FILE,
                SEEDS_FILE,
                names.podAddress(""),
                String.valueOf(Math.min(MAX_JOIN_WAIT.toSeconds(), allowed / 2)),
                UNANSWERED_FILE));
    if (tuning.startup().has("failureThreshold")) {
      arguments.add(PersistedKey.AWAITING_COPIES.key());
    }
    return run("startup", port, timing, arguments.toArray(String[]::new));
  }

  /**
   * Returns the liveness probe, which fails if the server has been hung for more than two minutes.
   */
  public static JsonObject liveness(int port, Probes tuning) {
    return run(
        "liveness",
        port,
        probe(60, LIVENESS_TIMEOUT_SECONDS, 3).build().overlaidBy(tuning.liveness()),
        UNANSWERED_FILE);
  }

  /** Returns whether a server container has probes that know the {@link #UNANSWERED_FILE}. */
  public static boolean sparesWaitingServer(JsonObject container) {
    return container
        .map("livenessProbe")
        .map("exec")
        .list("command")
        .texts()
        .contains(UNANSWERED_FILE);
  }

  /**
   * Returns the readiness probe. It succeeds once the server has joined its cluster and its first
   * migration has ended. From then on, it requires only a partition map. Each run costs the
   * container runtime about 0.1 CPU seconds.
   */
  public static JsonObject readiness(ObjectNames names, int port, Probes tuning) {
    // By default, the probe runs every 20 seconds, and one failure makes the pod unready. These two
    // values fit only together: a higher threshold alone would react too slowly, and a shorter
    // period alone too quickly. So if the user sets anything other than the timeout, the defaults
    // are 2 seconds and 5 failures instead.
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
