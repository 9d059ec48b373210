package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.InfoResponse.Rejected;
import io.acko.domain.aerospike.info.InfoResponse.Unparsable;
import io.acko.domain.aerospike.info.InfoResponse.Value;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats a parsed response in the notation of {@code measured-answers.tsv}. */
final class ResponseNotation {
  private ResponseNotation() {}

  static String of(InfoResponse<?> answer, RecordedResponse row) {
    return switch (answer) {
      case Value<?>(Object value) -> value(value, row).stripTrailing();
      case Rejected<?>(InfoErrorCode code, String text) -> "refused " + code.number() + " " + text;
      case Unparsable<?>(String _, String why) -> ("unparsable " + why).stripTrailing();
    };
  }

  private static String value(Object value, RecordedResponse row) {
    return switch (value) {
      case OkResponse.OK -> "ok";
      case String text -> word(text, row);
      case Long number -> "number " + number;

      case InfoFields fields -> "fields " + fields.all().size() + ": " + chosen(fields, row);
      case List<?> list -> list(list, row);
      default -> throw new IllegalArgumentException(value.toString());
    };
  }

  /** Formats a string as plain text, or with the kind that the row names. */
  private static String word(String text, RecordedResponse row) {
    boolean isOwn = CommandsByText.isTyped(row.command());
    return isOwn ? row.meaning().split(" ", 2)[0] + " " + text : "text";
  }

  private static String list(List<?> list, RecordedResponse row) {
    String kind = row.meaning().split(" ")[0];
    return kind + " " + joined(list, ResponseNotation::element);
  }

  private static String element(Object element) {
    return switch (element) {
      case String text -> text;
      case HostAndPort endpoint -> endpoint.text();

      default -> throw new IllegalArgumentException(element.toString());
    };
  }

  /** Formats the keys that the row names, with their values in the response. */
  private static String chosen(InfoFields fields, RecordedResponse row) {
    String named = row.meaning().replaceFirst("fields \\d+: ?", "");
    return named.isEmpty()
        ? ""
        : joined(
            List.of(named.split(" \\| ")),
            pair -> {
              String key = pair.split("=")[0];
              return key + "=" + String.join(",", fields.values(key));
            });
  }

  private static <T> String joined(Collection<T> all, Function<T, String> form) {
    return all.stream().map(form).collect(Collectors.joining(" | "));
  }
}
