package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.exec;
import static io.acko.domain.manifest.ManifestFragments.probe;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings.Probes;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The probes of the server container (ADR 0061).
 *
 * <p>They send info requests from bash, because one call of {@code asinfo} costs 0.8 CPU seconds
 * and needs a writable home directory. The scripts are part of the pod template, so a running pod
 * keeps its probes when the operator is upgraded.
 */
public final class ServerProbes {
  /** The file that records the first success of the readiness probe. Each start removes it. */
  public static final String JOINED_FILE = "/etc/aerospike/joined";

  private static final String SEEDS_FILE = "/configmap/aerospike.conf";

  /** Defines {@code info}, which sends a request and stores the response in {@code value}. */
  private static final String INFO =
      """
      export LC_ALL=C
      port=$1
      info() {
        local length line
        printf -v length '\\\\x%02x' $((${#1} + 1))
        printf "\\2\\1\\0\\0\\0\\0\\0$length%s\\n" "$1" >&3
        while IFS= read -r -t READ_TIMEOUT line <&3; do
          [[ $line == *"$1"$'\\t'* ]] && value=${line##*$'\\t'} && return
        done
        echo "no response to $1"
        exit 1
      }
      exec 3<>"/dev/tcp/127.0.0.1/$port" || exit 1
      """;

  /**
   * The partition generation is -1 until the node has a partition map; {@code status} would answer
   * "ok" two seconds earlier. {@code cluster-stable} fails between a cluster change and the
   * rebalance, when {@code migrate_partitions_remaining} still reads 0.
   *
   * <p>A node that is alone has nothing to migrate, so its cluster must also hold a majority of the
   * servers that may be running. A server is known not to run if its port refuses connections, or
   * if its name does not resolve while this pod's own name does. Opening a UDP socket only resolves
   * the name. The seeds come from the ConfigMap, because the server's own copy misses later
   * scaling.
   *
   * <p>The own name tests DNS only because it omits the cluster domain: the kubelet puts the fully
   * qualified name into {@code /etc/hosts}. A lookup that times out counts as no record, because
   * that of an absent pod ends at the upstream resolver, which may be unreachable.
   */
  private static final String CHECKS =
      """
      joined=$3 conf=$4 self=$POD_NAME$5
      fail() { echo "$1"; exit 1; }
      # A server that has responded before and hangs now is left to the liveness probe.
      [[ $0 == startup && -e $joined.responded ]] && trap 'exit 0' EXIT
      info partition-generation
      trap - EXIT
      [[ $0 == liveness ]] && exit 0
      generation=$value
      if [[ $0 == startup ]]; then
        true > "$joined.responded"
        info statistics
        [[ ";$value" =~ \\;uptime=([0-9]+) ]] && ((BASH_REMATCH[1] < $6)) || exit 0
      fi
      [[ $generation == [0-9]* ]] || fail "the node has no partition map yet"
      [[ $0 == preflight ]] && exit 0
      gate=/readiness-gate/state
      [[ -e $gate && $(<$gate) == closed ]] && fail "the node is outside the majority cluster"
      [[ -e $joined ]] && exit 0
      info statistics
      [[ ";$value" =~ \\;cluster_size=([0-9]+) ]] || fail "the cluster size is unknown"
      size=${BASH_REMATCH[1]}
      info "cluster-stable:size=$size;ignore-migrations=false"
      [[ $value =~ ^[0-9A-F]+$ ]] || fail "the first migration has not ended"
      peers=()
      while read -r name host _; do
        if [[ $name == mesh-seed-address-port && $host != "$self" ]]; then peers+=("$host"); fi
      done < "$conf" || exit 1
      if ((2 * size <= ${#peers[@]} + 1)); then
        check() {
          case $(timeout 2 bash -c ': <>"$0" && echo resolved && : <>"$1"' \\
            "/dev/udp/$1/$port" "/dev/tcp/$1/$port" 2>&1) in
            *refused*) echo "<$1> stopped" ;;
            resolved* | *connect:*) echo "<$1> running" ;;
            *) echo "<$1> unresolved" ;;
          esac
        }
        states=$(for host in "$self" "${peers[@]}"; do check "$host" & done; wait)
        [[ $states == *"<$self> running"* ]] || fail "$self cannot be resolved or reached"
        running=$(echo "$states" | grep -c ' running')
        ((2 * size > running)) || fail "the cluster has $size of $running nodes"
      fi
      : > "$joined"
      """;

  /**
   * The variable that holds the script. The kubelet would print a script in the command on each
   * timeout.
   */
  public static final String VARIABLE = "ACKO_PROBE";

  /** The script of all probes. Its {@code $0} names the probe. */
  public static final String SCRIPT =
      INFO.replace("READ_TIMEOUT", "\"$read_timeout\"")
              .replace("port=$1", "port=$1 read_timeout=$2")
          + CHECKS;

  private static final int TIMEOUT_SECONDS = 5;

  /** How long the startup probe waits for a server that responds to become ready. */
  private static final Duration MAX_JOIN_WAIT = Duration.ofMinutes(5);

  private ServerProbes() {}

  /**
   * Allows an hour, because rebuilding the index at a cold start can take that long. It is the only
   * frequent probe, so it also waits a while for readiness, but never long enough to end a server
   * for that.
   */
  public static JsonObject startup(ObjectNames names, int port, Probes tuning) {
    JsonObject timing = timing(2, 1_800, tuning.startup());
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

  /** Fails if the server has not responded for more than two minutes. */
  public static JsonObject liveness(int port, Probes tuning) {
    return run("liveness", port, timing(60, 3, tuning.liveness()));
  }

  /**
   * Succeeds once the server has joined its cluster and its first migration has ended. From then
   * on, it requires only a partition map. Each run costs the container runtime about 0.1 CPU
   * seconds.
   */
  public static JsonObject readiness(ObjectNames names, int port, Probes tuning) {
    // A user's threshold must not multiply the long period, nor a short period fail at once.
    JsonObject own = tuning.readiness();
    JsonObject timing =
        own.without("timeoutSeconds").isEmpty() ? timing(20, 1, own) : timing(2, 5, own);
    return run("readiness", port, timing, JOINED_FILE, SEEDS_FILE, names.podAddress(""));
  }

  /** Succeeds once the server of a preflight pod, which has no cluster to join, serves. */
  static JsonObject serving(int port) {
    return run("preflight", port, timing(1, 1, JsonObject.EMPTY));
  }

  /** The script stops waiting before the kubelet does, so that the event names the request. */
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

  /** Returns a script that connects to {@code $2} at port {@code $1} and defines {@code info}. */
  public static String remoteInfo() {
    return INFO.replace("READ_TIMEOUT", String.valueOf(TIMEOUT_SECONDS - 1))
        .replace("127.0.0.1", "$2");
  }
}
