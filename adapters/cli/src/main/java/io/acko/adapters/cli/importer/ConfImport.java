package io.acko.adapters.cli.importer;

import io.acko.adapters.crd.yaml.LineIndex;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of importing an {@code aerospike.conf}.
 *
 * @param cluster the AerospikeCluster; it passes validation unless a note is an error
 * @param notes in the order of their lines
 */
public record ConfImport(JsonObject cluster, List<Note> notes) {
  /**
   * The oldest server that can be imported. The settings and defaults of older servers are not
   * known.
   */
  public static final int OLDEST_MAJOR_VERSION = 4;

  private static final String CONFIG = "spec.aerospikeConfig";

  /** A decision, warning or error. Its line is 0 if it concerns the whole cluster. */
  public record Note(int line, String text, boolean isError) {}

  /**
   * The inputs of an import that the file does not contain.
   *
   * @param size empty to derive it from the file
   * @param deviceBytes the size of each old raw device; required if the file names one
   * @param serverVersion the major and minor version of the old server
   */
  public record Options(
      String name,
      Optional<Integer> size,
      String image,
      Optional<Long> deviceBytes,
      Optional<ServerVersion> serverVersion) {}

  /** Imports a file. The result is unknown if the file has a syntax error. */
  public static Reading<ConfImport> of(String text, Options options) {
    String masked = Placeholders.mask(text);
    return switch (ConfParser.parse(masked)) {
      case Reading.Known<ConfFile>(var file) ->
          new Reading.Known<>(of(ConfEntry.root(file, masked), options));
      case Reading.Unknown<ConfFile>(String why) -> new Reading.Unknown<>(Placeholders.unmask(why));
    };
  }

  private static ConfImport of(ConfEntry root, Options options) {
    ConfTranslator translator = new ConfTranslator(root, options);
    List<Note> notes = new ArrayList<>(translator.notes());
    NavigableMap<String, Integer> lines = new TreeMap<>();
    JsonObject spec = translator.spec(toJson(root, CONFIG, lines));
    JsonObject cluster =
        JsonObject.ofTexts(Map.of("apiVersion", "acko.io/v1alpha1", "kind", "AerospikeCluster"))
            .with("metadata", JsonObject.of("name", options.name()))
            .with("spec", spec);

    ParsedResource printed = new ParsedResource("", cluster, LineIndex.NONE);
    new OfflineValidator(List.of())
        .validate(printed, ValidatedResourceKind.CLUSTER, Optional.empty()).problems().stream()
            .map(one -> note(lineOf(one.path(), lines), one))
            .filter(note -> !translator.hasRejected(note.line()))
            .forEach(notes::add);
    notes.sort(Comparator.comparingInt(Note::line));
    return new ConfImport(cluster, notes);
  }

  /**
   * Converts a validation finding to a note.
   *
   * <p>Validation normally leaves it to the server to accept or reject an unknown setting. The
   * import reports an error instead, because in an existing file the setting is more likely
   * obsolete than new. Also, for a new cluster the operator starts no preflight pod that would test
   * the setting first.
   */
  private static Note note(int line, ValidationFinding finding) {
    if (!finding.rule().equals(ConfigValidationResult.LEFT_TO_SERVER)) {
      return new Note(line, Placeholders.unmask(finding.text()), finding.isError());
    }
    String text =
        "%s: unknown setting or value; correct or remove the line, and add it to the manifest afterwards if the new server supports it"
            .formatted(finding.path());
    return new Note(line, text, /* isError= */ true);
  }

  /** Returns the line of a setting, or the line of its section if the setting is missing. */
  private static int lineOf(String path, NavigableMap<String, Integer> lines) {
    return lines.descendingKeySet().stream()
        .filter(path::startsWith)
        .findFirst()
        .map(lines::get)
        .orElse(0);
  }

  /** Converts a section, and records the line of each path in it. */
  private static JsonObject toJson(ConfEntry section, String path, Map<String, Integer> lines) {
    JsonObject json = JsonObject.EMPTY;
    for (ConfEntry entry : section.children()) {
      boolean named = entry.isSection() && List.of("namespace", "set").contains(entry.name());
      boolean listed = named || List.of("file", "device").contains(entry.name());
      String key = named ? entry.name() + "s" : entry.name();
      List<JsonValue> items = new ArrayList<>(json.list(key).items());
      String inner = path + "." + key + (listed ? "[" + items.size() + "]" : "");
      lines.put(inner, entry.line());
      items.add(entry.isSection() ? toJson(entry, inner, lines) : scalar(entry.value()));
      json = json.overlaidBy(JsonObject.of(key, listed ? JsonArray.of(items) : items.getLast()));
    }
    String label = section.name().equals("storage-engine") ? "type" : "name";
    return section.value().isEmpty() ? json : json.with(label, JsonValue.of(section.value()));
  }

  private static JsonValue scalar(String text) {
    return text.matches("true|false|0|[1-9]\\d{0,14}")
        ? JsonParser.parse(text).orElseThrow()
        : JsonValue.of(text);
  }
}
