package io.acko.domain.aerospike.parameter;

import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.ResourceBundle;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Loads the parameter table files from the class path.
 *
 * <p>They are read as resource bundles, so the domain needs no stream or file API.
 */
final class ParameterTableLoader {
  private static final String PACKAGE = "io.acko.domain.aerospike.parameter.";
  private static final String BUILDS_ON = "builds-on";
  private static final String ABSENT = "absent";

  private ParameterTableLoader() {}

  /** Returns the rows of each table, keyed by the first server version that the table covers. */
  static SortedMap<ServerVersion, Map<String, String>> all() {
    Map<String, String> versions = read("versions");
    SortedMap<ServerVersion, Map<String, String>> all = new TreeMap<>();
    versions.forEach((version, name) -> all.put(start(version), complete(read(name), versions)));
    return all;
  }

  /** Returns the Aerospike release from which the table for a server version was taken. */
  static ServerVersion source(ServerVersion server) {
    NavigableMap<ServerVersion, String> byTable = new TreeMap<>();
    read("sources").forEach((table, release) -> byTable.put(start(table), release));
    return ServerVersion.parse(byTable.headMap(server, true).lastEntry().getValue()).orElseThrow();
  }

  /**
   * Adds the rows that a table inherits from the table named in its {@code builds-on} row.
   *
   * @param all the file name of each table, by server version
   */
  private static Map<String, String> complete(Map<String, String> own, Map<String, String> all) {
    String base = own.get(BUILDS_ON);
    String name = base == null ? null : all.get(base);
    return name == null ? own : over(complete(read(name), all), own);
  }

  /**
   * Returns the rows of the {@code base} table, overridden by the {@code own} rows of a derived
   * table. The value {@code absent} removes a row, or a section with all its rows.
   */
  static Map<String, String> over(Map<String, String> base, Map<String, String> own) {
    SortedMap<String, String> rows = new TreeMap<>(base);
    own.forEach(
        (key, text) -> {
          if (text.strip().equals(ABSENT)) {
            rows.keySet().removeIf(row -> row.equals(key) || row.startsWith(key + "/"));
          } else {
            rows.put(key, text);
          }
        });
    rows.remove(BUILDS_ON);
    return rows;
  }

  private static ServerVersion start(String text) {
    return ServerVersion.parse(text).orElseThrow().earliest();
  }

  private static Map<String, String> read(String name) {
    ResourceBundle bundle = ResourceBundle.getBundle(PACKAGE + name, Locale.ROOT);
    SortedMap<String, String> rows = new TreeMap<>();
    for (String key : bundle.keySet()) {
      rows.put(key, bundle.getString(key));
    }
    return rows;
  }
}
