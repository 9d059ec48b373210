package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.UnreadableTextException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.admission.rules.ResourceKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of the files that a user names; {@code -} is what comes in.
 *
 * @param unusable why a file or an object of one cannot be used, a line each
 */
public record InputFiles(List<ParsedResource> objects, List<String> unusable) {
  private static final String INPUT = "-";
  private static final String GROUP = "acko.io/";
  private static final int MOST_TOLD = 5;

  private static final String KINDS =
      Stream.of(ResourceKind.values()).map(ResourceKind::text).collect(Collectors.joining(" or "));
  private static final String OURS = "apiVersion: acko.io/v1alpha1 and kind: " + KINDS;

  public InputFiles {
    objects = List.copyOf(objects);
    unusable = List.copyOf(unusable);
  }

  /** The objects of files every one of which can be used. */
  public static List<ParsedResource> read(List<String> names, InputStream input) {
    InputFiles all = look(names, input);
    all.requireUsable();
    return all.objects();
  }

  /** What can be used, and why the rest cannot: one bad file hides nothing of the others. */
  public static InputFiles look(List<String> names, InputStream input) {
    List<ParsedResource> objects = new ArrayList<>();
    List<String> unusable = new ArrayList<>();
    for (String name : names) {
      try {
        for (ParsedResource one : documents(name, input)) {
          faultOfKind(one).ifPresentOrElse(unusable::add, () -> objects.add(one));
        }
      } catch (UsageException bad) {
        unusable.add(String.valueOf(bad.getMessage()));
      }
    }
    return new InputFiles(objects, unusable);
  }

  public void requireUsable() {
    if (!unusable.isEmpty()) {
      throw new UsageException(String.join(System.lineSeparator(), unusable));
    }
  }

  /** The documents of a file, of whatever kind. */
  public static List<ParsedResource> documents(String name, InputStream input) {
    try {
      return YamlCodec.read(name.equals(INPUT) ? "<stdin>" : name, text(name, input));
    } catch (UnreadableTextException broken) {
      throw new UsageException(String.valueOf(broken.getMessage()));
    }
  }

  /** What is there, for the message that something is not. */
  public static String told(List<ParsedResource> given) {
    List<String> kinds =
        given.stream().map(one -> one.kind() + "/" + one.name()).limit(MOST_TOLD).toList();
    return kinds.isEmpty()
        ? "nothing is in it"
        : "there is "
            + String.join(", ", kinds)
            + (given.size() > MOST_TOLD ? " and " + (given.size() - MOST_TOLD) + " more" : "");
  }

  /** A kind with a slip in it would be passed over as one of somebody else's. */
  private static Optional<String> faultOfKind(ParsedResource given) {
    for (String field : List.of("apiVersion", "kind")) {
      if (given.object().text(field).filter(text -> !text.isBlank()).isEmpty()) {
        return Optional.of(given.place("") + ": " + field + " is missing; ours have " + OURS);
      }
    }
    return given.apiVersion().startsWith(GROUP) && OfflineValidator.kind(given).isEmpty()
        ? Optional.of(
            given.place("kind") + ": '" + given.kind() + "' is no kind of acko.io; write " + KINDS)
        : Optional.empty();
  }

  private static String text(String name, InputStream input) {
    try {
      if (name.equals(INPUT)) {
        return new String(input.readAllBytes(), StandardCharsets.UTF_8);
      }
      if (name.isBlank()) {
        throw new UsageException("the name of a file is empty; write one, or - for standard input");
      }
      Path file = Path.of(name);
      if (Files.isDirectory(file)) {
        throw new UsageException(
            name + " is a directory; name its files, such as " + name + "/*.yaml");
      }
      if (!Files.exists(file)) {
        throw new UsageException(name + " does not exist");
      }
      return Files.readString(file);
    } catch (CharacterCodingException noText) {
      throw new UsageException(name + " is no text in UTF-8");
    } catch (InvalidPathException noName) {
      throw new UsageException(
          "'" + name + "' cannot be the name of a file: " + noName.getReason());
    } catch (IOException unreadable) {
      throw new UsageException(name + " cannot be read: " + unreadable);
    }
  }
}
