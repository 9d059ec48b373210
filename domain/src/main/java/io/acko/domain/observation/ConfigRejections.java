package io.acko.domain.observation;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fatal errors of a starting server that only a change of the spec can cure.
 *
 * <p>The table is derived from the calls of {@code cf_crash}, {@code cf_crash_nostack} and {@code
 * cf_assert_nostack} that server 8.1.2 can reach during its start. Every error that is not in the
 * table is transient. That covers the resolver, the volumes, the memory, the limits and the kernel
 * of the Kubernetes node, and also an unknown error of a newer server.
 *
 * <p>Some errors prove nothing by themselves. For example, a missing directory needs another spec
 * if it belongs to the image, but on a volume a person can create it. The row of such an error has
 * a condition on the pod.
 */
public final class ConfigRejections {
  /** The annotation with which Multus gives a pod further network interfaces. */
  private static final String EXTRA_NETWORKS = "k8s.v1.cni.cncf.io/networks";

  private static final String BAD_ADDRESS =
      "Invalid (?:(?:default )?(?:access )?address|multicast group): ";

  /** A text that DNS can never resolve, such as an IPv6 address, a URL or 10.0.0.256. */
  private static final String NO_HOST_NAME = "(?:\\S*[^\\w.\\s-]\\S*|\\d+(?:\\.\\d+){3,})";

  /** The usual names of network interfaces. The server takes an unknown one for a host name. */
  private static final String INTERFACE = "(?:eth|net|bond|vlan|ib|en[ops])\\d\\w*(?:\\.\\d+)?";

  private static final List<Row> TABLE =
      List.of(
          // cfg.c: the parser, and the checks of each section.
          always("config", "line \\d+ :: |parsing - |'[\\w-]+' must be "),
          always(
              "config",
              "\\{[^}]*} (must |can't configure |can only |has no |'[^']+' |default-ttl must "
                  + "|too many |duplicate |mixture of |no shadow for )"),
          // cfg.c: the checks of the whole file.
          always(
              "config",
              "(must|may not|can't) configure |no \\w+ ports configured|bad cluster name "
                  + "|multicast heartbeats do not support "),
          always("config", BAD_ADDRESS + "(any|" + NO_HOST_NAME + ")$"),
          always("socket", "Too many addresses: "),
          // namespace.c and namespace_ce.c
          always(
              "namespace",
              "too many namespaces "
                  + "|\\{[^}]*} (namespace name too long|duplicate namespace|can't configure sets)"),
          // as_hb_config_validate in hb.c
          always(
              "hb",
              "clustering protocol v5 requires |no bind addresses found |invalid config option: "
                  + "|invalid (mesh listening|multicast) port|no multicast groups specified"),
          // log.c and daemon.c
          always("misc", "can't configure > \\d+ log sinks|insufficient privileges to switch "),
          // optimize_interfaces in hardware.c
          always(
              "hardware",
              "auto-pinning requires binding the service to "
                  + "(one or more |network interfaces; \"(any|local|[\\d.]+)\")"),
          // cf_socket_init_server in socket.c. Each listener then aborts with its own text.
          new Row(
              "Error while binding to ([\\d.]+):\\d+: 99 .*; " + critical("service|hb|fabric"),
              Surroundings::bindsTo),
          new Row(
              "Error while converting address '(" + INTERFACE + ")'.*; " + critical("config"),
              (where, _) -> where.hasFixedInterfaces()),
          new Row(
              "Unable to find interface (\\S+) specified .*; " + critical("config"),
              (where, _) -> where.hasFixedInterfaces()),
          // validate_directory in as.c
          new Row(
              critical("as") + "[\\w ]+ '([^']+)' is not set up properly: (No such file|Not a dir)",
              Surroundings::isInImage),
          // write_pidfile in as.c
          new Row(
              critical("as") + "failed to open pid file (\\S+): (No such file|Not a dir|Is a dir)",
              Surroundings::isInImage),
          // A log file in log.c, with ENOENT, EACCES, ENOTDIR, EISDIR or EROFS.
          new Row(
              critical("misc") + "can't open (\\S+): (2|13|20|21|30) ", Surroundings::isInImage));

  /**
   * An error.
   *
   * @param condition tests the pod and the address, interface or path in group 1 of the pattern
   */
  private record Row(Pattern lines, BiPredicate<Surroundings, String> condition) {
    Row(String lines, BiPredicate<Surroundings, String> condition) {
      this(Pattern.compile(lines), condition);
    }

    boolean holds(String log, Surroundings surroundings) {
      Matcher error = lines.matcher(log);
      return error.find() && condition.test(surroundings, error.group(1));
    }
  }

  /** The pod whose server has failed, and the spec that the pod was created from. */
  private record Surroundings(ObservedPod pod, ObservedCluster observed, Rack rack) {
    /**
     * Returns whether the spec fixes this bind address. An address that comes from a host name may
     * be an outdated DNS record. A Kubernetes node can still get the address, such as a floating
     * one, and so can an interface from Multus.
     */
    boolean bindsTo(String ip) {
      ClusterSpec spec = observed.spec();
      return ServerConfig.of(spec, rack)
          .withoutSeeds(observed.names(), spec)
          .block("network")
          .stream()
          .flatMap(Surroundings::bindAddresses)
          .anyMatch(
              one ->
                  (one.equals(ip) && hasFixedInterfaces())
                      || (one.equals("MY_NODE_IP") && !spec.pod().hostNetwork()));
    }

    private static Stream<String> bindAddresses(ConfBlock network) {
      return Stream.of("service", "admin", "heartbeat", "fabric")
          .flatMap(listener -> network.block(listener).stream())
          .flatMap(listener -> listener.settings("address"))
          .flatMap(setting -> setting.values().stream());
    }

    /** A Kubernetes node can get another interface, and so can a pod that asks Multus for one. */
    boolean hasFixedInterfaces() {
      return !observed.spec().pod().hostNetwork()
          && !observed.spec().pod().metadata().annotations().has(EXTRA_NETWORKS);
    }

    /** Returns whether the path is on no volume of the server container. */
    boolean isInImage(String path) {
      return pod.revision().serverMounts().stream()
          .map(mount -> mount.path().replaceFirst("/*$", "/"))
          .noneMatch((path + "/")::startsWith);
    }
  }

  private ConfigRejections() {}

  /**
   * Returns whether the problem proves that the server rejects the spec itself.
   *
   * @param pod a database pod or a preflight pod that was created from the current spec of the rack
   */
  public static boolean isProven(
      PodProblem problem, ObservedPod pod, ObservedCluster observed, Rack rack) {
    Surroundings surroundings = new Surroundings(pod, observed, rack);
    return problem.reason() == FailureReason.REJECTED_BY_AEROSPIKE
        && TABLE.stream().anyMatch(row -> row.holds(problem.detail(), surroundings));
  }

  /** Returns whether the server's last log lines have an error of the table, in whatever pod. */
  static boolean mayBeIn(String log) {
    return TABLE.stream().anyMatch(row -> row.lines().matcher(log).find());
  }

  private static Row always(String context, String messages) {
    return new Row(critical(context) + "(" + messages + ")", (_, _) -> true);
  }

  /** Matches a fatal line up to its message, such as {@code CRITICAL (config): (cfg.c:1658) }. */
  private static String critical(String contexts) {
    return "CRITICAL \\((?:" + contexts + ")\\): (?:\\([\\w.]+:\\d+\\) )?";
  }
}
