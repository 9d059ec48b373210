package io.acko.domain.backup.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and writes the start of an Aerospike backup file ({@code .asb}), which defines secondary
 * indexes and user-defined functions (UDFs). It supports the forms that the restore tool absctl
 * 1.1.0 accepts.
 *
 * <p>A UDF need not be valid UTF-8, so each character of a string stands for one byte of the file.
 */
final class AsbFormat {
  /**
   * A word ends at a space, and a backslash escapes the next byte. The length limit is the same as
   * in absctl.
   */
  private static final String WORD = "(?s:[^\\\\ ]|\\\\.){0,1000}+";

  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");
  private static final Pattern HEADER = Pattern.compile("Version [^\n]*+\n(?:# [^\n]*+\n)*+");
  private static final Pattern UDF =
      Pattern.compile("\\* u L (?<name>" + WORD + ") (?<length>[0-9]{1,9}) ");
  private static final Pattern INDEX =
      Pattern.compile(
          ("\\* (?<kind>[ie]) (?<namespace>%1$s) (?<set>%1$s) (?<name>%1$s) (?<collection>[NLKV])"
                  + " [0-9]++ (?<bin>%1$s) (?<type>[SNGB])(?: (?<base64>[^\n]*+))?\n")
              .formatted(WORD));

  private AsbFormat() {}

  /**
   * Returns the definitions at the start of a file. Parsing stops at the first data record, or at
   * an entry that is malformed or cut off. The result may be incomplete. To detect that, compare it
   * with a count from another source.
   */
  static List<AsbDefinition> parse(String head) {
    Matcher header = HEADER.matcher(head);
    if (!header.lookingAt()) {
      return List.of();
    }
    List<AsbDefinition> definitions = new ArrayList<>();
    Matcher index = INDEX.matcher(head);
    Matcher udf = UDF.matcher(head);
    int position = header.end();
    while (true) {
      if (index.region(position, head.length()).lookingAt()) {
        definitions.add(index(index));
        position = index.end();
        continue;
      }
      if (!udf.region(position, head.length()).lookingAt()) {
        return List.copyOf(definitions);
      }
      int end = udf.end() + Integer.parseInt(udf.group("length"));
      if (!head.startsWith("\n", end)) {
        return List.copyOf(definitions);
      }
      definitions.add(new AsbDefinition.Udf(word(udf, "name"), head.substring(udf.end(), end)));
      position = end + 1;
    }
  }

  /** Returns a file with these definitions and no records. */
  static String print(List<AsbDefinition> definitions) {
    return definitions.stream()
        .map(AsbDefinition::print)
        .collect(Collectors.joining("", "Version 3.2\n# first-file\n", ""));
  }

  private static AsbDefinition index(Matcher entry) {
    return new AsbDefinition.Index(
        entry.group("kind"),
        word(entry, "namespace"),
        word(entry, "set"),
        word(entry, "name"),
        entry.group("collection"),
        word(entry, "bin"),
        entry.group("type"),
        Objects.requireNonNullElse(entry.group("base64"), ""));
  }

  private static String word(Matcher entry, String group) {
    return ESCAPE.matcher(entry.group(group)).replaceAll("$1");
  }
}
