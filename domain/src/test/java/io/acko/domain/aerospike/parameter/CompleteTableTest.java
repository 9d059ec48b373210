package io.acko.domain.aerospike.parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The parameter table is complete and matches the measured reference. */
class CompleteTableTest {
  /** An Enterprise-only section, whose parameters the reference does not tabulate. */
  private static final String NOT_IN_A_TABLE = "network/tls";

  private static final String FROZEN = "names-of-8-1.txt";

  /** Uses a snapshot of the names, so it also runs without the reference. */
  @Test
  void sectionNamesMatchSnapshot() {
    assertThat(names(RawRow.parameters())).isEqualTo(frozen("parameters"));
    assertThat(names(RawRow.obsolete())).isEqualTo(frozen("removed"));
  }

  @Test
  void parameterNamesMatchReference() {
    List<String> reference =
        ReferenceRow.all(reference()).stream().map(ReferenceRow::toString).toList();
    assertThat(reference).hasSizeGreaterThan(240).doesNotHaveDuplicates();
    assertThat(
            RawRow.parameters().stream()
                .filter(row -> !row.context().equals(NOT_IN_A_TABLE))
                .filter(row -> !row.has("since 8.1.2.2")) // The reference is of 8.1.2.0.
                .map(RawRow::toString))
        .containsExactlyInAnyOrderElementsOf(reference);
  }

  @Test
  void rowsMatchReference() {
    Map<String, RawRow> rows =
        RawRow.parameters().stream()
            .collect(Collectors.toMap(RawRow::toString, Function.identity()));
    List<ReferenceRow> reference = ReferenceRow.all(reference());
    assertThat(reference).isNotEmpty();
    for (ReferenceRow expected : reference) {
      RawRow row = Objects.requireNonNull(rows.get(expected.toString()), expected.toString());
      assertThat(expected.hasDefault(row.defaultValue())).as("default of %s", expected).isTrue();
      assertThat(row.setConfig()).as("set-config of %s", expected).isEqualTo(expected.setConfig());
      assertThat(row.cells().get(4)).as("edition of %s", expected).isEqualTo(expected.edition());
      if (!row.isEnterprise()) {
        assertThat(row.form()).as("form of %s", expected).isEqualTo(expected.form());
        assertThat(row.cells().get(5)).as("traits of %s", expected).contains(expected.repeated());
        expected
            .range()
            .ifPresent(range -> assertThat(range(row)).as("range of %s", expected).contains(range));
      }
      if (row.form().equals("enum")) {
        assertThat(row.accepted()).as("values of %s", expected).isEqualTo(expected.values());
      }
    }
  }

  private static Optional<List<BigInteger>> range(RawRow row) {
    String[] words = row.cells().getFirst().split(" ");
    NumberRange bounds = NumberRange.parse(words[words.length - 1]);
    return Optional.of(List.of(bounds.min(), bounds.max()));
  }

  @Test
  void removedParametersMatchReference() {
    assertThat(RawRow.obsolete().stream().map(row -> row + ": " + row.cells().get(1)))
        .containsExactlyInAnyOrderElementsOf(ReferenceRow.obsolete(reference()));
  }

  @Test
  void versionSupportMatchesReference() {
    Map<String, Map<String, Boolean>> expected = ReferenceRow.sinceWhen(reference());
    // The reference table also lists commands.
    expected.keySet().retainAll(RawRow.parameters().stream().map(RawRow::name).toList());
    assertThat(expected.keySet()).contains("tomb-raider-unmark-threads", "apply-ttl-reductions");
    expected.forEach(
        (name, versions) ->
            versions.forEach(
                (version, known) ->
                    assertThat(knows(version, name)).as("%s %s", version, name).isEqualTo(known)));
  }

  private static boolean knows(String version, String name) {
    ParameterTable table = ParameterTable.of(ServerVersion.parse(version).orElseThrow());
    return table.parameters().stream()
        .anyMatch(one -> one.name().equals(name) && table.supports(one.since()));
  }

  private static Path reference() {
    Optional<Path> file = ReferenceRow.file();
    assumeTrue(file.isPresent(), "the reference is not available");
    return file.orElseThrow();
  }

  private static Map<String, String> names(List<RawRow> rows) {
    TreeMap<String, TreeSet<String>> names = new TreeMap<>();
    rows.forEach(row -> names.computeIfAbsent(row.context(), _ -> new TreeSet<>()).add(row.name()));
    TreeMap<String, String> joined = new TreeMap<>();
    names.forEach((context, all) -> joined.put(context, all.size() + " " + String.join(" ", all)));
    return joined;
  }

  private static Map<String, String> frozen(String kind) {
    try (InputStream in = CompleteTableTest.class.getResourceAsStream(FROZEN)) {
      String text =
          new String(Objects.requireNonNull(in, FROZEN).readAllBytes(), StandardCharsets.UTF_8);
      return text.lines()
          .filter(line -> line.startsWith(kind + " "))
          .map(line -> line.split(" ", 3))
          .collect(Collectors.toMap(words -> words[1], words -> words[2]));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
