package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.config.AddressKind;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.spec.PodSettings;
import java.math.BigInteger;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the server settings that suit a dedicated machine, but not a container. */
final class ServerProcessRules {
  private static final String SERVICE = "spec.aerospikeConfig.service.";

  /**
   * The highest value to which the supervisor of the server container raises the limit of open
   * files.
   */
  private static final BigInteger MAX_OPEN_FILES = BigInteger.valueOf(1_048_576);

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.errorUnlessRunning(
              "server-user-switched",
              SERVICE + "*",
              "the server fails to start, because a non-root container cannot switch to '{}'",
              "remove it, and set the user and group in spec.podSpec.securityContext",
              service((rack, _) -> isNonRoot(rack.input().cluster().pod()), "user", "group")),
          ValidationRule.errorUnlessRunning(
              "auto-pin-unavailable",
              SERVICE + "auto-pin",
              "'{}' makes the server fail to start unless its container is privileged and "
                  + "network.service.address is a network interface",
              "remove it, and pin CPUs with the kubelet's static CPU manager policy",
              service((rack, pin) -> !pin.text().equals("none") && !canPin(rack), "auto-pin")),
          ValidationRule.warning(
              "node-id-from-interface",
              SERVICE + "node-id-interface",
              "'{}' must exist in every pod with a unique MAC address, and the node id "
                  + "changes with that address",
              "remove it (the operator assigns a node id to each pod)",
              service((_, _) -> true, "node-id-interface")),
          ValidationRule.warning(
              "best-practices-enforced",
              SERVICE + "enforce-best-practices",
              "is {}, so the server fails to start on a Kubernetes node whose kernel is not "
                  + "tuned for Aerospike",
              "remove it, or schedule the pods only on tuned Kubernetes nodes",
              service(
                  // Without an admin section, the rule config-admin-enforced applies instead.
                  (rack, enforced) ->
                      enforced.canonical().equals("true")
                          && rack.network("admin").findAny().isPresent(),
                  "enforce-best-practices")),
          ValidationRule.warning(
              "open-files-above-limit",
              SERVICE + "proto-fd-max",
              "{} exceeds the highest limit of open files that the container can get, so the server fails to start",
              "stay within the container's limit, which ulimit -Hn shows in the pod, and never exceed "
                  + MAX_OPEN_FILES,
              service(
                  (_, files) ->
                      ConfNumberParser.size(files.text()).stream()
                          .anyMatch(number -> number.compareTo(MAX_OPEN_FILES) > 0),
                  "proto-fd-max")),
          ValidationRule.warning(
              "migrations-stopped",
              SERVICE + "*",
              "{} stops migrations, so a restarted or added pod never becomes ready",
              "use at least 1",
              service(
                  (rack, limit) ->
                      rack.input().cluster().size() > 1 && limit.canonical().equals("0"),
                  "migrate-threads",
                  "migrate-max-num-incoming")),
          ValidationRule.error(
              "migrate-incoming-reserved",
              SERVICE + MigrationRequest.INCOMING,
              "{} is reserved for the operator's requests to hold or speed up migrations",
              "use a value below %d or above %d"
                  .formatted(MigrationRequest.FIRST_VALUE, MigrationRequest.LAST_VALUE),
              service(
                  (_, limit) -> MigrationRequest.parse(limit.canonical()).isPresent(),
                  MigrationRequest.INCOMING)));

  private ServerProcessRules() {}

  /**
   * Returns a check of the named settings in the {@code service} section of each rack's Aerospike
   * configuration. The check skips a value that already has a configuration error.
   */
  private static Function<ValidationInput, Stream<RuleMatch>> service(
      BiPredicate<RackStorageLayout, ConfigValue> violates, String... names) {
    return RackStorageLayout.each(
        rack ->
            Stream.of(names)
                .flatMap(name -> rack.entry(List.of("service"), name).stream())
                .filter(value -> rack.isValid(value) && violates.test(rack, value))
                .map(rack::match));
  }

  private static boolean isNonRoot(PodSettings pod) {
    return pod.runsAsNonRoot(pod.serverSecurityContext()).orElse(false);
  }

  /**
   * Returns whether the server can pin itself to CPUs. When pinning, the server assigns the
   * interrupts of its network interface to CPUs by writing to /proc/irq. The container must
   * therefore be privileged, and the service address must be the name of an interface.
   */
  private static boolean canPin(RackStorageLayout rack) {
    PodSettings pod = rack.input().cluster().pod();
    return pod.serverSecurityContext().isTrue("privileged")
        && rack.entry(List.of("network", "service"), "address")
            .filter(one -> AddressKind.isInterface(one.text(), pod.hostNetwork()))
            .isPresent();
  }
}
