package io.acko.domain.aerospike.parameter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A row of the measured reference from which the parameter table was transcribed.
 *
 * @param context the section name in the parameter table
 * @param cells type, default, range, dynamic, edition, notes
 */
record ReferenceRow(String context, String name, List<String> cells) {
  private static final String HEADER = "| Parameter |";

  /** Returns the reference file, if it is available. */
  static Optional<Path> file() {
    return Stream.iterate(
            Path.of("").toAbsolutePath(), path -> path != null, path -> path.getParent())
        .map(path -> path.resolve("shared/reference/aerospike-config.md"))
        .filter(Files::exists)
        .findFirst();
  }

  /** Returns the rows of all parameter tables. */
  static List<ReferenceRow> all(Path reference) {
    List<ReferenceRow> rows = new ArrayList<>();
    String chapter = "";
    String part = "";
    boolean inTable = false;
    for (String line : lines(reference)) {
      if (line.startsWith("## ")) {
        chapter = line.replaceFirst("## \\d+\\. ", "");
        part = "";
      } else if (line.startsWith("### ")) {
        part = line.substring(4).replace(' ', '-');
      }
      inTable = line.startsWith("|") && (inTable || line.startsWith(HEADER));
      if (inTable && line.startsWith("| `")) {
        rows.addAll(row(part.isEmpty() ? chapter : chapter + "/" + part, line));
      }
    }
    return rows;
  }

  /** Returns context, name and hint of each removed parameter, separated by slashes. */
  static List<String> obsolete(Path reference) {
    List<String> rows = new ArrayList<>();
    boolean inTable = false;
    for (String line : lines(reference)) {
      inTable = line.startsWith("|") && (inTable || line.startsWith("| Context | Name |"));
      if (inTable && line.contains("`")) {
        String[] cells = line.replace("`", "").split("\\|");
        String context = cells[1].strip().replace(' ', '-');
        rows.add(context + "/" + cells[2].strip() + ": " + cells[3].strip());
      }
    }
    return rows;
  }

  /** Returns, for each version-dependent parameter, which releases support it. */
  static Map<String, Map<String, Boolean>> sinceWhen(Path reference) {
    Map<String, Map<String, Boolean>> known = new TreeMap<>();
    List<String> releases = List.of();
    for (String line : lines(reference)) {
      List<String> cells = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
      if (line.startsWith("| Topic | 6.4 |")) {
        releases = cells.subList(2, 10);
      } else if (!releases.isEmpty() && line.matches("\\| (`[a-z-]+`(, )?)+ \\|( (yes|no) \\|)+")) {
        for (String name : cells.get(1).replace("`", "").split(", ")) {
          Map<String, Boolean> versions = known.computeIfAbsent(name, _ -> new TreeMap<>());
          for (int i = 0; i < releases.size(); i++) {
            versions.put(releases.get(i), cells.get(i + 2).equals("yes"));
          }
        }
      }
    }
    return known;
  }

  private static List<String> lines(Path reference) {
    try {
      return Files.readAllLines(reference);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<ReferenceRow> row(String context, String line) {
    List<String> cells = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
    String name = cells.get(1).replace("`", "");
    List<String> actual = cells.subList(2, 8);
    return context.equals("logging/file-and-console")
        ? List.of(
            new ReferenceRow("logging/file", name, actual),
            new ReferenceRow("logging/console", name, actual))
        : List.of(new ReferenceRow(context, name, actual));
  }

  /** Returns the type keyword used in the parameter table. */
  String form() {
    return switch (cells.getFirst()) {
      case "size/int" -> "size";
      case "size, power of 2" -> "pow2";
      case "path [shadow]" -> "path-shadow";
      case "host port" -> "host-port";
      case "context level" -> "log-level";
      // The reference does not list the facilities.
      case "enum" -> cells.get(2).equals("syslog facility") ? "word" : "enum";
      case "string", "group name", "user name" -> "word";
      case String same -> same;
    };
  }

  /** Returns the minimum and maximum of a numeric range. */
  Optional<List<BigInteger>> range() {
    String text = cells.get(2).split(";")[0].split(" ")[0];
    String[] ends = text.split("–");
    if (cells.get(2).startsWith("≥")) {
      return Optional.of(List.of(number(cells.get(2).substring(2)), number("2^64-1")));
    }
    return ends.length == 2 && ends[0].matches("-?[0-9]+[KMGT]?")
        ? Optional.of(List.of(number(ends[0]), number(ends[1])))
        : Optional.empty();
  }

  private static BigInteger number(String text) {
    if (text.startsWith("2^")) {
      String[] parts = text.substring(2).split("-");
      return BigInteger.TWO
          .pow(Integer.parseInt(parts[0]))
          .subtract(parts.length > 1 ? new BigInteger(parts[1]) : BigInteger.ZERO);
    }
    return RawRow.number(text);
  }

  /** Returns the values of an enumeration, including deprecated ones. */
  List<String> values() {
    return Stream.of(cells.get(2).replaceAll(" \\([^)]*\\)", "").split(",\\s*")).toList();
  }

  /** Returns whether a default in the parameter table matches this row. */
  boolean hasDefault(String actual) {
    String text = cells.get(1);
    if (actual.startsWith("~")) {
      return text.contains(" ");
    }
    return actual.equals("-")
        ? text.matches("null|–|none|none \\(must.*|\\((required|unset).*")
        : text.replaceFirst("[ ;(].*", "").equals(actual);
  }

  String setConfig() {
    boolean unchecked = cells.get(5).contains("does not check the range");
    return switch (cells.get(3)) {
      case "yes" -> unchecked ? "live-unchecked" : "live";
      case "no" -> "static";
      case "no (EE only)" -> "ee-live";
      case "only with backing" -> "live-with-backing";
      default -> throw new IllegalStateException(cells.get(3));
    };
  }

  String edition() {
    return cells.get(4).equals("EE") ? "ee" : "ce";
  }

  String repeated() {
    String text = cells.get(2);
    if (!text.contains("repeatable")) {
      return "";
    }
    boolean eight = text.contains("at most 8;") || text.contains("towards the 8");
    return text.contains("at most 128") ? "repeated 128" : eight ? "repeated 8" : "repeated *";
  }

  @Override
  public String toString() {
    return context + "/" + name;
  }
}
