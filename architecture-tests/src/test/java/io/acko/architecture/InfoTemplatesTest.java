package io.acko.architecture;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code InfoText} checks values but trusts its template, so the template must be a literal. */
class InfoTemplatesTest {
  private static final SourceRule LITERAL_TEMPLATES =
      (source, findings) -> {
        // The contracts send malformed commands on purpose.
        if (source.name().startsWith("adapters/contracts/")) {
          return;
        }
        Matcher use =
            Pattern.compile("InfoText(?:\\.|::)of\\b(\\(\\s*\"[^\"]*\"[,)])?")
                .matcher(source.text());
        while (use.find()) {
          findings.markChecked();
          if (use.group(1) == null) {
            findings.violation(source.name() + " computes a template");
          }
        }
      };

  @Test
  void templatesAreLiterals() {
    LITERAL_TEMPLATES.holdsIn(Sources.containing("InfoText"));
    LITERAL_TEMPLATES.isBrokenBy(
        Sources.planted(
            "Joins",
            "class Joins { Object of(String name) { return InfoText.of(\"sets/\" + name); } }"),
        "computes a template");
    LITERAL_TEMPLATES.failsOnNothing();
  }
}
