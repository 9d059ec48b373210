package io.acko.domain.pod.conf;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.aerospike.config.LuaSandbox;
import io.acko.domain.pod.PodVariables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the init container knows about its pod and its machine. A text that it lacks is empty.
 *
 * @param podIps the pod's IP addresses, with the primary one first
 * @param nodeIps the IP addresses of the Kubernetes node, with the primary one first
 * @param bootId the machine's {@code /proc/sys/kernel/random/boot_id}
 * @param serverVersion the output of {@code asd --version}, or empty if that command has failed
 * @param adminPort the port of the admin section, if the pod template asks for one
 * @param sandboxesLua whether the pod template asks for the default of {@link LuaSandbox}
 */
public record PodEnvironment(
    String podName,
    List<String> podIps,
    String nodeName,
    List<String> nodeIps,
    String bootId,
    Optional<String> serverVersion,
    Optional<Integer> adminPort,
    boolean sandboxesLua) {
  private static final Pattern IPV4 = Pattern.compile("[0-9.]+");
  private static final Pattern RACK_AND_ORDINAL = Pattern.compile("-([0-9]{1,9})-([0-9]{1,9})$");

  public PodEnvironment {
    podIps = List.copyOf(podIps);
    nodeIps = List.copyOf(nodeIps);
  }

  /** Reads the variables that the pod template gives to the init container. */
  public static PodEnvironment of(
      Map<String, String> variables, String bootId, Optional<String> serverVersion) {
    return new PodEnvironment(
        variables.getOrDefault("POD_NAME", ""),
        addresses(variables, "POD_IP", "POD_IPS"),
        variables.getOrDefault("NODE_NAME", ""),
        addresses(variables, "NODE_IP", "NODE_IPS"),
        bootId,
        serverVersion,
        Optional.ofNullable(variables.get(PodVariables.ADMIN_PORT))
            .filter(port -> port.matches("[0-9]{1,5}"))
            .map(Integer::valueOf),
        !variables.getOrDefault(LuaSandbox.VARIABLE, "").isEmpty());
  }

  private static List<String> addresses(Map<String, String> variables, String primary, String all) {
    String both = variables.getOrDefault(primary, "") + "," + variables.getOrDefault(all, "");
    return Stream.of(both.split(",", -1)).filter(ip -> !ip.isEmpty()).distinct().toList();
  }

  /** Returns the text with the pod's own values. A placeholder without a value stays. */
  public String fillIn(String text) {
    String filled = Placeholders.fill(text, "MY_POD_IP", forServer(podIps));
    filled = Placeholders.fill(filled, "MY_POD_NAME", podName);
    filled = Placeholders.fill(filled, "MY_NODE_IP", forServer(nodeIps));
    return Placeholders.fill(filled, AerospikeNodeId.PLACEHOLDER, nodeId());
  }

  /** The server supports only IPv4, which may come second in a dual-stack cluster. */
  private static String forServer(List<String> ips) {
    return Stream.concat(ips.stream().filter(IPV4.asMatchPredicate()), ips.stream())
        .findFirst()
        .orElse("");
  }

  /** The ID is derived from the name {@code CLUSTER-RACK-ORDINAL}, so a recreated pod keeps it. */
  private String nodeId() {
    Matcher numbers = RACK_AND_ORDINAL.matcher(podName);
    if (!numbers.find()) {
      return "";
    }
    int rack = Integer.parseInt(numbers.group(1));
    return new AerospikeNodeId(rack, Integer.parseInt(numbers.group(2))).text();
  }
}
