package io.acko.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The Maven modules with production code. */
enum BuildModule {
  DOMAIN("domain"),
  APPLICATION("application"),
  CRD("adapters/crd"),
  KUBERNETES("adapters/kubernetes"),
  AEROSPIKE("adapters/aerospike"),
  POD("adapters/pod"),
  WEBHOOK("adapters/webhook"),
  OBSERVABILITY("adapters/observability"),
  UI("adapters/ui"),
  WIRING("adapters/wiring"),
  CLI("adapters/cli"),
  STATUS_PAGE("adapters/statuspage"),
  SIMULATION("adapters/simulation"),
  BOOTSTRAP("bootstrap");

  /** The repository root. */
  static final Path ROOT = root();

  /** The test kit is not production code, so the rules do not apply to it. */
  static final Path TEST_KIT = ROOT.resolve("adapters/testkit");

  /** The port contracts are published, but they are tests too. */
  static final Path CONTRACTS = ROOT.resolve("adapters/contracts");

  /** A user's project, which is not part of the build. */
  static final Path EXAMPLE = ROOT.resolve("bootstrap/example");

  private final String path;

  BuildModule(String path) {
    this.path = path;
  }

  Path directory() {
    return ROOT.resolve(path);
  }

  Path pom() {
    return directory().resolve("pom.xml");
  }

  Path classes() {
    return directory().resolve("target/classes");
  }

  Path mainSources() {
    return directory().resolve("src/main/java");
  }

  Path testSources() {
    return directory().resolve("src/test/java");
  }

  /** Returns the adapter's package name, or an empty string for other modules. */
  String adapter() {
    return path.startsWith("adapters/") ? path.substring("adapters/".length()) : "";
  }

  static List<BuildModule> adapters() {
    return Arrays.stream(values()).filter(module -> !module.adapter().isEmpty()).toList();
  }

  /** Returns the files with the given suffix below a directory, which need not exist. */
  static List<Path> files(Path directory, String ending) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> file.toString().endsWith(ending))
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns all files of the repository except build output and IDE folders. */
  static List<Path> projectFiles() {
    Set<String> ignored = Set.of(".git", "target", ".idea", ".vscode", "node_modules");
    List<Path> files = new ArrayList<>();
    try {
      Files.walkFileTree(
          ROOT,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes about) {
              return ignored.contains(String.valueOf(directory.getFileName()))
                  ? FileVisitResult.SKIP_SUBTREE
                  : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes about) {
              // In a linked worktree, .git is a file.
              if (about.isRegularFile() && !file.endsWith(".git")) {
                files.add(file);
              }
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return files;
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(file.toString(), unreadable);
    }
  }

  private static Path root() {
    Path directory = Path.of("").toAbsolutePath();
    while (!Files.isDirectory(directory.resolve("domain"))
        || !Files.isDirectory(directory.resolve("adapters"))) {
      Path parent = directory.getParent();
      if (parent == null) {
        throw new IllegalStateException("not run inside the repository");
      }
      directory = parent;
    }
    return directory;
  }
}
