package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.NamespaceName;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the settings of the Aerospike namespaces that depend on each other or on the cluster size,
 * and the limits of Community Edition (server 8.1.2).
 */
record NamespaceConfigRules(ConfigRuleContext context) {
  private static final int MAX_NAMESPACES = 2;

  void validate() {
    count();
    names();
    Set<String> used = new HashSet<>();
    for (ParsedConfigSection namespace : context.namespaces()) {
      replicas(namespace);
      ttl(namespace);
      if (namespace.stanza(StorageEngine.SECTION).isEmpty()) {
        context.report(
            CrossFieldRules.NO_STORAGE_ENGINE,
            namespace.path() + "." + StorageEngine.SECTION,
            namespace.labelText());
      }
      namespace.stanzas(StorageEngine.SECTION).forEach(engine -> backing(namespace, engine, used));
    }
    dataLimit();
  }

  /** The sizes of raw devices are not in the configuration, so an admission rule adds them. */
  private void dataLimit() {
    CommunityDataLimit limit =
        CommunityDataLimit.of(context.root().conf().blocks("namespace"), _ -> 0);
    if (limit.isExceeded()) {
      context.report(CrossFieldRules.DATA_LIMIT, "namespaces", limit.gibibytes());
    }
  }

  private void count() {
    int count = context.document().list("namespaces").items().size();
    int all = Math.max(count, context.namespaces().size());
    if (all > MAX_NAMESPACES) {
      context.report(CrossFieldRules.NAMESPACE_COUNT, "namespaces", all, MAX_NAMESPACES);
    }
    if (all == 0 && context.document().get("namespaces").stream().allMatch(one -> one.isEmpty())) {
      context.report(CrossFieldRules.NO_NAMESPACE, "namespaces");
    }
  }

  private void names() {
    Set<String> seen = new HashSet<>();
    for (ParsedConfigSection namespace : context.namespaces()) {
      // The name must not contain '=', because the script that empties a pod's storage for a
      // refill gets each data file as NAMESPACE=PATH.
      if (!NamespaceName.isValid(namespace.labelText()) || namespace.labelText().contains("=")) {
        reportSeparator(namespace);
      }
      for (ParsedConfigSection set : namespace.stanzas("set")) {
        if (!InfoText.isValue(set.labelText())) {
          reportSeparator(set);
        }
      }
      if (!seen.add(namespace.labelText())) {
        context.report(
            CrossFieldRules.NAMESPACE_REPEATED, namespace.path() + ".name", namespace.labelText());
      }
    }
  }

  private void reportSeparator(ParsedConfigSection section) {
    context.report(
        CrossFieldRules.NAME_WITH_SEPARATOR, section.path() + ".name", section.labelText());
  }

  private void replicas(ParsedConfigSection namespace) {
    Optional<BigInteger> factor = namespace.number("replication-factor");
    if (context.size() > 0 && factor.isPresent() && exceedsSize(factor.get())) {
      context.report(
          CrossFieldRules.REPLICATION_FACTOR,
          namespace.path() + ".replication-factor",
          factor.get(),
          context.size(),
          context.size());
    }
  }

  private boolean exceedsSize(BigInteger number) {
    return number.compareTo(BigInteger.valueOf(context.size())) > 0;
  }

  private void ttl(ParsedConfigSection namespace) {
    boolean expires =
        namespace.number("nsup-period", 0).signum() > 0
            || namespace.isTrue("allow-ttl-without-nsup");
    if (expires) {
      return;
    }
    ttlWithoutExpiry(namespace);
    namespace.stanzas("set").forEach(this::ttlWithoutExpiry);
  }

  private void ttlWithoutExpiry(ParsedConfigSection stanza) {
    if (stanza.number("default-ttl", 0).signum() > 0) {
      context.report(CrossFieldRules.TTL_WITHOUT_NSUP, stanza.path() + ".default-ttl");
    }
  }

  /**
   * Checks that the size settings of a storage engine fit its files or devices (its backing).
   *
   * @param used the paths of all files and devices seen so far. This method adds the engine's paths
   */
  private void backing(
      ParsedConfigSection namespace, ParsedConfigSection engine, Set<String> used) {
    boolean files = engine.has("file");
    boolean backed = files || engine.has(StorageEngine.DEVICE);
    boolean memory = engine.labelText().equals(StorageEngine.MEMORY);
    String name = namespace.labelText();
    String path = engine.path();
    if (memory && !backed && !engine.has("data-size")) {
      context.report(CrossFieldRules.NO_DATA_SIZE, path + ".data-size", name);
    }
    if (backed && engine.has("data-size")) {
      context.report(CrossFieldRules.DATA_SIZE_WITH_BACKING, path + ".data-size", name);
    }
    if (memory && !backed && engine.has("flush-size")) {
      context.report(CrossFieldRules.FLUSH_SIZE_WITHOUT_BACKING, path + ".flush-size", name);
    }
    if (!memory && !backed) {
      context.report(CrossFieldRules.NO_BACKING, path, name);
    }
    fileSize(name, engine, files);
    usedOnce(engine, used);
  }

  private void fileSize(String name, ParsedConfigSection engine, boolean files) {
    if (files && !engine.has("filesize")) {
      context.report(CrossFieldRules.NO_FILESIZE, engine.path() + ".filesize", name);
    }
    if (!files && engine.has("filesize")) {
      context.report(CrossFieldRules.FILESIZE_WITHOUT_FILE, engine.path() + ".filesize", name);
    }
  }

  private void usedOnce(ParsedConfigSection engine, Set<String> used) {
    for (String kind : List.of("file", StorageEngine.DEVICE)) {
      for (ConfigValue entry : engine.entries(kind)) {
        for (String word : entry.tokens()) {
          if (!used.add(word)) {
            context.report(CrossFieldRules.PATH_USED_TWICE, entry.path(), word);
          }
        }
      }
    }
  }
}
