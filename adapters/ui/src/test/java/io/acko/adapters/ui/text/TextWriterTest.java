package io.acko.adapters.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextWriterTest {
  private final StringWriter out = new StringWriter();

  @ParameterizedTest
  @ValueSource(ints = {30, 60, 100, 200})
  void wrapsLinesAtWidth(int width) {
    TextWriter writer = new TextWriter(new PrintWriter(out, true), width);
    String text = "a tired person reads short lines ".repeat(9);
    writer.item("  1  ", text);
    writer.text("    ", text);
    writer.entry("word", text);
    writer.table("  ", List.of(List.of("a", "b", text), List.of("long", "b", "c")));

    assertThat(out.toString().lines()).allMatch(line -> line.length() <= Math.max(width, 40));
    assertThat(out.toString()).doesNotContain(" \n");
  }

  @Test
  void doesNotSplitLongWords() {
    assertThat(TextWriter.wrap("see spec.aerospikeConfig.namespaces now", 10))
        .containsExactly("see", "spec.aerospikeConfig.namespaces", "now");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubectl taint node c node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
        "kubectl annotate --overwrite -n db asc demo acko.io/allow-data-loss=a,b@12",
        "acko force-reconcile demo -n db"
      })
  void keepsCommandOnOneLine(String command) {
    assertThat(TextWriter.wrap("shut it down and run: " + command, 24))
        .containsExactly("shut it down and run:", command);
    assertThat(TextWriter.wrap("run: " + command + "; the text after it wraps as usual", 24))
        .containsExactly("run:", command + ";", "the text after it wraps", "as usual");
  }

  @ParameterizedTest
  @CsvSource({
    "PT5S, 5 s ago",
    "PT90S, 90 s ago",
    "PT2M, 2 min ago",
    "PT119M, 119 min ago",
    "PT2H, 2 h ago",
    "PT2H10M, 2 h 10 min ago",
    "P3D, 3 days ago",
    "PT-12M, in 12 min"
  })
  void formatsRelativeTimes(Duration since, String words) {
    Instant now = Instant.parse("2026-06-01T12:00:00Z");

    assertThat(RelativeTime.of(now.minus(since), now)).isEqualTo(words);
    assertThat(RelativeTime.of(now.minus(since).toString(), now)).isEqualTo(words);
  }

  @Test
  void returnsInvalidTimestampUnchanged() {
    assertThat(RelativeTime.of("yesterday", Instant.EPOCH)).isEqualTo("yesterday");
  }
}
