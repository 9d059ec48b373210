package io.acko.adapters.simulation.aerospike.conf;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Substitutes a pod's values for the placeholders in the configuration, like the init container.
 *
 * @param advertisedAddresses the pod's advertised-addresses annotation
 */
public record PodConf(String pod, String address, String node, String advertisedAddresses) {
  private static final Pattern ADDRESS_PLACEHOLDER =
      Pattern.compile("\\bMY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT)\\b");

  private static final String MINIMUM = "min-cluster-size";
  private static final String FACTOR = "replication-factor";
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
   * Returns the file with the changes that the server's start script makes: the settings that the
   * operator has applied to the pod, the replication factors, {@code min-cluster-size}, the commit
   * level and the conflict resolution.
   *
   * @param hash the hash of the file, as the init container has noted it
   * @param configMap the data of the ConfigMap; empty for a pod that mounts none
   * @param appliedSettings the text of the pod's annotation
   * @param notes what the earlier runs of the container have left in the pod
   */
  public String atStart(
      String text, String hash, JsonObject configMap, String appliedSettings, PodNotes notes) {
    ConfEdits edits = new ConfEdits();
    if (appliedSettings.startsWith("file " + hash + "\n")) {
      appliedSettings.lines().skip(1).forEach(line -> addApplied(edits, line.split(" ", 3)));
    }
    if (!configMap.isEmpty()) {
      addClusterSettings(edits, configMap, notes);
    }
    configMap
        .text(StartupFiles.COMMIT_ALL_NAMESPACES)
        .orElse("")
        .lines()
        .forEach(
            name ->
                edits.setIfUnchanged("namespace/" + name, CommitLevel.SETTING, CommitLevel.ALL));
    configMap
        .text(StartupFiles.BY_TIME_NAMESPACES)
        .orElse("")
        .lines()
        .forEach(
            name ->
                edits.setIfUnchanged(
                    "namespace/" + name, ConflictResolution.SETTING, ConflictResolution.BY_TIME));
    return edits.applyTo(text);
  }

  private static void addApplied(ConfEdits edits, String[] words) {
    List<String> values =
        words[0].startsWith("logging/")
            ? List.of(words[2].replace('=', ' ').split(",", -1))
            : List.of(words[2]);
    edits.replace(words[0], words[1], values);
  }

  private void addClusterSettings(ConfEdits edits, JsonObject configMap, PodNotes notes) {
    Map<String, String> factors = new TreeMap<>();
    Optional<String> inFile = Optional.empty();
    String namespace = "";
    for (String line : configMap.text("aerospike.conf").orElse("").lines().toList()) {
      String[] words = line.strip().split(" ", -1);
      switch (words[0]) {
        case "namespace" -> {
          namespace = "namespace/" + words[1];
          factors.put(namespace, "2");
        }
        case FACTOR -> factors.put(namespace, words[1]);
        case MINIMUM -> inFile = Optional.of(words[1]);
        default -> {}
      }
    }
    factors.forEach((section, factor) -> edits.replace(section, FACTOR, List.of(factor)));
    Optional<String> calculated =
        StartupFiles.number(configMap, StartupFiles.MIN_CLUSTER_SIZE)
            .map(size -> String.valueOf(ownMinimum(size, configMap, notes.isUnfilled())));
    Optional<String> last = notes.lastMinimum().filter(size -> size > 1).map(String::valueOf);
    edits.replace(
        "service",
        MINIMUM,
        Stream.of(calculated, inFile, last).flatMap(Optional::stream).limit(1).toList());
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
   * of them are required to run. There are three exceptions:
   *
   * <ul>
   *   <li>A pod that is not a member counts toward the cluster size but lacks the records. It adds
   *       1 if {@code current} equals the required number.
   *   <li>An unfilled member adds 1, unless all members are required.
   *   <li>If one member is required and {@code current} is 2, a member has every record and uses 1.
   * </ul>
   */
  private int ownMinimum(int current, JsonObject configMap, boolean isUnfilled) {
    int required = StartupFiles.number(configMap, StartupFiles.REQUIRED_MEMBERS).orElse(0);
    List<String> members = StartupFiles.members(configMap);
    if (!members.contains(pod)) {
      return required == current ? current + 1 : current;
    }
    if (isUnfilled) {
      return required > 0 && required < members.size() ? current + 1 : current;
    }
    return required == 1 && current == 2 ? 1 : current;
  }
}
