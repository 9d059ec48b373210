package io.acko.adapters.simulation.aerospike.conf;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Substitutes a pod's values for the placeholders in the configuration, like the init container.
 *
 * @param advertisedAddresses the pod's advertised-addresses annotation
 */
public record PodConf(String pod, String address, String node, String advertisedAddresses) {
  private static final Pattern ADDRESS_PLACEHOLDER =
      Pattern.compile("\\bMY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT)\\b");

  private static final Pattern MINIMUM = Pattern.compile("\tmin-cluster-size .*\n");
  private static final Pattern NAMESPACE = Pattern.compile("(?ms)^namespace (\\S+) \\{$.*?^}");
  private static final Pattern FACTOR = Pattern.compile("\treplication-factor \\d+\n");
  private static final Pattern RACK_AND_ORDINAL = Pattern.compile("-(\\d{1,9})-(\\d{1,9})$");

  /** Returns the configuration with the placeholders replaced. */
  public String filledIn(String text) {
    String filled = fill(text, "MY_POD_IP", address);
    filled = fill(filled, "MY_POD_NAME", pod);
    filled = fill(filled, "MY_NODE_IP", node);
    filled = fill(filled, AerospikeNodeId.PLACEHOLDER, nodeId());
    for (String pair : advertisedAddresses.split(" ", -1)) {
      String[] nameAndValue = pair.split("=", 2);
      filled = nameAndValue.length == 2 ? fill(filled, nameAndValue[0], nameAndValue[1]) : filled;
    }
    return filled;
  }

  /**
   * Sets {@code min-cluster-size} from the data of the ConfigMap, like the server's start script.
   */
  public String withMinClusterSize(String text, JsonObject configMap) {
    if (configMap.isEmpty()) {
      return text;
    }
    Optional<Integer> current = StartupFiles.number(configMap, StartupFiles.MIN_CLUSTER_SIZE);

    String line =
        current
            .map(size -> "\tmin-cluster-size " + ownMinimum(size, configMap) + "\n")
            .or(
                () ->
                    MINIMUM
                        .matcher(configMap.text("aerospike.conf").orElse(""))
                        .results()
                        .map(MatchResult::group)
                        .findFirst())
            .orElse("");
    return MINIMUM
        .matcher(text)
        .replaceAll("")
        .replaceFirst("(?m)^service \\{\n", "$0" + Matcher.quoteReplacement(line));
  }

  /**
   * Takes the replication factors from the ConfigMap, like the start script in a restarted
   * container.
   */
  public static String withFactors(String text, JsonObject configMap) {
    Map<String, String> factors = new TreeMap<>();
    NAMESPACE
        .matcher(configMap.text("aerospike.conf").orElse(""))
        .results()
        .forEach(
            block ->
                factors.put(
                    block.group(1),
                    FACTOR
                        .matcher(block.group())
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse("")));
    return NAMESPACE
        .matcher(text)
        .replaceAll(
            block -> {
              String line = factors.get(block.group(1));
              return Matcher.quoteReplacement(
                  line == null
                      ? block.group()
                      : FACTOR
                          .matcher(block.group())
                          .replaceAll("")
                          .replaceFirst("\n", "\n" + line));
            });
  }

  /** Replaces whole words only. */
  private static String fill(String text, String name, String value) {
    return text.contains(name)
        ? Pattern.compile("\\b" + Pattern.quote(name) + "\\b")
            .matcher(text)
            .replaceAll(Matcher.quoteReplacement(value))
        : text;
  }

  /** Returns whether the init container is still waiting for an address. */
  public boolean isWaiting(String text) {
    return ADDRESS_PLACEHOLDER.matcher(filledIn(text)).find();
  }

  /**
   * Returns the pod's Aerospike node ID. If the pod name does not end in {@code -RACK-ORDINAL},
   * returns the placeholder, which the server then rejects.
   */
  private String nodeId() {
    Matcher numbers = RACK_AND_ORDINAL.matcher(pod);
    if (!numbers.find()) {
      return AerospikeNodeId.PLACEHOLDER;
    }
    int ordinal = Integer.parseInt(numbers.group(2));
    return new AerospikeNodeId(Integer.parseInt(numbers.group(1)), ordinal).text();
  }

  /**
   * Returns this pod's {@code min-cluster-size}, which is normally {@code current}, the value in
   * the ConfigMap. The ConfigMap also lists the members (the pods that hold records), and how many
   * of them are required to run. There are two exceptions:
   *
   * <ul>
   *   <li>A pod that is not a member counts toward the cluster size but lacks the records. It adds
   *       1 if {@code current} equals the required number.
   *   <li>If one member is required and {@code current} is 2, a member has every record and uses 1.
   * </ul>
   */
  private int ownMinimum(int current, JsonObject configMap) {
    int required = StartupFiles.number(configMap, StartupFiles.REQUIRED_MEMBERS).orElse(0);
    if (!StartupFiles.members(configMap).contains(pod)) {
      return required == current ? current + 1 : current;
    }
    return required == 1 && current == 2 ? 1 : current;
  }
}
