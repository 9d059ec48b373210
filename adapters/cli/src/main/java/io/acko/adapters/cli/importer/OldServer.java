package io.acko.adapters.cli.importer;

import io.acko.domain.aerospike.parameter.ServerVersion;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;

/**
 * The range of versions that the old Aerospike server may have. The user states the version, or the
 * range is derived from the settings in the file.
 */
record OldServer(ServerVersion oldest, ServerVersion newest) {
  private static final ResourceBundle FACTS =
      ResourceBundle.getBundle(OldServer.class.getPackageName() + ".versions", Locale.ROOT);
  private static final OldServer ANY = new OldServer(version("4.0"), ServerVersion.NEWEST);

  /**
   * Derives the range from the settings in a file. If the version is stated, uses that version
   * instead, and rejects the settings that it does not support.
   */
  static OldServer of(ConfEntry root, Optional<ServerVersion> stated, ConfEditor editor) {
    if (stated.isPresent()) {
      OldServer server = new OldServer(stated.get(), stated.get());
      server.rejectForeignSettings(root, "", editor);
      return server;
    }
    OldServer dated = accepting(root, "");
    if (dated.isImpossible()) {
      return ANY;
    }
    // Servers 4.2 to 6.4 require memory-size, and later servers reject it. So a file from those
    // servers always gives a range that ends at 6.4 or earlier. If the range ends later, the file
    // is assumed to be from 7.0 or later.
    return dated.isUpTo("6.4") ? dated : dated.and(range("7.0.."));
  }

  /** Returns whether the server is known to be this version or an older one. */
  boolean isUpTo(String version) {
    return newest.compareTo(version(version)) <= 0;
  }

  /** Returns whether the server can be this version or an older one. */
  boolean mayBeUpTo(String version) {
    return oldest.compareTo(version(version)) <= 0;
  }

  /**
   * Adds a setting with its old default value, if the old server certainly had that default. If it
   * only may have had that default, records a note instead.
   */
  void addDefault(ConfEntry section, String name, ConfEditor editor) {
    // An entry such as "4.1 4G" means that the default was 4G up to server 4.1.
    String[] fact = FACTS.getString("default/" + name).split(" ", 2);
    String last = fact[0];
    ConfEntry setting = section.as(name, fact[1]);
    if (isUpTo(last)) {
      editor.add(
          section,
          setting,
          "this was the default up to server %s, and the old server is %s".formatted(last, text()));
    } else if (mayBeUpTo(last) && !section.has(name)) {
      editor.note(
          setting,
          "not assumed, because it was the default only up to server %s, and the file fits %s. If your server is that old, add --server-version with its version"
              .formatted(last, text()));
    }
  }

  private void rejectForeignSettings(ConfEntry section, String prefix, ConfEditor editor) {
    for (ConfEntry entry : section.children()) {
      OldServer accepting = accepting(prefix + entry.name());
      if (and(accepting).isImpossible()) {
        editor.reject(
            entry,
            "this needs server %s, but the old server is given as %s; set --server-version to the right version, or delete the line"
                .formatted(accepting.text(), text()));
      }
      rejectForeignSettings(entry, prefix + entry.name() + "/", editor);
    }
  }

  /** Returns the versions that accept all settings in a section and its subsections. */
  private static OldServer accepting(ConfEntry section, String prefix) {
    OldServer servers = ANY;
    for (ConfEntry entry : section.children()) {
      String path = prefix + entry.name();
      servers = servers.and(accepting(path)).and(accepting(entry, path + "/"));
    }
    return servers;
  }

  /** Returns the versions that accept one setting, such as {@code namespace/memory-size}. */
  private static OldServer accepting(String path) {
    boolean isKnown = !path.startsWith("default/") && FACTS.containsKey(path);
    return isKnown ? range(FACTS.getString(path)) : ANY;
  }

  private static OldServer range(String text) {
    String[] ends = text.split("\\.\\.", -1);
    return new OldServer(
        ends[0].isEmpty() ? ANY.oldest : version(ends[0]),
        ends[1].isEmpty() ? ANY.newest : version(ends[1]));
  }

  /** Returns the versions that are in both ranges. */
  private OldServer and(OldServer other) {
    return new OldServer(
        oldest.compareTo(other.oldest) > 0 ? oldest : other.oldest,
        newest.compareTo(other.newest) < 0 ? newest : other.newest);
  }

  private boolean isImpossible() {
    return oldest.compareTo(newest) > 0;
  }

  private String text() {
    if (newest.equals(ServerVersion.NEWEST)) {
      return oldest.text() + " or later";
    }
    return oldest.equals(newest) ? oldest.text() : oldest.text() + " to " + newest.text();
  }

  private static ServerVersion version(String text) {
    return ServerVersion.parse(text).orElseThrow();
  }
}
