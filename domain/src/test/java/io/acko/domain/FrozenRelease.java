package io.acko.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a release stored in Kubernetes and on volumes, as files with one JSON object per line. The
 * upgrade tests write them once, with {@code -Drelease.freeze=VERSION}. They never change after the
 * release. With {@code -Drelease.compare=true} too, the same run only compares its objects with the
 * files.
 */
public record FrozenRelease(String version) {
  private static final Path DIRECTORY =
      Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
          .filter(parent -> Files.exists(parent.resolve("LICENSE")))
          .findFirst()
          .orElseThrow()
          .resolve("bootstrap/src/test/releases");

  /** Returns all releases, the newest first. */
  public static List<FrozenRelease> all() {
    try (Stream<Path> directories = Files.list(DIRECTORY)) {
      return directories
          .map(directory -> directory.getFileName().toString())
          .sorted(Comparator.<String, Version>comparing(Version::parse).reversed())
          .map(FrozenRelease::new)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the release whose files this test run must write or compare. */
  public static Optional<FrozenRelease> toFreeze() {
    return Optional.ofNullable(System.getProperty("release.freeze")).map(FrozenRelease::new);
  }

  /** Returns the directory with the files of this release. */
  public Path directory() {
    return DIRECTORY.resolve(version);
  }

  /** Returns whether this release has the file. */
  public boolean has(String name) {
    return Files.exists(file(name));
  }

  /** Returns the JSON objects of a file. */
  public List<String> read(String name) throws IOException {
    return Files.readAllLines(file(name));
  }

  /** Replaces a file. A run that only compares fails instead if the file has other values. */
  public void freeze(String name, List<JsonObject> objects) throws IOException {
    if (Boolean.getBoolean("release.compare")) {
      Set<String> frozen = StoredValues.of(read(name).stream().map(FrozenRelease::parse).toList());
      Set<String> current = StoredValues.of(objects);
      assertThat(Stream.concat(only("frozen", frozen, current), only("current", current, frozen)))
          .as("the differences between %s and this build", file(name))
          .isEmpty();
    } else {
      Files.createDirectories(file(name).getParent());
      Files.write(file(name), objects.stream().map(JsonPrinter::print).toList());
    }
  }

  static JsonObject parse(String json) {
    return (JsonObject) JsonParser.parse(json).orElseThrow();
  }

  private static Stream<String> only(String side, Set<String> values, Set<String> others) {
    return values.stream().filter(one -> !others.contains(one)).map(one -> side + ": " + one);
  }

  private Path file(String name) {
    return directory().resolve(name + ".jsonl");
  }
}
