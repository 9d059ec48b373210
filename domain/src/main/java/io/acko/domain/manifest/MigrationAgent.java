package io.acko.domain.manifest;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;

/**
 * The script that runs beside each server, carries out a {@link MigrationRequest}, and restores the
 * settings without the operator (ADR 0096). Its {@code $0} selects the task:
 *
 * <ul>
 *   <li>{@code agent} reads the server's request every second. It ends a hold when the cluster
 *       changes again or the deadline passes, and a higher speed when the migration ends or a write
 *       queue grows.
 *   <li>{@code leave} is the {@code preStop} hook. If the pod has been told to, it runs {@code
 *       hold} for each other node. Otherwise it ends at once.
 *   <li>{@code hold HOST} and {@code slow-down HOST} send a request to another node.
 * </ul>
 */
public final class MigrationAgent {
  /** The variable that holds the script. */
  public static final String VARIABLE = "ACKO_MIGRATIONS";

  /** The variable that holds the service port. */
  public static final String PORT_VARIABLE = "ACKO_SERVICE_PORT";

  /** The longest time that the hook waits for the other nodes to confirm a hold. */
  public static final Duration HOOK_TIMEOUT = Duration.ofSeconds(5);

  /** A hold ends after this time if no pod leaves. */
  public static final Duration DEPARTURE_TIMEOUT = Duration.ofMinutes(2);

  /** The deadline of a hold in a pod that has been told none. */
  public static final Duration UNCONFIRMED_HOLD = Duration.ofSeconds(30);

  /** A higher speed ends after this time, unless the operator requests it again. */
  public static final Duration MAX_SPEED_TIME = Duration.ofMinutes(30);

  static final String DIRECTORY = ObjectNames.MIGRATION_HOLD_DIRECTORY;
  static final String FILE = "seconds";

  /** The values to restore. Each start of the server removes it. */
  static final String STATE_FILE = "/etc/aerospike/$POD_NAME.migrations";

  // The kubelet rewrites "$$" and "$(NAME)" in a variable, so the script must contain neither.
  public static final String SCRIPT =
      """
      export LC_ALL=C
      port=$SERVICE_PORT_VARIABLE
      limit=migrate-max-num-incoming
      hold=HOLD_VALUE restore=RESTORE_VALUE fastest=FASTEST_VALUE
      value= request= threads= size= key= remaining=
      trap '' PIPE

      connect() { exec 3<>"/dev/tcp/$1/$2"; } 2>/dev/null
      info() {
        local length line
        printf -v length '\\\\x%02x' $((${#1} + 1))
        printf "\\2\\1\\0\\0\\0\\0\\0$length%s\\n" "$1" >&3 || return
        while IFS= read -r -t "$reply_timeout" line <&3; do
          [[ $line == *"$1"$'\\t'* ]] && value=${line#*"$1"$'\\t'} && return
        done
        return 1
      } 2>/dev/null
      # get VARIABLE NAME: takes a field of the last response.
      get() { [[ ";$value" =~ \\;$2=([^;]*) ]] && printf -v "$1" %s "${BASH_REMATCH[1]}"; }
      read_request() {
        info get-config:context=service && get request "$limit" && get threads migrate-threads
      }
      send() { info "set-config:context=service;$limit=$1"; }
      is_speed() { (($1 > restore && $1 <= fastest)); }
      read_max_hold() {
        max_hold=
        read -r max_hold < ANNOTATION_FILE
        [[ $max_hold ]] || read -r max_hold < /configmap/CONFIG_MAP_KEY
        [[ $max_hold =~ ^[1-9][0-9]*$ ]]
      } 2>/dev/null
      on_other_nodes() {
        while read -r name host _; do
          [[ $name == mesh-seed-address-port && $host != "$POD_NAME".* ]] || continue
          timeout HOOK_SECONDS bash -c "$SCRIPT_VARIABLE" "$1" "$host" &
        done < /configmap/aerospike.conf
      }

      reply_timeout=2
      case $0 in
        leave)
          # A server that hangs, or leaves a cluster that lacks replicas already, gets no hold.
          read_max_hold && connect 127.0.0.1 "${ADMIN_PORT_VARIABLE:-$port}" &&
            info cluster-stable:ignore-migrations=false && [[ $value =~ ^[0-9A-F]+$ ]] &&
            on_other_nodes hold
          wait
          exit 0
          ;;
        hold)
          { connect "$1" "$port" && read_request; } ||
            { connect "$1" "$ADMIN_PORT_VARIABLE" && read_request; } || exit
          # Nothing would end a hold that no agent has confirmed by stopping the threads.
          before=$request
          trap 'send "$before"; exit' TERM
          # An earlier hold may be about to end. The agent renews it when it corrects another request.
          if ((threads == 0 && request == hold)); then request=$fastest && send "$request"; fi
          while ((threads > 0 || request != hold)); do
            ((request == hold || (request == fastest && threads == 0))) || send "$hold"
            read -r -t 0.1 <&3
            read_request || sleep 0.1
          done
          exit
          ;;
        slow-down)
          connect "$1" "$port" && read_request && is_speed "$request" && send "$restore"
          exit
          ;;
      esac

      declare -A own=() temporary=()
      save() { declare -p own temporary own_limit > "STATE_FILE"; } 2>/dev/null
      # change CONTEXT NAME VALUE
      change() {
        local now
        info "get-config:context=$1" && get now "$2" || return
        own["$1;$2"]=$now
        temporary["$1;$2"]=$3
        save
        info "set-config:context=$1;$2=$3"
      }
      # A value that was changed again meanwhile stays.
      undo() {
        local setting now
        ((${#temporary[@]})) || return 0
        for setting in "${!temporary[@]}"; do
          info "get-config:context=${setting%;*}" && get now "${setting##*;}" || return
          [[ $now == "${temporary[$setting]}" ]] || continue
          info "set-config:context=$setting=${own[$setting]}" || return
        done
        temporary=()
        save || true
      }
      say() { echo "aerospike-migrations: $*"; }
      finish() {
        local finished=$request
        undo && read_request || return
        ((request != finished)) || send "$own_limit" || return
        active=
        say "restored the migration settings, because $*"
      }
      begin() {
        undo || return
        if ((request == hold)); then
          change service migrate-threads 0 || return
          say "holding migrations while a pod is away"
        else
          change service migrate-threads $((request - restore + 1)) && info namespaces || return
          IFS=';' read -r -a namespaces <<< "$value"
          for name in "${namespaces[@]}"; do
            change "namespace;namespace=$name" migrate-sleep 0 || return
          done
          say "migrating faster"
        fi
        active=$request since=$clock expected_key=$key full_size=$size away=
      }
      watch_hold() {
        if [[ ! $away ]] && ((size == full_size - 1)); then away=1 since=$clock expected_key=; fi
        # The key and the size do not change together, but both do before the rebalance.
        if [[ ! $expected_key ]] && ((remaining > 0)); then expected_key=$key; fi
        read_max_hold || max_hold=UNCONFIRMED_SECONDS
        if ((size != full_size - ${away:-0})) || { ((remaining > 0)) && [[ $key != "$expected_key" ]]; }; then
          finish "the cluster has changed and has $size nodes"
        elif [[ $away ]] && ((clock - since >= max_hold)); then
          finish "the pod has not returned within $max_hold s"
        elif [[ ! $away ]] && ((clock - since >= DEPARTURE_SECONDS)); then
          finish "no pod has left"
        fi
      }
      watch_speed() {
        if [[ $key != "$expected_key" ]] || ((remaining == 0 || clock - since >= SPEED_SECONDS)); then
          finish "the migration has ended or its time is up"
          return
        fi
        for name in "${namespaces[@]}"; do
          info "namespace/$name" || return
          [[ $value =~ write_q=([2-9]|[0-9][0-9]) ]] || continue
          on_other_nodes slow-down
          finish "the write queue of namespace $name has grown"
          return
        done
      }
      step() {
        read_request || return
        if ((request == own_limit || (request != hold && (request < restore || request > fastest)))); then
          own_limit=$request active=
          undo
          return
        fi
        info statistics && get size cluster_size && get key cluster_key && get clock uptime &&
          get remaining migrate_partitions_remaining || return
        if ((request == restore)); then
          finish "that was requested"
        elif [[ $active == "$hold" ]]; then
          if [[ ! $away ]] && ((request != hold)); then since=$clock; fi
          # A delayed request for speed must not end a hold.
          ((request == hold)) || { request=$hold && send "$hold"; } && watch_hold
        elif [[ $active == "$request" ]]; then
          watch_speed
        elif ((request == hold && remaining > 0)); then
          finish "the copying had begun before the hold"
        else
          begin
        fi
      }

      own_limit=4 active= clock= reply_timeout=60
      while read -r name value _; do
        if [[ $name == "$limit" ]]; then own_limit=$value; fi
      done < /etc/aerospike/aerospike.conf
      # shellcheck disable=SC1090 # what an agent that was killed had changed
      source "STATE_FILE" 2>/dev/null
      # The connection stays open, so that it also works at proto-fd-max. Reading it is the pause.
      while sleep 1; do
        connect 127.0.0.1 "${ADMIN_PORT_VARIABLE:-$port}" || continue
        while step; do read -r -t 1 <&3; done
      done
      exit 1
      """
          .replace("SERVICE_PORT_VARIABLE", PORT_VARIABLE)
          .replace("ADMIN_PORT_VARIABLE", AdminPort.VARIABLE)
          .replace("STATE_FILE", STATE_FILE)
          .replace("SCRIPT_VARIABLE", VARIABLE)
          .replace("ANNOTATION_FILE", DIRECTORY + "/" + FILE)
          .replace("CONFIG_MAP_KEY", StartupFiles.MIGRATION_HOLD)
          .replace("HOLD_VALUE", String.valueOf(MigrationRequest.HOLD.value()))
          .replace("RESTORE_VALUE", String.valueOf(MigrationRequest.RESTORE.value()))
          .replace("FASTEST_VALUE", String.valueOf(MigrationRequest.FASTEST.value()))
          .replace("HOOK_SECONDS", seconds(HOOK_TIMEOUT))
          .replace("UNCONFIRMED_SECONDS", seconds(UNCONFIRMED_HOLD))
          .replace("DEPARTURE_SECONDS", seconds(DEPARTURE_TIMEOUT))
          .replace("SPEED_SECONDS", seconds(MAX_SPEED_TIME));

  private MigrationAgent() {}

  /** Returns the {@code lifecycle} of the server container. */
  static JsonObject lifecycle() {
    JsonObject hook = ManifestFragments.exec("bash", "-c", "eval \"$" + VARIABLE + "\"", "leave");
    return JsonObject.of("preStop", JsonObject.of("exec", hook));
  }

  private static String seconds(Duration time) {
    return String.valueOf(time.toSeconds());
  }
}
