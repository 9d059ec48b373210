package io.acko.adapters.simulation.aerospike.conf;

import io.acko.domain.aerospike.config.AerospikeNodeId;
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
}
