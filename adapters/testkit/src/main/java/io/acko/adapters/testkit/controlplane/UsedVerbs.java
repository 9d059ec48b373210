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
 * Records the API verbs that the operator used, so that a later test can find unused RBAC rules.
 */
public final class UsedVerbs {
  /** Holds one file per API server. */
  public static final Path FOLDER = Path.of("target", "asked-verbs");

  private static final int CREATED = 201;
  private static final String OPERATOR = "\"userAgent\":\"acko/";

  private UsedVerbs() {}

  /** Records each verb once, in the form {@code patch apps/statefulsets}. */
  static void note(Path auditLog) {
    if (!Files.isDirectory(Path.of("target"))) {
      return;
    }
    try (Stream<String> lines = Files.lines(auditLog, StandardCharsets.ISO_8859_1)) {
      TreeSet<String> asked =
          lines
              .filter(line -> line.contains(OPERATOR) && line.endsWith("}"))
              .map(line -> AuditLog.entry(AuditLog.parse(line)))
              // The CLI has the same user agent but uses the user's credentials.
              .filter(entry -> entry.user().startsWith("system:serviceaccount:"))
              // Kubernetes grants API discovery to every authenticated user.
              .filter(entry -> !entry.resource().isEmpty())
              .flatMap(UsedVerbs::texts)
              .collect(Collectors.toCollection(TreeSet::new));
      Files.createDirectories(FOLDER);
      Files.write(Files.createTempFile(FOLDER, "api-server-", ".txt"), asked);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Returns the RBAC permissions that a request used. Applying a missing object also needs the
   * create verb.
   */
  private static Stream<String> texts(AuditEntry entry) {
    String part = entry.subresource().isEmpty() ? "" : "/" + entry.subresource();
    String kind = " " + entry.apiGroup() + "/" + entry.resource() + part;
    boolean created = entry.verb().equals("patch") && entry.responseCode() == CREATED;
    return created ? Stream.of("patch" + kind, "create" + kind) : Stream.of(entry.verb() + kind);
  }
}
