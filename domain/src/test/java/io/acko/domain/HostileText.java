package io.acko.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Strings that have a meaning in an info command, a shell, a path or a configuration file. */
public final class HostileText {
  private static final List<String> PIECES =
      List.of(
          "",
          "a",
          "ü",
          "\n",
          "\r",
          "\t",
          " ",
          ";",
          ":",
          "=",
          ",",
          "/",
          ".",
          "..",
          "*",
          "?",
          "~",
          "#",
          "{",
          "}",
          "'",
          "\"",
          "\\",
          "&",
          "|",
          "%s",
          "%2F",
          "$HOME",
          "$(echo x)",
          "`echo x`",
          "--help",
          ":ns=other",
          ";namespace=other",
          "\ntruncate-namespace:");

  /** Each piece alone, and random combinations. */
  public static final List<String> ALL = generate();

  private HostileText() {}

  private static List<String> generate() {
    Random random = new Random(PropertySeed.VALUE);
    List<String> all = new ArrayList<>(PIECES);
    for (int i = 0; i < 400; i++) {
      all.add(
          random
              .ints(2 + random.nextInt(3), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining()));
    }
    return List.copyOf(all);
  }
}
