package io.acko.adapters.testkit.controlplane;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps what operators asked of an API server beyond its end, so that after all tests the role can
 * be held against what anybody needed of it.
 */
public final class AskedVerbs {
  /** A file for each API server, beside the classes of the module whose tests ran on it. */
  public static final Path FOLDER = Path.of("target", "asked-verbs");

  private static final int CREATED = 201;
  private static final String OPERATOR = "\"userAgent\":\"acko/";

  private AskedVerbs() {}

  /** Notes each verb once, as {@code patch apps/statefulsets}. */
  static void note(Path auditLog) {
    if (!Files.isDirectory(Path.of("target"))) {
      return;
    }
    try (Stream<String> lines = Files.lines(auditLog, StandardCharsets.ISO_8859_1)) {
      TreeSet<String> asked =
          lines
              .filter(line -> line.contains(OPERATOR) && line.endsWith("}"))
              .map(line -> AuditLog.entry(AuditLog.parse(line)))
              // The command line has the same agent, and the rights of a person.
              .filter(entry -> entry.user().startsWith("system:serviceaccount:"))
              .flatMap(AskedVerbs::texts)
              .collect(Collectors.toCollection(TreeSet::new));
      Files.createDirectories(FOLDER);
      Files.write(Files.createTempFile(FOLDER, "api-server-", ".txt"), asked);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Who applies what is not there yet has to be allowed to create it, too. */
  private static Stream<String> texts(AuditEntry entry) {
    String part = entry.subresource().isEmpty() ? "" : "/" + entry.subresource();
    String kind = " " + entry.apiGroup() + "/" + entry.resource() + part;
    boolean created = entry.verb().equals("patch") && entry.responseCode() == CREATED;
    return created ? Stream.of("patch" + kind, "create" + kind) : Stream.of(entry.verb() + kind);
  }
}
