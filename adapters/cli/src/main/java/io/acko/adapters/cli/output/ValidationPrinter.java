package io.acko.adapters.cli.output;

import io.acko.adapters.ui.file.ValidationResult;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.List;

/**
 * Formats validation results as text or JSON.
 *
 * @param skipped objects of other kinds, as {@code Kind/name}
 */
public record ValidationPrinter(List<ValidationResult> all, List<String> skipped) {

  /** Prints every finding with its location, in file order. */
  public void print(TextWriter writer) {
    for (ValidationResult result : all) {
      String subject = result.resource().kind() + " " + result.resource().name();
      if (result.problems().isEmpty()) {
        writer.line(result.resource().location("") + "  ok  " + subject);
      }
      result.problems().forEach(remark -> print(writer, result, remark));
    }
    if (!skipped.isEmpty()) {
      writer.line("skipped: " + String.join(", ", skipped));
    }
    writer.section(summary());
    writer.flush();
  }

  private static void print(TextWriter writer, ValidationResult result, ValidationFinding remark) {
    writer.line(
        result.resource().location(remark.path())
            + "  "
            + (remark.isError() ? "error" : "warning")
            + "  "
            + remark.path());
    writer.text("    ", remark.message() + "  [" + remark.rule() + "]");
    writer.text("    ", "→ " + remark.fix());
  }

  /** Returns a line such as {@code 2 objects: 1 error, 3 warnings}. */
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

  /**
   * Returns the results as JSON. Scripts rely on its fields, so never rename or remove a field.
   *
   * @param valid whether the command succeeds
   * @param inputErrors why files or documents could not be validated
   */
  public JsonObject document(boolean valid, List<String> inputErrors) {
    return JsonObject.build()
        .put("valid", valid)
        .put("inputErrors", JsonArray.ofTexts(inputErrors))
        .put("errors", all.stream().mapToLong(ValidationResult::errors).sum())
        .put("warnings", all.stream().mapToLong(ValidationResult::warnings).sum())
        .put("objects", JsonArray.of(all.stream().map(ValidationPrinter::objectDocument).toList()))
        .put("skipped", JsonArray.ofTexts(skipped))
        .build();
  }

  static JsonObject objectDocument(ValidationResult result) {
    List<JsonObject> findings =
        result.problems().stream()
            .map(
                remark ->
                    JsonObject.build()
                        .put("severity", remark.isError() ? "error" : "warning")
                        .put("rule", remark.rule())
                        .put("path", remark.path())
                        .put("line", result.resource().lines().of(remark.path()))
                        .put("value", remark.value())
                        .put("message", remark.message())
                        .put("fix", remark.fix())
                        .build())
            .toList();
    return JsonObject.build()
        .put("file", result.resource().file())
        .put("line", result.resource().lines().of(""))
        .put("kind", result.resource().kind())
        .put("name", result.resource().name())
        .put("namespace", result.resource().object().at("metadata", "namespace"))
        .put("findings", JsonArray.of(findings))
        .build();
  }
}
