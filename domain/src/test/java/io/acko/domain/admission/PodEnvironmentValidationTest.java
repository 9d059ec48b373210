package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.failure.ValidationFinding;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings of a single machine are reported, and their equivalents for pods are not. */
class PodEnvironmentValidationTest {
  private static final String LIMIT =
      "podSpec: {aerospikeContainer: {resources: {limits: {memory: 2Gi}}}}";

  private static AdmissionResult validate(String fields) {
    String expanded =
        fields
            .replace("$ONE", "size: 1")
            .replace("$HOST", "podSpec: {hostNetwork: true, multiPodPerHost: false}")
            .replace("$LIMIT", LIMIT);
    return SpecValidator.validate(RuleExample.of("", true, "{" + expanded + "}").request());
  }

  private static List<String> rules(String fields) {
    AdmissionResult result = validate(fields);
    List<ValidationFinding> errors =
        result instanceof AdmissionResult.Denied denied ? denied.findings() : List.of();
    return Stream.concat(errors.stream(), result.warnings().stream())
        .map(ValidationFinding::rule)
        .filter(rule -> !rule.equals("config-deprecated"))
        .filter(rule -> rule.matches(".*(address|localhost|port-closed|directory-missing|track).*"))
        .toList();
  }

  @Tag("B186")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      heartbeat: {address: local}                         | size: 3     | bind-address-loopback
      heartbeat: {address: 127.0.0.1}                     | size: 3     | bind-address-loopback
      fabric: {address: lo}                               | $HOST       | bind-address-loopback
      fabric: {address: localhost}                        | $ONE        |
      service: {address: 127.0.0.1}                       | $ONE        | bind-address-loopback
      service: {address: [local, eth0]}                   | size: 3     |
      heartbeat: {address: 192.0.2.10}                    | size: 3     | bind-address-shared
      fabric: {address: "fd00::1"}                        | $HOST       | bind-address-shared
      fabric: {address: 192.0.2.10}                       | $ONE        | bind-address-foreign
      fabric: {address: 192.0.2.10}                       | $ONE, $HOST |
      fabric: {address: 0.0.0.0}                          | size: 3     |
      fabric: {address: net1}                             | size: 3     |
      fabric: {address: bond0.100}                        | $HOST       |
      fabric: {address: db1.example.com}                  | $HOST       | bind-address-foreign
      fabric: {address: MY_NODE_IP}                       | size: 3     | bind-address-foreign
      fabric: {address: MY_NODE_IP}                       | $HOST       |
      service: {address: 192.0.2.10}                      | size: 3     | bind-address-foreign
      admin: {address: local, port: 3008}                 | size: 3     |
      service: {address: any, disable-localhost: true}    | size: 3     |
      service: {address: eth0, disable-localhost: true}   | $ONE        | localhost-disabled
      service: {access-address: 192.0.2.10}               | size: 3     | access-address-shared
      service: {access-address: aerospike}                | size: 3     | access-address-shared
      service: {access-address: 127.0.0.1}                | $ONE        |
      service: {access-address: MY_POD_NAME.demo.data}    | size: 3     |
      service: {alternate-access-port: 4000}              | size: 3     | access-port-closed
      service: {access-address: MY_NODE_IP, access-port: 4000} | size: 3 |
      """)
  void reportsAddressThatCannotFitEveryPod(String network, String spec, String rule) {
    assertThat(rules(spec + ", aerospikeConfig: {network: {" + network + "}}"))
        .isEqualTo(Stream.ofNullable(rule).toList());
  }

  @ParameterizedTest
  @CsvSource({"2, 4001, false", "2, 4000, true", "3, 4001, true"})
  void racksOfOnePodMayEachHaveAnAccessPort(int size, int port, boolean shared) {
    String rack =
        "{id: %d, aerospikeConfig: {network: {service: {access-address: 192.0.2.1, access-port: %d}}}}";
    String racks = rack.formatted(1, 4000) + ", " + rack.formatted(2, port);

    assertThat(rules("size: " + size + ", rackConfig: {racks: [" + racks + "]}").isEmpty())
        .isEqualTo(!shared);
  }

  @Test
  void storedClusterWithSharedAddressCanStillBeScaled() {
    String config = "aerospikeConfig: {network: {service: {access-address: 192.0.2.1}}}";

    assertThat(validate("before: {" + config + "}, spec: {size: 4, " + config + "}"))
        .isInstanceOf(AdmissionResult.Allowed.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      logging: [{name: /var/log/aerospike/aerospike.log}] | false
      logging: [{name: /dev/stdout}]                      | false
      logging: [{name: /mnt/d/logs/a.log}]                | false
      logging: [{name: /mnt/c/a.log}]                     | true
      logging: [{name: /data/logs/a.log}]                 | true
      logging: [{name: stdout}]                           | true
      mod-lua: {user-path: /mnt/c/}                       | false
      mod-lua: {user-path: /opt/aerospike/usr/udf/lua/}   | false
      mod-lua: {user-path: /srv/mine/lua}                 | true
      namespaces: [{name: a, storage-engine: {type: device, file: /ssd/a.dat, filesize: 1G}}] | true
      """)
  void reportsDirectoryThatThePodLacks(String config, boolean missing) {
    String volumes =
        "storage: {volumes: [{name: d, source: {emptyDir: {}}, aerospike: {path: /mnt/d}},"
            + " {name: c, source: {configMap: {name: c}}, aerospike: {path: /mnt/c}}]}";

    assertThat(rules(volumes + ", aerospikeConfig: {" + config + "}"))
        .isEqualTo(missing ? List.of("directory-missing") : List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      /data/logs/a.log  | volume 'data', which the data files need
      /data/own/a.log   | volume 'own'
      /shipped/a.log    | volume 'shipped'
      /var/log/a.log    | the pod's ephemeral storage
      /rotated/a.log    |
      /absent/a.log     |
      /dev/stdout       |
      /proc/self/fd/1   |
      console           |
      """)
  void warnsOfALogFileThatNothingRotates(String name, @Nullable String filled) {
    String spec =
        """
        aerospikeConfig: {logging: [{name: %s}], namespaces: [{name: a,
          storage-engine: {type: device, file: /data/a.dat, filesize: 1G}}]},
        podSpec: {sidecars: [{name: s, image: "s:1"}]},
        storage: {volumes: [
          {name: data, source: {persistentVolume: {size: 2Gi}}, aerospike: {path: /data},
           sidecars: [{containerName: s, path: /data}]},
          {name: own, source: {persistentVolume: {size: 1Gi}}, aerospike: {path: /data/own}},
          {name: shipped, source: {emptyDir: {}}, aerospike: {path: /shipped},
           sidecars: [{containerName: s, path: /shipped, readOnly: true}]},
          {name: rotated, source: {emptyDir: {}}, aerospike: {path: /rotated},
           sidecars: [{containerName: s, path: /rotated}]}]}
        """;

    assertThat(validate(spec.formatted(name)).warnings())
        .filteredOn(finding -> finding.rule().equals("log-file-not-rotated"))
        .map(finding -> finding.message().replaceFirst(".* fills ", ""))
        .isEqualTo(Stream.ofNullable(filled).toList());
  }

  @Tag("B192")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      8.1.2.0 | $LIMIT  |                            | memory-limit-not-tracked
      8.1.1.1 | $LIMIT  |                            |
      8.1.2.0 | size: 3 |                            |
      8.1.2.0 | $LIMIT  | cgroup-mem-tracking: false |
      """)
  void advisesMemoryTrackingWhereItApplies(String tag, String spec, String service, String rule) {
    String config = service == null ? "" : ", aerospikeConfig: {service: {" + service + "}}";

    assertThat(rules("image: \"aerospike:ce-" + tag + "\", " + spec + config))
        .isEqualTo(Stream.ofNullable(rule).toList());
  }

  @Tag("B192")
  @Test
  void followingTheMemoryAdviceCausesNoOtherWarning() {
    String spec =
        "image: \"aerospike:ce-8.1.2.0\", $LIMIT, aerospikeConfig: {service: {%s}, namespaces:"
            + " [{name: a, storage-engine: {type: device, file: /tmp/a.dat, filesize: 1G%s}}]}";

    assertThat(validate(spec.formatted("", "")).warnings())
        .anyMatch(one -> one.fix().matches(".*cgroup-mem-tracking: true.*direct-files: true.*"));
    assertThat(rules(spec.formatted("cgroup-mem-tracking: true", ", direct-files: true")))
        .isEmpty();
  }
}
