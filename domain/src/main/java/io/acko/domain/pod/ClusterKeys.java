package io.acko.domain.pod;

import java.util.regex.Pattern;

/** The form of a server's {@code cluster_key}. */
public final class ClusterKeys {
  private static final Pattern FORMED = Pattern.compile("[1-9A-F][0-9A-F]*");

  private ClusterKeys() {}

  /** Returns false for an error, and for the 0 of a server that has no cluster. */
  public static boolean isFormed(String key) {
    return FORMED.matcher(key).matches();
  }
}
