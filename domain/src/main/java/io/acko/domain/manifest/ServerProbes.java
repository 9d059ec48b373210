package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.exec;
import static io.acko.domain.manifest.ManifestFragments.probe;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings.Probes;
import java.time.Duration;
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
  public static final String JOINED_FILE = "/etc/aerospike/joined";

  private static final String SEEDS_FILE = "/configmap/aerospike.conf";

  /**
   * Defines {@code info}, which sends a request and stores the response in {@code value}. It exits
   * with 1 after a timeout, and with 2 if the server closes the connection.
   */
  private static final String INFO =
      """
      export LC_ALL=C
      port=$1
      info() {
        local length line status
        printf -v length '\\\\x%02x' $((${#1} + 1))
        printf "\\2\\1\\0\\0\\0\\0\\0$length%s\\n" "$1" >&3
        while true; do
          IFS= read -r -t READ_TIMEOUT line <&3 || { status=$?; break; }
          [[ $line == *"$1"$'\\t'* ]] && value=${line##*$'\\t'} && return
        done
        echo "no response to $1"
        exit $((status > 128 ? 1 : 2))
      }
      exec 3<>"/dev/tcp/127.0.0.1/$port" || exit 1
      """;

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
      """
      if [[ $0 == liveness ]]; then
        trap 'exit 0' EXIT
        # shellcheck disable=SC2016 # the inner shell expands its argument
        exec 4< <(exec 2>/dev/null
          timeout $((($2 + 1) / 2)) bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" || exit
          printf "\\2\\2\\0\\0\\0\\0\\0\\20%016d" 0 >&3
          read -r -n 1 <&3' "$1"
          echo $?)
        read -r -t "$(($2 / 4)).5" <&4 && exit
        # The request stays open, because a server that has just caught up is idle too.
        for _ in 1 2 3; do
          for process in /proc/[0-9]*; do
            read -r name < "$process/comm" && [[ $name == asd* ]] || continue
            found=1
            grep -q ') [RD] ' "$process"/task/*/stat && exit
          done
        done 2>/dev/null
        [[ $found ]] && read -r status <&4 && ((status == 124)) || exit
        # A thread also sleeps while it sends to a client that does not read.
        printf -v port %04X "$1"
        grep -qE ":$port [0-9A-F:]+ 01 0*[1-9A-F][0-9A-F]*:" /proc/net/tcp && exit
        trap - EXIT
        echo "the server does not respond, and waits for neither a CPU nor a disk"
        exit 1
      fi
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
      gate=/readiness-gate/state
      gate_closed() { [[ -e $gate && $(<$gate) == closed ]]; }
      trap '' PIPE
      # The port opens after the data is loaded. A server that hangs then is left to the liveness probe.
      [[ $0 == startup ]] && trap 'exit 0' EXIT
      generation=$(info partition-generation 2>/dev/null; echo "$value")
      case $? in
        0) ;;
        2) # At its connection limit, the server still serves the clients that it has.
          [[ -e $joined ]] && ! gate_closed && exit 0
          { [[ $ADMIN_PORT ]] && exec 3<>"/dev/tcp/127.0.0.1/$ADMIN_PORT"; } ||
            fail "the server closes new connections, probably at proto-fd-max"
          info partition-generation
          generation=$value ;;
        *) fail "$generation" ;;
      esac
      if [[ $0 == startup ]]; then
        info statistics
        [[ ";$value" =~ \\;uptime=([0-9]+) ]] && ((BASH_REMATCH[1] < $6)) || exit 0
      fi
      trap - EXIT
      [[ $generation == [0-9]* ]] || fail "the node has no partition map yet"
      [[ $0 == preflight ]] && exit 0
      gate_closed && fail "the node is outside the majority cluster"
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
      LIVENESS
          + INFO.replace("READ_TIMEOUT", "\"$read_timeout\"")
              .replace("port=$1", "port=$1 read_timeout=$2")
          + CHECKS.replace("ADMIN_PORT", AdminPort.VARIABLE);

  private static final int TIMEOUT_SECONDS = 5;

  /**
   * The kubelet counts a timeout as a failure, so half of this is left for a script short of CPU.
   */
  private static final int LIVENESS_TIMEOUT_SECONDS = 40;

  /** How long the startup probe waits for a server that responds to become ready. */
  private static final Duration MAX_JOIN_WAIT = Duration.ofMinutes(5);

  private ServerProbes() {}

  /**
   * Sets no time limit, because a cold start can take hours and a restart only repeats it. It is
   * the only frequent probe, so it also waits a while for readiness, but never long enough to end a
   * server for that.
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
