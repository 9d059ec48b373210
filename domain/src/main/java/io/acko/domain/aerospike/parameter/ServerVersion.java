package io.acko.domain.aerospike.parameter;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Aerospike server version. As in an image tag, an omitted number stands for the newest release.
 * For example, 8.1 compares as newer than 8.1.2.
 *
 * @param build the fourth number, which counts the patch releases of a release such as 8.1.2
 */
public record ServerVersion(int major, int minor, int patch, int build)
    implements Comparable<ServerVersion> {
  private static final Pattern NUMBERS =
      Pattern.compile("(\\d{1,6})(?:\\.(\\d{1,6}))?(?:\\.(\\d{1,6}))?(?:\\.(\\d{1,6}))?.*");
  private static final Pattern EDITION = Pattern.compile("^(?:ce-|ee-|fe-|v)");

  private static final Pattern TAGGED = Pattern.compile("([^@]*):([^:/@]+)(?:@.*)?");
  private static final Pattern OFFICIAL_REPOSITORY =
      Pattern.compile(
          "(docker\\.io/)?aerospike|(.*/)?(library/aerospike|aerospike/aerospike-server)");

  /**
   * Matches a major version from 3 to 19. Aerospike 3 was the first public release, and a number
   * above 19 is assumed to be a year.
   */
  private static final String MAJOR = "(?:[3-9]|1\\d)";

  /**
   * Matches an image tag that is recognizably a server version: it has an edition prefix, all four
   * numbers, or a supported major version.
   */
  private static final Pattern SERVER_TAG =
      Pattern.compile(
          "[cef]e-%1$s(\\.\\d.*)?|v?%1$s(\\.\\d+){3}.*|v?[89]\\.\\d.*".formatted(MAJOR));

  private static final Pattern SHORT_TAG = Pattern.compile(MAJOR + "(\\.\\d+){0,2}");

  private static final Comparator<ServerVersion> ORDER =
      Comparator.comparingInt(ServerVersion::major)
          .thenComparingInt(ServerVersion::minor)
          .thenComparingInt(ServerVersion::patch)
          .thenComparingInt(ServerVersion::build);

  /** Newer than every real version. It is assumed for an image whose tag has no version. */
  public static final ServerVersion NEWEST =
      new ServerVersion(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);

  /** Creates the first build of a release, such as 8.1.2.0. */
  public ServerVersion(int major, int minor, int patch) {
    this(major, minor, patch, 0);
  }

  /** Parses {@code 8.1.2.0}, {@code 8.1} or {@code ce-8.1.1.1}. */
  public static Optional<ServerVersion> parse(String text) {
    Matcher numbers = NUMBERS.matcher(EDITION.matcher(text).replaceFirst(""));
    return numbers.matches()
        ? Optional.of(
            new ServerVersion(
                part(numbers, 1), part(numbers, 2), part(numbers, 3), part(numbers, 4)))
        : Optional.empty();
  }

  /** Returns the version in an image tag, or {@link #NEWEST} if the tag has no version. */
  public static ServerVersion ofImage(String image) {
    return inImage(image).orElse(NEWEST);
  }

  /**
   * Returns the server version in an image tag. The result is empty for a private tag, such as a
   * commit, a date or the version of the user's own build.
   */
  public static Optional<ServerVersion> inImage(String image) {
    Matcher reference = TAGGED.matcher(image);
    if (!reference.matches()) {
      return Optional.empty();
    }
    String tag = reference.group(2);
    boolean official = OFFICIAL_REPOSITORY.matcher(reference.group(1)).matches();
    return SERVER_TAG.matcher(tag).matches() || (official && SHORT_TAG.matcher(tag).matches())
        ? parse(tag)
        : Optional.empty();
  }

  /** Returns the major and minor version, such as 8.1; empty if the minor version is omitted. */
  public Optional<ServerVersion> minorVersion() {
    return minor == Integer.MAX_VALUE
        ? Optional.empty()
        : Optional.of(new ServerVersion(major, minor, Integer.MAX_VALUE, Integer.MAX_VALUE));
  }

  /** Returns this version without its fourth number, such as 8.1.2. */
  public ServerVersion withoutBuild() {
    return new ServerVersion(major, minor, patch, Integer.MAX_VALUE);
  }

  /** Returns the oldest version that matches this version. For example, 8.1 gives 8.1.0.0. */
  public ServerVersion earliest() {
    return new ServerVersion(orZero(major), orZero(minor), orZero(patch), orZero(build));
  }

  private static int orZero(int part) {
    return part == Integer.MAX_VALUE ? 0 : part;
  }

  private static int part(Matcher numbers, int group) {
    String digits = numbers.group(group);
    return digits == null ? Integer.MAX_VALUE : Integer.parseInt(digits);
  }

  @Override
  public int compareTo(ServerVersion other) {
    return ORDER.compare(this, other);
  }

  /** Returns the known parts, separated by dots. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (int part : new int[] {major, minor, patch, build}) {
      if (part != Integer.MAX_VALUE) {
        text.append(text.isEmpty() ? "" : ".").append(part);
      }
    }
    return text.isEmpty() ? "newest" : text.toString();
  }
}
