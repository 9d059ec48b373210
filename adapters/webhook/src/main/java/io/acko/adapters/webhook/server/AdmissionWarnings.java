package io.acko.adapters.webhook.server;

import io.acko.domain.failure.ValidationFinding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats findings as admission warnings. Kubernetes recommends at most 120 characters per warning
 * and drops warnings beyond 4096 bytes in total. A long finding is therefore split into several
 * warnings. The findings that exceed the total are replaced by one line, such as "and 3 more
 * warnings".
 */
public final class AdmissionWarnings {
  static final int LINE = 120;
  static final int TOTAL_BYTES = 4096;

  private static final String CONTINUATION = "… ";

  private AdmissionWarnings() {}

  public static List<String> of(List<ValidationFinding> warnings) {
    List<String> lines = new ArrayList<>();
    int bytes = 0;
    for (int shown = 0; shown < warnings.size(); shown++) {
      List<String> next = wrapped(warnings.get(shown).text());
      int more = next.stream().mapToInt(AdmissionWarnings::bytes).sum();
      if (bytes + more + reserve(warnings.size()) > TOTAL_BYTES) {
        lines.add(rest(warnings.size() - shown));
        return lines;
      }
      bytes += more;
      lines.addAll(next);
    }
    return lines;
  }

  private static List<String> wrapped(String text) {
    List<String> lines = new ArrayList<>();
    String rest = text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
    while (rest.length() > room(lines)) {
      int end = end(rest, room(lines));
      lines.add(prefix(lines) + rest.substring(0, end).stripTrailing());
      rest = rest.substring(end).stripLeading();
    }
    if (!rest.isEmpty()) {
      lines.add(prefix(lines) + rest);
    }
    return lines;
  }

  /**
   * Returns the index at which to wrap: a space if there is a suitable one, else the line limit.
   */
  private static int end(String text, int room) {
    int space = text.lastIndexOf(' ', room);
    int end = space > room / 2 ? space : room;
    return Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end;
  }

  private static String prefix(List<String> before) {
    return before.isEmpty() ? "" : CONTINUATION;
  }

  private static int room(List<String> before) {
    return LINE - prefix(before).length();
  }

  private static int reserve(int count) {
    return bytes(rest(count));
  }

  private static String rest(int count) {
    return "and " + count + " more warnings";
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
