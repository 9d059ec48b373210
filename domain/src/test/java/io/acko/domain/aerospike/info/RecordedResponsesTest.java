package io.acko.domain.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Parses responses recorded from a real server. */
class RecordedResponsesTest {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /** Matches a command, but not the alternative parameters listed with it. */
  private static final Pattern COMMAND = Pattern.compile("(?!network)[a-z-]+(?:[:/;].*)?");

  static Stream<RecordedResponse> answers() {
    return RecordedResponse.all().stream();
  }

  @ParameterizedTest
  @MethodSource("answers")
  void parsesRecordedResponse(RecordedResponse row) {
    assertThat(ResponseNotation.of(CommandsByText.of(row.command()).read(row.raw()), row))
        .isEqualTo(row.meaning());
  }

  @ParameterizedTest
  @MethodSource("answers")
  void errorIsNeverParsedAsValue(RecordedResponse row) {
    if (row.meaning().startsWith("refused")) {
      for (RecordedResponse other : RecordedResponse.all()) {
        assertThat(CommandsByText.of(other.command()).read(row.raw()))
            .isInstanceOf(InfoResponse.Rejected.class);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("answers")
  void onlyUnusedResponsesAreUnparsedWithReason(RecordedResponse row) {
    boolean isText = row.meaning().equals("text");
    assertThat(isText && CommandsByText.isTyped(row.command())).isFalse();
    assertThat(row.whyText().isBlank()).isEqualTo(!isText);
  }

  @ParameterizedTest
  @MethodSource("answers")
  void rejectsResponseOfWrongType(RecordedResponse row) {
    List<String> others =
        switch (row.meaning().split(" ", 2)[0]) {
          case "version" -> List.of("", "8", "eight", "8.", "v8.1");
          case "hex" -> List.of("", "XYZ", "0x1", "A1 B2", "11112222333344445");
          case "word" -> List.of("", " ");
          default -> List.of();
        };
    for (String other : others) {
      assertThat(CommandsByText.of(row.command()).read(other))
          .as(other)
          .isInstanceOf(InfoResponse.Unparsable.class);
    }
  }

  @Test
  void everyOperatorCommandHasRecordedResponse() {
    Set<InfoCommand<?>> read =
        answers().map(row -> CommandsByText.of(row.command())).collect(Collectors.toSet());
    assertThat(read)
        .contains(
            InfoCommands.BUILD,
            InfoCommands.NODE,
            InfoCommands.CLUSTER_NAME,
            InfoCommands.NAMESPACES,
            InfoCommands.SERVICE_CLEAR_STD,
            InfoCommands.SERVICES_ALUMNI_RESET,
            InfoCommands.STATISTICS,
            InfoCommands.PARTITION_GENERATION,
            InfoCommands.RECLUSTER);
  }

  @Test
  void tableCoversAllMeasurements() throws IOException {
    Optional<Path> measurements = measurements();
    assumeTrue(measurements.isPresent(), "the measurements are not available");
    String text = Files.readString(measurements.orElseThrow());
    String commands = text.substring(text.indexOf("## 2. "), text.indexOf("## 4. "));
    Stream<String> refusedAlways = codes(commands.substring(commands.indexOf("### 3.8 ")));
    Set<String> commandsInReference =
        names(
            Stream.concat(column(commands, 1), refusedAlways)
                .filter(code -> COMMAND.matcher(code).matches()));
    assertThat(commandsInReference).hasSizeGreaterThan(100);
    commandsInReference.removeAll(names(answers().map(RecordedResponse::command)));
    assertThat(commandsInReference).as("commands without a recorded response").isEmpty();

    List<String> raw = answers().map(RecordedResponse::raw).toList();
    assertThat(codes(commands).filter(RecordedResponsesTest::isError))
        .as("errors missing from the table")
        .allMatch(raw::contains);
    assertThat(column(commands, 2).filter(RecordedResponsesTest::isVerbatim))
        .as("responses missing from the table")
        .allMatch(code -> raw.stream().anyMatch(answer -> answer.contains(code)));

    Set<String> rows =
        answers()
            .map(row -> "| `" + row.command() + "` | `" + row.raw() + "` |")
            .collect(Collectors.toSet());
    assertThat(commands.lines().filter(line -> line.startsWith("| `set-config:")))
        .as("set-config commands missing from the table")
        .allMatch(line -> rows.contains(line) || line.matches(".*(X=V|…).*"));
  }

  private static boolean isError(String code) {
    return code.matches("ERROR:\\d*:[^…]+") && !code.contains("CODE") && !code.endsWith(":text");
  }

  /** Excludes abbreviated responses and those with placeholders. */
  private static boolean isVerbatim(String code) {
    return Stream.of("…", "GENERATION", "NAME:UNIT", "/NS").noneMatch(code::contains);
  }

  private static Stream<String> column(String text, int number) {
    return text.lines()
        .filter(line -> line.startsWith("| `"))
        .map(line -> line.replace("\\|", "\u0001").split("\\|"))
        .filter(cells -> cells.length > number)
        .flatMap(cells -> codes(cells[number].replace('\u0001', '|')));
  }

  private static Set<String> names(Stream<String> commands) {
    return commands
        .map(command -> command.split("[:/;]", 2)[0])
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<String> codes(String text) {
    return CODE.matcher(text).results().map(found -> found.group(1));
  }

  private static Optional<Path> measurements() {
    return Stream.iterate(
            Path.of("").toAbsolutePath(), path -> path != null, path -> path.getParent())
        .map(path -> path.resolve("shared/reference/aerospike-info-protocol.md"))
        .filter(Files::exists)
        .findFirst();
  }
}
