package io.acko.domain;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a release stored in Kubernetes, as files with one JSON object per line. The upgrade tests
 * write them once, with {@code -Drelease.freeze=VERSION}. They never change after the release.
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

  /** Returns the release whose files this test run must write. */
  public static Optional<FrozenRelease> toFreeze() {
    return Optional.ofNullable(System.getProperty("release.freeze")).map(FrozenRelease::new);
  }

  /** Returns whether this release has the file. */
  public boolean has(String name) {
    return Files.exists(file(name));
  }

  /** Returns the JSON objects of a file. */
  public List<String> read(String name) throws IOException {
    return Files.readAllLines(file(name));
  }

  /** Replaces a file. */
  public void write(String name, List<JsonObject> objects) throws IOException {
    Files.createDirectories(file(name).getParent());
    Files.write(file(name), objects.stream().map(JsonPrinter::print).toList());
  }

  private Path file(String name) {
    return DIRECTORY.resolve(version).resolve(name + ".jsonl");
  }
}
