package io.acko.domain.aerospike.parameter;

import io.acko.domain.json.ApiEnum;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parses one row of a parameter table file. A malformed row throws {@link IllegalStateException}.
 *
 * <p>A row describes a parameter, a section or a removed name. Its cells are separated by {@code |}
 * and counted from 0. The header of {@code parameters-8-1.properties} explains each cell.
 *
 * <pre>
 * CONTEXT/NAME = TYPE | UNIT | DEFAULT | SET-CONFIG | EDITION | FLAGS
 * CONTEXT/NAME = section KIND | EDITION | FLAGS
 * CONTEXT/NAME = obsolete | HINT
 * </pre>
 */
record ParameterRowParser(String context, String name, List<String> cells) {
  private static final int UNLIMITED = Integer.MAX_VALUE;

  static ParameterRowParser parse(String key, String text) {
    int slash = key.lastIndexOf('/');
    List<String> cells = Stream.of(text.split("\\|", -1)).map(String::strip).toList();
    return new ParameterRowParser(
        key.substring(0, Math.max(slash, 0)), key.substring(slash + 1), cells);
  }

  boolean isObsolete() {
    return cells.getFirst().equals("obsolete");
  }

  boolean isSection() {
    return cells.getFirst().startsWith("section ");
  }

  RemovedParameter obsolete() {
    return new RemovedParameter(context, name, cells.get(1));
  }

  ConfigSectionDefinition section() {
    String[] words = cells.getFirst().split(" ", 3);
    ConfigSectionDefinition.Kind kind =
        switch (words[1]) {
          case "plain" -> new ConfigSectionDefinition.Plain();
          case "ignored" -> new ConfigSectionDefinition.Ignored();
          case "typed" -> new ConfigSectionDefinition.Typed(List.of(words[2].split(",")));
          case "named" -> named(NumberRange.parse(words[2]));
          default -> throw new IllegalStateException(invalid("kind of section", words[1]));
        };
    return new ConfigSectionDefinition(
        context, name, kind, isEnterpriseOnly(cells.get(1)), flag(2, "plural"), since(2));
  }

  private static ConfigSectionDefinition.Named named(NumberRange bounds) {
    return new ConfigSectionDefinition.Named(
        bounds.min().intValueExact(), bounds.max().intValueExact());
  }

  ConfigParameter parameter() {
    if (cells.size() != 6) {
      throw new IllegalStateException(invalid("number of cells", String.valueOf(cells.size())));
    }
    return new ConfigParameter(
        context,
        name,
        form(),
        cells.get(1).equals("-") ? "" : cells.get(1),
        fallback(cells.get(2)),
        keyword(ParameterMutability.values(), "set-config", cells.get(3)),
        isEnterpriseOnly(cells.get(4)),
        flags(),
        most(),
        since(5));
  }

  private ValueType form() {
    String[] words = cells.getFirst().split(" ", 2);
    String of = words.length > 1 ? words[1] : "";
    return switch (words[0]) {
      case "bool" -> new ValueType.Bool();
      case "int", "size", "port" ->
          new ValueType.Int(NumberRange.parse(of), /* powerOfTwo= */ false);
      case "pow2" -> new ValueType.Int(NumberRange.parse(of), /* powerOfTwo= */ true);
      case "duration" -> new ValueType.Seconds(NumberRange.parse(of));
      case "enum" -> new EnumValueType(List.of(of.split(",")));
      case "hex" -> new HexValueType();
      case "word" -> word(of);
      case "path" -> new StringValueType("path", 1, 1000);
      case "address" -> new StringValueType("address", 1, 255);
      case "path-shadow" -> new DevicePathValueType();
      case "host-port" -> new HostPortValueType(NumberRange.parse(of));
      case "log-level" -> logLevel(of);
      default -> throw new IllegalStateException(invalid("form", words[0]));
    };
  }

  private static ValueType word(String bounds) {
    if (bounds.isEmpty()) {
      return new StringValueType("word", 1, 1000);
    }
    ConfigSectionDefinition.Named lengths = named(NumberRange.parse(bounds));
    return new StringValueType("word", lengths.minLength(), lengths.maxLength());
  }

  private static ValueType logLevel(String of) {
    String[] parts = of.split(" of ", 2);
    return new LogLevelValueType(List.of(parts[0].split(",")), List.of(parts[1].split(",")));
  }

  private static ParameterDefault fallback(String cell) {
    if (cell.equals("-")) {
      return new ParameterDefault.None();
    }
    return cell.startsWith("~")
        ? new ParameterDefault.Computed(cell.substring(1))
        : new ParameterDefault.Literal(cell);
  }

  private <E extends ApiEnum> E keyword(E[] keywords, String what, String text) {
    return ApiEnum.parse(keywords, text)
        .orElseThrow(() -> new IllegalStateException(invalid(what, text)));
  }

  private boolean isEnterpriseOnly(String cell) {
    return switch (cell) {
      case "ce" -> false;
      case "ee" -> true;
      default -> throw new IllegalStateException(invalid("edition", cell));
    };
  }

  private Set<ParameterFlag> flags() {
    Set<ParameterFlag> found = EnumSet.noneOf(ParameterFlag.class);
    for (String text : texts(5)) {
      boolean counted = text.startsWith("repeated ") || text.startsWith("since ");
      if (!counted && !found.add(keyword(ParameterFlag.values(), "trait", text))) {
        throw new IllegalStateException(invalid("trait", text));
      }
    }
    return found;
  }

  /** Returns how often the parameter may occur in one section. */
  private int most() {
    return flag(5, "repeated")
        .map(most -> most.equals("*") ? UNLIMITED : Integer.parseInt(most))
        .orElse(1);
  }

  private Optional<ServerVersion> since(int cell) {
    return flag(cell, "since").flatMap(ServerVersion::parse);
  }

  private Optional<String> flag(int cell, String word) {
    return texts(cell).stream()
        .filter(text -> text.startsWith(word + " "))
        .map(text -> text.substring(word.length() + 1))
        .findFirst();
  }

  private List<String> texts(int cell) {
    return cells.size() <= cell || cells.get(cell).isEmpty()
        ? List.of()
        : List.of(cells.get(cell).split("; "));
  }

  private String invalid(String what, String found) {
    return "%s/%s: invalid %s '%s'".formatted(context, name, what, found);
  }
}
