package io.acko.adapters.testkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.HostWithMissingResource;
import io.acko.adapters.simulation.aerospike.conf.StartupError;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How a simulated kubelet must report a server that fails to start. As PID 1, server 8.1.2 exits
 * with code 1.
 */
public abstract class StartupFailureContract {
  /** The termination of the Aerospike container. */
  public record End(int exitCode, String log) {}

  /** A configuration that starts on a healthy host. */
  protected static final String GOOD = ClusterDriver.conf("A1", 2, false);

  /** Returns the name of Kubernetes node 0 or 1. */
  protected abstract String node(int index);

  /**
   * Runs a pod on a Kubernetes node.
   *
   * @param conf the server's configuration, if any
   * @return the termination of the container, or empty if it kept running
   */
  protected abstract Optional<End> run(
      Function<String, HostEnvironment> machines, String node, Optional<String> conf);

  private Optional<End> run(HostEnvironment machine, String conf) {
    return run(_ -> machine, node(0), Optional.of(conf));
  }

  @Test
  void validConfigurationStarts() {
    assertThat(run(HostEnvironment.GOOD, GOOD)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          descriptors | lab | lab | 10000 system file descriptors not enough, config specified 15000
          /opt/aerospike | lab | lab | work directory '/opt/aerospike' is not set up properly: No such file or directory
          /opt/aerospike/smd | lab | lab | system metadata directory '/opt/aerospike/smd' is not set up properly: No such file or directory
          nobody | lab | lab%n user nobody | line 3 :: user not found: nobody
          far.away | port 3000 | port 3000%n access-address far.away | Invalid access address: far.away
          nothing | port 3000 | port 3000%n address 10.9.9.9 | Error while binding to 10.9.9.9:3000: 99 (Cannot assign requested address)
          practices | lab | lab%n enforce-best-practices true | failed best-practices checks - see https://aerospike.com/docs/database/manage/planning/best-practices
          /dev/sdx | memory {%n data-size 1G | device {%n device /dev/sdx | {test} unable to open device /dev/sdx: No such file or directory
          nothing | memory {%n data-size 1G | device {%n device /dev/regular | usable device size 0 must be greater than header size 8388608
          /data | memory {%n data-size 1G | device {%n file /data/x%n filesize 1G | unable to open file /data/x: No such file or directory
          nothing | lab | lab%n stay-quiesced true | line 3 :: 'stay-quiesced' is enterprise-only
          """)
  void hostProblemTerminatesContainerWithServerError(
      String lacking, String what, String instead, String log) {
    String conf = GOOD.replace(what.replace("%n", "\n"), instead.replace("%n", "\n"));

    assertThat(run(new HostWithMissingResource(lacking), conf))
        .contains(new End(1, StartupError.terminationMessage(log)));
  }

  @Test
  void reportsMissingConfigurationFile() {
    assertThat(run(_ -> HostEnvironment.GOOD, node(0), Optional.empty()))
        .contains(
            new End(
                1,
                StartupError.terminationMessage(
                    "couldn't open configuration file /etc/aerospike/aerospike.conf: No such file or"
                        + " directory")));
  }

  @Test
  void hostProblemAffectsOnlyPodsOnThatNode() {
    Function<String, HostEnvironment> machines =
        name ->
            name.equals(node(0))
                ? new HostWithMissingResource("/opt/aerospike")
                : HostEnvironment.GOOD;

    assertThat(run(machines, node(0), Optional.of(GOOD))).isPresent();
    assertThat(run(machines, node(1), Optional.of(GOOD))).isEmpty();
  }
}
