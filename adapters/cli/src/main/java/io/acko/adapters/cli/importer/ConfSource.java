package io.acko.adapters.cli.importer;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.ui.file.EmbeddedConf;
import io.acko.adapters.ui.file.ForeignDocuments;
import io.acko.adapters.ui.file.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@code aerospike.conf} in a user's file, which is either the whole file or a field in YAML.
 *
 * @param name what the line numbers of the text refer to, for error messages
 * @param options the user's options, completed with what the YAML states
 * @param notes say where the text and the completed options come from
 */
public record ConfSource(String name, String text, ConfImport.Options options, List<String> notes) {
  /**
   * Detects YAML by a document marker, a top-level key or the start of a JSON object. A plain
   * aerospike.conf has none of them.
   */
  private static final Pattern YAML =
      Pattern.compile("(?m)^(---|(- )?[\\w\"'.-]+:)(\\s|$)|^\uFEFF?\\{\\s*[\\w\"]+\\s*:");

  /**
   * Finds the configuration in the contents of a file.
   *
   * @throws UsageException if the file is YAML and does not hold exactly one configuration
   */
  public static ConfSource of(String file, String contents, ConfImport.Options given) {
    if (!YAML.matcher(contents).find()) {
      ConfText.requireImportable(file, contents);
      return new ConfSource(file, contents, given, List.of());
    }
    List<ParsedResource> documents = documents(file, contents);
    List<EmbeddedConf> copies = copiesOfOnlyConf(file, documents);
    EmbeddedConf conf = copies.getFirst();
    ConfText.requireImportable(file + ": " + conf.description(), conf.text());
    OldDeployment old = OldDeployment.of(copies, documents);
    List<String> notes = new ArrayList<>(old.notes(given));
    String origin = "read from " + conf.description();
    if (!isWrittenLineByLine(conf, contents)) {
      notes.addFirst(origin + "; line numbers count from the start of that value");
      return new ConfSource(
          file + ": " + conf.description(), conf.text(), old.complete(given), notes);
    }
    notes.addFirst(origin);
    // Prepend empty lines, so that each setting has the same line number as in the YAML file.
    return new ConfSource(file, "\n".repeat(conf.line()) + conf.text(), old.complete(given), notes);
  }

  private static List<ParsedResource> documents(String file, String contents) {
    try {
      return YamlCodec.read(file, contents);
    } catch (InvalidYamlException invalid) {
      List<String> errors = new ArrayList<>(List.of(String.valueOf(invalid.getMessage())));
      if (contents.contains("{{")) {
        errors.add(
            "If this file is a template of a chart, import the output of helm template instead");
      }
      throw new UsageException(errors);
    }
  }

  private static List<EmbeddedConf> copiesOfOnlyConf(String file, List<ParsedResource> documents) {
    List<EmbeddedConf> found = EmbeddedConf.in(documents);
    if (found.isEmpty()) {
      throw new UsageException(whyNone(file, documents));
    }
    if (found.stream().map(one -> one.text().strip()).distinct().count() == 1) {
      return found;
    }
    String places =
        found.stream()
            .map(one -> one.description() + " (line " + one.line() + ")")
            .collect(Collectors.joining(", "));
    throw new UsageException(
        "%s holds several configurations: %s; import a copy of the file that has only one of them"
            .formatted(file, places));
  }

  private static List<String> whyNone(String file, List<ParsedResource> documents) {
    List<String> vendor =
        documents.stream().flatMap(one -> ForeignDocuments.vendorError(one).stream()).toList();
    if (!vendor.isEmpty()) {
      return vendor;
    }
    if (documents.stream().anyMatch(one -> one.apiVersion().startsWith("acko.io/"))) {
      return List.of(
          file
              + " already holds an acko.io resource, which needs no import; check it with acko validate");
    }
    return List.of(
        file
            + " is YAML, and none of its values is an aerospike.conf with a namespace; import the file that the old server runs with, for example: kubectl exec POD -- cat /etc/aerospike/aerospike.conf | acko import -");
  }

  /**
   * Returns whether each line of the configuration is also a line of the YAML file, as in a {@code
   * |} block. This is not so in a quoted string with escaped line breaks.
   */
  private static boolean isWrittenLineByLine(EmbeddedConf conf, String contents) {
    List<String> lines = conf.text().lines().map(String::strip).toList();
    return contents
        .lines()
        .skip(conf.line())
        .limit(lines.size())
        .map(String::strip)
        .toList()
        .equals(lines);
  }
}
