package io.acko.domain.aerospike.info;

import io.acko.domain.spec.RelativePath;

/**
 * Decides which names of Aerospike namespaces the operator can use. The server accepts any valid
 * token of its configuration file as a name (server 8.1.2). The operator is stricter, because the
 * name also becomes a value in info commands, a directory of a backup and a word in the variables
 * of a Job.
 */
public final class NamespaceName {
  private NamespaceName() {}

  /**
   * Returns whether the name is unambiguous in info commands, backup directories and the variables
   * of a Job.
   */
  public static boolean isValid(String name) {
    // absctl reads "a,b" as an instruction to restore the records of "a" into "b".
    return InfoText.isValue(name)
        && RelativePath.isSegment(name)
        && !name.contains(" ")
        && !name.contains(",");
  }
}
