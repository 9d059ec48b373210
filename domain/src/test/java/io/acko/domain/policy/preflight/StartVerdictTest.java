package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.PodFailures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A failed start gets the same verdict in a database pod and in a preflight pod. The log lines are
 * those of server 8.1.2.
 */
class StartVerdictTest {
  private static final String NOT_BOUND =
      "WARNING (socket): (socket.c:778) Error while binding to 192.0.2.1:3000: 99 (Cannot assign requested address)\n";
  private static final String NO_SOCKET =
      "CRITICAL (service): (service.c:238) couldn't initialize service socket";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(config): (cfg.c:1658) line 5 :: unknown config parameter name 'allocate'",
        "(config): (cfg_ce.c:73) line 37 :: 'rack-id' is enterprise-only",
        "(config): (cfg.c:2486) line 6 :: user not found: nobody",
        "(config): (cfg.c:1628) parsing - final context missing '}'?",
        "(config): (cfg.c:2909) 'connect-timeout-ms' must be <= 'interval' * 'timeout' / 3",
        "(config): (cfg.c:3386) {t} can only configure one 'storage-engine'",
        "(config): (cfg.c:3775) {t} must configure 'data-size' if not using storage backing",
        "(config): (cfg.c:3780) {t} can't configure 'data-size' if using storage backing",
        "(config): (cfg.c:4153) {t} has no devices or files",
        "(config): (cfg.c:4174) {t} 'compression-level' is only relevant for 'compression zstd'",
        "(config): (cfg.c:5597) {t} too many sets",
        "(config): (cfg.c:5616) {t|s} default-ttl must be <= 315360000 seconds",
        "(config): (cfg.c:5689) {t} mixture of storage files and devices",
        "(config): (cfg.c:5699) {t} duplicate storage file /d/a",
        "(config): (cfg.c:5718) {t} no shadow for file /d/a",
        "(config): (cfg.c:4768) must configure at least one namespace",
        "(config): (cfg.c:4825) may not configure both 'node-id' and ''node-id-interface",
        "(config): (cfg.c:5007) no fabric ports configured",
        "(config): (cfg.c:5579) can't configure more than 8 mesh-seed-address-port entries",
        "(config): (cfg.c:5792) bad cluster name 'null'",
        "(config): (cfg.c:5546) Invalid access address: any",
        "(config): (cfg.c:5546) Invalid access address: 0.0.0.0",
        "(socket): (cfg.c:5303) Too many addresses: 192.0.2.1",
        "(namespace): (namespace.c:69) too many namespaces (max is 2)",
        "(namespace): (namespace.c:76) {t} duplicate namespace",
        "(hb): (hb.c:2044) invalid config option: multicast-group not supported in mesh mode",
        "(misc): (log.c:321) can't configure > 8 log sinks",
        "(misc): (daemon.c:68) insufficient privileges to switch user to 0",
        "(misc): (log.c:428) can't open /none/a.log: 2 (No such file or directory)",
        "(as): (as.c:539) failed to open pid file /none/asd.pid: No such file or directory",
        "(as): (as.c:562) work directory '/none' is not set up properly: No such file or directory",
        "(hardware): (hardware.c:1907) auto-pinning requires binding the service to network interfaces; \"any\" isn't a network interface"
      })
  void errorOfTheConfigurationIsPermanent(String line) {
    assertVerdict(FailureKind.PERMANENT, "{}", "CRITICAL " + line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(config): (cfg.c:2187) couldn't open configuration file /etc/a.conf: Permission denied",
        "(config): (cfg.c:4798) with 'auto-pin', 'service-threads' must be a multiple of the number of CPUs (6)",
        "(config): (cfg.c:4821) could not get node id",
        "(config): (cfg.c:5462) Too many IP addresses: all.example",
        "(config): (cfg.c:5546) Invalid access address: blocked.example",
        "(config): (cfg.c:5972) {t} unable to open device /dev/x: No such file or directory",
        "(config): (cfg.c:1) an error of a later version",
        "(socket): (socket.c:2282) Error while enumerating network links",
        "(socket): (socket.c:1636) Error while creating epoll instance: 23 (File table overflow)",
        "(misc): (daemon.c:142) capset: Operation not permitted",
        "(misc): (log.c:428) can't open /a.log: 116 (Stale file handle)",
        "(as): (as.c:539) failed to open pid file /tmp/asd.pid: Too many open files in system",
        "(as): (as.c:562) work directory '/w' is not set up properly: Transport endpoint is not connected",
        "(fabric): (fabric.c:397) error creating fabric published endpoint list",
        "(hb): (hb.c:5465) error initializing mesh published address list",
        "(service): (service.c:238) couldn't initialize service socket"
      })
  void anyOtherErrorIsTransient(String line) {
    assertVerdict(FailureKind.TRANSIENT, "{}", "CRITICAL " + line);
  }

  @ParameterizedTest
  @CsvSource({
    "proxy.example, TRANSIENT",
    "proxy, TRANSIENT",
    "eth2-proxy, TRANSIENT",
    "10.0.0.1.example, TRANSIENT",
    "eth9, PERMANENT",
    "fd00::1, PERMANENT",
    "10.0.0.256, PERMANENT",
    "proxy.example:3000, PERMANENT"
  })
  void errorOfTheResolverIsTransientIfDnsCanCureIt(String address, FailureKind kind) {
    assertVerdict(kind, "{}", unresolved(address));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                              | PERMANENT
          {hostNetwork: true}                                             | TRANSIENT
          {metadata: {annotations: {"k8s.v1.cni.cncf.io/networks": fast}}} | TRANSIENT
          """)
  void missingInterfaceIsTransientIfThePodCanGetIt(String podSpec, FailureKind kind) {
    String spec = "{podSpec: " + podSpec + "}";

    assertVerdict(kind, spec, unresolved("net1"));
    assertVerdict(
        kind,
        spec,
        "WARNING (socket): (socket.c:2670) Unable to find interface net1 specified in configuration file\n"
            + "CRITICAL (config): (cfg.c:4821) could not get node id");
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.1, PERMANENT", "MY_NODE_IP, PERMANENT", "db.example, TRANSIENT"})
  void bindAddressThatThePodLacksIsPermanentIfTheSpecFixesIt(String address, FailureKind kind) {
    assertVerdict(kind, binding("service", address), NOT_BOUND + NO_SOCKET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{hostNetwork: true}",
        "{metadata: {annotations: {\"k8s.v1.cni.cncf.io/networks\": fast}}}"
      })
  void fixedBindAddressIsTransientIfThePodCanGetIt(String podSpec) {
    assertVerdict(
        FailureKind.TRANSIENT,
        "{podSpec: " + podSpec + ", aerospikeConfig: {network: {service: {address: 192.0.2.1}}}}",
        NOT_BOUND + NO_SOCKET);
  }

  @Test
  void bindAddressOfAnotherListenerCountsToo() {
    assertVerdict(
        FailureKind.PERMANENT,
        "{aerospikeConfig: {network: {admin: {address: 192.0.2.1, port: 3008}}}}",
        NOT_BOUND + "CRITICAL (service): (service.c:413) couldn't initialize admin socket");
  }

  @Test
  void otherErrorOfAFixedBindAddressIsTransient() {
    assertVerdict(
        FailureKind.TRANSIENT,
        binding("service", "192.0.2.1"),
        NOT_BOUND.replace("99 (Cannot assign requested address)", "13 (Permission denied)")
            + NO_SOCKET);
  }

  @ParameterizedTest
  @CsvSource({"/logs, TRANSIENT", "/logs/, TRANSIENT", "/logs/a/b, TRANSIENT", "/log, PERMANENT"})
  void missingDirectoryIsTransientOnAVolume(String mount, FailureKind kind) {
    ObservedPod.Mount volume = new ObservedPod.Mount(mount, "logs", "");
    PodProblem problem =
        failure("CRITICAL (misc): (log.c:428) can't open /logs/a/b: 2 (No such file or directory)");

    assertThat(ofDatabasePod("{}", problem, volume)).isEqualTo(kind);
  }

  private static String binding(String listener, String address) {
    return "{aerospikeConfig: {network: {%s: {address: \"%s\"}}}}".formatted(listener, address);
  }

  private static String unresolved(String address) {
    return "WARNING (socket): (socket.c:216) Error while converting address '"
        + address
        + "': Name or service not known\nCRITICAL (config): (cfg.c:5540) Invalid access address: "
        + address;
  }

  private static void assertVerdict(FailureKind kind, String spec, String log) {
    PreflightFixture test = new PreflightFixture(spec).change(PreflightFixture.NEW_IMAGE);
    Preflight preflight = test.withPod(failure(log)).preflights().getFirst();

    assertThat(preflight.failure(test.cluster.now())).map(Failure::kind).hasValue(kind);
    assertThat(ofDatabasePod(spec, failure(log))).isEqualTo(kind);
  }

  private static FailureKind ofDatabasePod(
      String spec, PodProblem problem, ObservedPod.Mount... mounts) {
    TestCluster cluster =
        TestCluster.fresh(ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(spec))));
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .mounts(mounts)
          .failing(problem)
          .server(ServerContainerState.ENDED)
          .unreachable();
    }
    ObservedCluster observed = cluster.observed();
    return PodFailures.rejection(observed, observed.pods().getFirst())
        .map(Failure::kind)
        .orElse(FailureKind.TRANSIENT);
  }

  private static PodProblem failure(String log) {
    return PodProblem.terminated(
        ObjectNames.SERVER_CONTAINER, "Error", 1, PodProblem.NEVER_STARTED + "\n" + log);
  }
}
