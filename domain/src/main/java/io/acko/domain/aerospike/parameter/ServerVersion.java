package io.acko.domain.aerospike.parameter;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An Aerospike server version. An omitted part compares as the newest. */
public record ServerVersion(int major, int minor, int patch) implements Comparable<ServerVersion> {
  private static final Pattern NUMBERS =
      Pattern.compile("(\\d{1,6})(?:\\.(\\d{1,6}))?(?:\\.(\\d{1,6}))?.*");
  private static final Pattern EDITION = Pattern.compile("^(?:ce-|ee-|fe-|v)");

  /** Newer than every real version. It is assumed for an image whose tag has no version. */
  public static final ServerVersion NEWEST =
      new ServerVersion(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);

  /** Parses {@code 8.1.2.0}, {@code 8.1} or {@code ce-8.1.1.1}. */
  public static Optional<ServerVersion> parse(String text) {
    Matcher numbers = NUMBERS.matcher(EDITION.matcher(text).replaceFirst(""));
    return numbers.matches()
        ? Optional.of(new ServerVersion(part(numbers, 1), part(numbers, 2), part(numbers, 3)))
        : Optional.empty();
  }

  /** Returns the version in an image tag, or {@link #NEWEST} if there is none. */
  public static ServerVersion ofImage(String image) {
    String lastPart = image.substring(image.lastIndexOf('/') + 1);
    String untilDigest = lastPart.split("@", 2)[0];
    int colon = untilDigest.indexOf(':');
    return colon < 0 ? NEWEST : parse(untilDigest.substring(colon + 1)).orElse(NEWEST);
  }

  private static int part(Matcher numbers, int group) {
    String digits = numbers.group(group);
    return digits == null ? Integer.MAX_VALUE : Integer.parseInt(digits);
  }

  @Override
  public int compareTo(ServerVersion other) {
    return Comparator.comparingInt(ServerVersion::major)
        .thenComparingInt(ServerVersion::minor)
        .thenComparingInt(ServerVersion::patch)
        .compare(this, other);
  }

  /** Returns the known parts, separated by dots. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (int part : new int[] {major, minor, patch}) {
      if (part != Integer.MAX_VALUE) {
        text.append(text.isEmpty() ? "" : ".").append(part);
      }
    }
    return text.isEmpty() ? "newest" : text.toString();
  }
}
