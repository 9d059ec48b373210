package io.acko.domain.backup.job;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.backup.store.BackupData;
import io.acko.domain.spec.RelativePath;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The definition of a user-defined function (UDF) or a secondary index in an Aerospike backup file
 * ({@code .asb}). In its strings, each character stands for one byte of the file.
 */
sealed interface AsbDefinition {

  /**
   * Describes why the restore of a namespace must not use this definition; empty if the definition
   * is safe.
   */
  Optional<String> problem(String restoredNamespace);

  /** Returns this definition as an entry of a backup file, with its final line break. */
  String print();

  record Udf(String name, String content) implements AsbDefinition {

    /**
     * Returns whether the name of a UDF is safe to use. The name becomes a value in {@code
     * udf-put}, and then the name of a file on each server.
     */
    static boolean isValidName(String text) {
      return InfoText.isValue(text) && RelativePath.isSegment(text);
    }

    @Override
    public Optional<String> problem(String restoredNamespace) {
      return isValidName(text(name))
          ? Optional.empty()
          : Optional.of("the name of UDF " + BackupData.quoted(text(name)) + " is invalid");
    }

    @Override
    public String print() {
      return "* u L " + escaped(name) + " " + content.length() + " " + content + "\n";
    }
  }

  /**
   * A secondary index.
   *
   * @param kind {@code i} for an index on a bin, {@code e} for an index on an expression
   * @param base64 the index's context or expression in Base64; empty if the index has neither
   */
  record Index(
      String kind,
      String namespace,
      String set,
      String name,
      String collectionType,
      String bin,
      String valueType,
      String base64)
      implements AsbDefinition {

    @Override
    public Optional<String> problem(String restoredNamespace) {
      String index = "index " + BackupData.quoted(text(name));
      if (!text(namespace).equals(restoredNamespace)) {
        return Optional.of(index + " belongs to another namespace");
      }
      boolean valid =
          Stream.of(namespace, set, name, bin).allMatch(word -> InfoText.isValue(text(word)))
              && base64.matches("[A-Za-z0-9+/=]*");
      return valid ? Optional.empty() : Optional.of("the definition of " + index + " is invalid");
    }

    @Override
    public String print() {
      return "* %s %s %s %s %s 1 %s %s%s\n"
          .formatted(
              kind,
              escaped(namespace),
              escaped(set),
              escaped(name),
              collectionType,
              escaped(bin),
              valueType,
              base64.isEmpty() ? "" : " " + base64);
    }
  }

  private static String text(String bytes) {
    return new String(bytes.getBytes(ISO_8859_1), UTF_8);
  }

  private static String escaped(String word) {
    return word.replace("\\", "\\\\").replace(" ", "\\ ").replace("\n", "\\\n");
  }
}
