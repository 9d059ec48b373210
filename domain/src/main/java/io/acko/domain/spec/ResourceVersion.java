package io.acko.domain.spec;

import io.acko.domain.api.Provisional;
import java.math.BigInteger;

/**
 * The resourceVersion of an object or a list.
 *
 * <p>Versions of one kind are comparable since Kubernetes 1.35 (KEP-5504). A non-numeric version is
 * never considered newer, so a stale cache cannot appear fresh.
 */
@Provisional
public record ResourceVersion(String text) {

  /** Older than every other version. */
  public static final ResourceVersion ZERO = new ResourceVersion("0");

  /** Returns whether this version is equal to or newer than the other. */
  public boolean isAtLeast(ResourceVersion other) {
    return text.equals(other.text)
        || (isNumber() && other.isNumber() && number().compareTo(other.number()) >= 0);
  }

  private boolean isNumber() {
    return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  private BigInteger number() {
    return new BigInteger(text);
  }
}
