package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps what the oracles and judges may excuse equal to what the documentation tells the user. */
class ExemptionTest {
  private static final Path PAGE = Path.of("../../bootstrap/docs/guide/data-safety.md");
  private static final String HEADER = "| Exemption | What can happen | Reported by |";

  @Test
  void tableOfGuaranteesListsEachExemptionWithItsReport() throws IOException {
    List<String> rows =
        Files.readAllLines(PAGE).stream()
            .dropWhile(line -> !line.equals(HEADER))
            .skip(2)
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> line.split("\\|", -1))
            .map(cells -> cells[1].strip() + ": " + cells[3].strip())
            .toList();

    assertThat(rows)
        .as("the first and the last column of the exemptions in %s", PAGE)
        .containsExactlyElementsOf(Stream.of(Exemption.values()).map(ExemptionTest::row).toList());
  }

  private static String row(Exemption exemption) {
    String report = exemption.notice().map(notice -> "`" + notice + "`").orElse("");
    String condition = exemption.condition().map(text -> ", if " + text).orElse("");
    return "`" + exemption + "`: " + report + condition;
  }
}
