package io.acko.adapters.cli.output;

import io.acko.adapters.ui.file.ValidationResult;
import io.acko.adapters.ui.file.ValidationResult.Remark;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.List;

/** What was found in files: for a person, and for a program. */
public final class ValidationPrinter {
  private final List<ValidationResult> all;
  private final List<String> notJudged;

  /**
   * @param notJudged objects of other kinds, as {@code Kind/name}
   */
  public ValidationPrinter(List<ValidationResult> all, List<String> notJudged) {
    this.all = List.copyOf(all);
    this.notJudged = List.copyOf(notJudged);
  }

  /** Every remark with its place, errors and warnings in the order of the files. */
  public void print(TextWriter paper) {
    for (ValidationResult judged : all) {
      String subject = judged.given().kind() + " " + judged.given().name();
      if (judged.remarks().isEmpty()) {
        paper.line(judged.given().place("") + "  ok  " + subject);
      }
      judged.remarks().forEach(remark -> print(paper, judged, remark));
    }
    if (!notJudged.isEmpty()) {
      paper.line("not looked at: " + String.join(", ", notJudged));
    }
    paper.blank();
    paper.line(summary());
    paper.flush();
  }

  private static void print(TextWriter paper, ValidationResult judged, Remark remark) {
    paper.line(
        judged.given().place(remark.path())
            + "  "
            + (remark.isError() ? "error" : "warning")
            + "  "
            + remark.path());
    paper.text("    ", remark.message() + "  [" + remark.rule() + "]");
    paper.text("    ", "→ " + remark.fix());
  }

  /** Such as {@code 2 objects: 1 error, 3 warnings}. */
  public String summary() {
    return counted(all.size(), "object")
        + ": "
        + counted(all.stream().mapToLong(ValidationResult::errors).sum(), "error")
        + ", "
        + counted(all.stream().mapToLong(ValidationResult::warnings).sum(), "warning");
  }

  static String counted(long number, String thing) {
    return number + " " + thing + (number == 1 ? "" : "s");
  }

  /** The same as one document. */
  public JsonObject document() {
    return JsonObject.build()
        .put("errors", all.stream().mapToLong(ValidationResult::errors).sum())
        .put("warnings", all.stream().mapToLong(ValidationResult::warnings).sum())
        .put("objects", JsonArray.of(all.stream().map(ValidationPrinter::document).toList()))
        .put("notJudged", JsonArray.ofTexts(notJudged))
        .build();
  }

  private static JsonObject document(ValidationResult judged) {
    List<JsonObject> findings =
        judged.remarks().stream()
            .map(
                remark ->
                    JsonObject.build()
                        .put("severity", remark.isError() ? "error" : "warning")
                        .put("rule", remark.rule())
                        .put("path", remark.path())
                        .put("line", judged.given().lines().of(remark.path()))
                        .put("value", remark.value())
                        .put("message", remark.message())
                        .put("fix", remark.fix())
                        .build())
            .toList();
    return JsonObject.build()
        .put("file", judged.given().file())
        .put("line", judged.given().lines().of(""))
        .put("kind", judged.given().kind())
        .put("name", judged.given().name())
        .put("findings", JsonArray.of(findings))
        .build();
  }
}
