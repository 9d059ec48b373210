package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.InputText;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources in the files that a user names. The name {@code -} means standard input.
 *
 * @param errors one error message per invalid file or document
 */
public record InputFiles(List<ParsedResource> objects, List<String> errors) {
  private static final String INPUT = "-";
  private static final String GROUP = "acko.io/";
  private static final int MAX_LISTED = 5;
  private static final int MAX_ERRORS_PER_FILE = 20;

  private static final String KINDS =
      Stream.of(ValidatedResourceKind.values())
          .map(ValidatedResourceKind::text)
          .collect(Collectors.joining(", ", "one of ", ""));
  private static final String EXPECTED_TYPE = "apiVersion: acko.io/v1alpha1 and kind: " + KINDS;

  public InputFiles {
    objects = List.copyOf(objects);
    errors = List.copyOf(errors);
  }

  /**
   * Reads files.
   *
   * @throws UsageException if any of them is invalid
   */
  public static List<ParsedResource> read(List<String> names, InputStream input) {
    InputFiles all = readLeniently(names, input);
    all.requireValid();
    return all.objects();
  }

  /** Reads files and collects errors, so that one invalid file does not hide the others. */
  public static InputFiles readLeniently(List<String> names, InputStream input) {
    List<ParsedResource> objects = new ArrayList<>();
    List<String> unusable = new ArrayList<>();
    for (String name : names) {
      List<String> errors = new ArrayList<>();
      try {
        for (ParsedResource one : documents(name, input)) {
          ForeignDocuments.error(one)
              .or(() -> kindError(one))
              .ifPresentOrElse(errors::add, () -> objects.add(one));
        }
      } catch (UsageException bad) {
        errors.add(String.valueOf(bad.getMessage()));
      }
      errors.stream().limit(MAX_ERRORS_PER_FILE).forEach(unusable::add);
      if (errors.size() > MAX_ERRORS_PER_FILE) {
        unusable.add(
            "%s: %s documents in all are invalid; check that it is the right file"
                .formatted(label(name), errors.size()));
      }
    }
    return new InputFiles(objects, unusable);
  }

  public void requireValid() {
    if (!errors.isEmpty()) {
      throw new UsageException(errors);
    }
  }

  /** Returns all documents of a file, of any kind. */
  public static List<ParsedResource> documents(String name, InputStream input) {
    try {
      return YamlCodec.read(label(name), text(name, input));
    } catch (InvalidYamlException broken) {
      throw new UsageException(String.valueOf(broken.getMessage()));
    }
  }

  /** Returns the name of a file for messages. */
  public static String label(String name) {
    return name.equals(INPUT) ? "<stdin>" : name;
  }

  /** Lists resources for a "not found" message. */
  public static String describe(List<ParsedResource> given) {
    List<String> kinds =
        given.stream().map(one -> one.kind() + "/" + one.name()).limit(MAX_LISTED).toList();
    return kinds.isEmpty()
        ? "found no objects"
        : "found "
            + String.join(", ", kinds)
            + (given.size() > MAX_LISTED ? " and " + (given.size() - MAX_LISTED) + " more" : "")
            + ForeignDocuments.advice(given).map(". "::concat).orElse("");
  }

  /**
   * Reports a missing or misspelled kind or API group, which would otherwise be skipped as a
   * foreign resource.
   */
  static Optional<String> kindError(ParsedResource given) {
    for (String field : List.of("apiVersion", "kind")) {
      if (given.object().text(field).filter(text -> !text.isBlank()).isEmpty()) {
        return Optional.of(
            given.location("") + ": " + field + " is missing; expected " + EXPECTED_TYPE);
      }
    }
    return given.apiVersion().startsWith(GROUP) && OfflineValidator.kind(given).isEmpty()
        ? Optional.of(
            given.location("kind")
                + ": '"
                + given.kind()
                + "' is not a kind in acko.io; use "
                + KINDS)
        : MisspelledGroup.error(given);
  }

  /** Reads a file, or standard input for {@code -}, as {@link InputText} describes. */
  public static String text(String name, InputStream input) {
    try {
      if (name.equals(INPUT)) {
        return InputText.read(label(name), input);
      }
      if (name.isBlank()) {
        throw new UsageException("the file name is empty; specify a file, or - for standard input");
      }
      Path file = Path.of(name);
      if (Files.isDirectory(file)) {
        throw new UsageException(
            name + " is a directory; specify its files, such as " + name + "/*.yaml");
      }
      if (!Files.exists(file)) {
        throw new UsageException(name + " does not exist");
      }
      try (InputStream bytes = Files.newInputStream(file)) {
        return InputText.read(name, bytes);
      }
    } catch (InvalidYamlException tooLarge) {
      throw new UsageException(String.valueOf(tooLarge.getMessage()));
    } catch (InvalidPathException noName) {
      throw new UsageException("'" + name + "' is not a valid file name: " + noName.getReason());
    } catch (IOException unreadable) {
      throw new UsageException(name + " cannot be read: " + unreadable);
    }
  }
}
