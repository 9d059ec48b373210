package io.acko.domain.manifest;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.migration.HoldDeadline;
import io.acko.domain.pod.migration.MigrationTimes;
import io.acko.domain.spec.ObjectNames;
import java.util.Map;

/**
 * The script that runs beside each server and temporarily speeds up or holds its migrations, as a
 * {@link MigrationRequest} demands. It restores the settings afterwards, even if the operator is
 * not running (ADR 0096).
 *
 * <p>A hold is a pause of migrations while a pod is away. It is used when the other Aerospike nodes
 * have no room for a copy of that pod's records.
 *
 * <p>The script's {@code $0} selects the task:
 *
 * <ul>
 *   <li>{@code agent} reads the current request from the server every second. The header of the
 *       script describes its states and the protocol.
 *   <li>{@code leave} is the {@code preStop} hook. If holds are enabled for the pod, it runs {@code
 *       hold} for each other Aerospike node. It also lets the {@link SurplusScript} record the
 *       cluster.
 *   <li>{@code hold HOST N} and {@code slow-down HOST} send a request to another Aerospike node: to
 *       hold migrations until the cluster has N nodes again, or to return to the normal speed.
 *   <li>{@code await-fill [MINIMUM]} runs beside a server that has started without its records.
 *       When the migrations have filled that server, it ends the raised {@code min-cluster-size}.
 * </ul>
 */
public final class MigrationAgent {
  /** The variable that holds the script. */
  public static final String VARIABLE = "ACKO_MIGRATIONS";

  /** The variable that holds the service port. */
  public static final String PORT_VARIABLE = "ACKO_SERVICE_PORT";

  static final String DIRECTORY = ObjectNames.MIGRATION_HOLD_DIRECTORY;
  static final String FILE = HoldDeadline.FILE_NAME;

  /**
   * The file with the agent's state and the settings to restore. Each start of the server removes
   * the file.
   */
  static final String STATE_FILE = PersistedKey.MIGRATION_AGENT_STATE.key();

  /** Exists from a start without the pod's records until the migrations have filled the pod. */
  static final String UNFILLED_FILE = PersistedKey.UNFILLED.key();

  private static final String AWAIT_FILL_FUNCTION =
      ShellScript.load(MigrationAgent.class, "await-fill.sh")
          .render(
              Map.of("UNFILLED_FILE", UNFILLED_FILE, "MINIMUM_KEY", StartupFiles.MIN_CLUSTER_SIZE))
          .stripTrailing();

  // The kubelet rewrites "$$" and "$(NAME)" in a variable, so the script must contain neither.
  public static final String SCRIPT =
      ShellScript.load(MigrationAgent.class, "migration-agent.sh")
          .render(
              Map.ofEntries(
                  Map.entry("SERVICE_PORT_VARIABLE", PORT_VARIABLE),
                  Map.entry("ADMIN_PORT_VARIABLE", AdminPort.VARIABLE),
                  Map.entry("STATE_FILE", STATE_FILE),
                  Map.entry("UNANSWERED_FILE", ServerProbes.UNANSWERED_FILE),
                  Map.entry("SCRIPT_VARIABLE", VARIABLE),
                  Map.entry("SURPLUS_VARIABLE", SurplusScript.VARIABLE),
                  Map.entry("ANNOTATION_FILE", HoldDeadline.ANNOTATION_FILE),
                  Map.entry("CONFIG_MAP_KEY", StartupFiles.MIGRATION_HOLD),
                  Map.entry("INFO_FUNCTION", ShellScript.INFO_FUNCTION),
                  Map.entry("AWAIT_FILL_FUNCTION", AWAIT_FILL_FUNCTION),
                  Map.entry("HOLD_BASE", MigrationRequest.HOLD_BASE),
                  Map.entry("LAST_VALUE", MigrationRequest.LAST_VALUE),
                  Map.entry("RETRY_SECONDS", MigrationTimes.HOOK_RETRY.toMillis() / 1_000.0),
                  Map.entry("RESTORE_VALUE", MigrationRequest.RESTORE.value()),
                  Map.entry("FASTEST_VALUE", MigrationRequest.FASTEST.value()),
                  Map.entry("HOOK_SECONDS", MigrationTimes.HOOK_TIMEOUT.toSeconds()),
                  Map.entry("UNCONFIRMED_SECONDS", MigrationTimes.UNCONFIRMED_HOLD.toSeconds()),
                  Map.entry("DEPARTURE_SECONDS", MigrationTimes.DEPARTURE_TIMEOUT.toSeconds()),
                  Map.entry("SPEED_SECONDS", MigrationTimes.MAX_SPEED_TIME.toSeconds())));

  private MigrationAgent() {}

  /** Returns the {@code lifecycle} of the server container. */
  static JsonObject lifecycle() {
    JsonObject hook = ManifestFragments.exec("bash", "-c", "eval \"$" + VARIABLE + "\"", "leave");
    return JsonObject.of("preStop", JsonObject.of("exec", hook));
  }
}
