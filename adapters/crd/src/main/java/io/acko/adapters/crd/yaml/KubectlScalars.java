package io.acko.adapters.crd.yaml;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * Gives unquoted values the types that kubectl gives them, which are mostly those of YAML 1.1.
 *
 * <p>For kubectl, {@code yes} is a boolean and {@code 0644} is the number 420, while the library
 * reads both as strings. On output, the same rules decide which strings need quotes. The rules were
 * observed with {@code kubectl label --local -o json}.
 */
final class KubectlScalars extends JsonSchema {
  private static final Pattern TRUE = Pattern.compile("y|Y|yes|Yes|YES|on|On|ON|true|True|TRUE");
  private static final Pattern FALSE =
      Pattern.compile("n|N|no|No|NO|off|Off|OFF|false|False|FALSE");
  private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");
  private static final Pattern INTEGER =
      Pattern.compile("(?i)[-+]?(0x[0-9a-f]+|0o[0-7]+|0b[01]+|\\d+)");
  private static final Pattern OCTAL = Pattern.compile("[-+]?0o?[0-7]+");
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d+)?");

  /** A longer text is beyond the range of kubectl's numbers, and would be slow to convert. */
  private static final int MAX_NUMBER_LENGTH = 400;

  @Override
  public ScalarResolver getScalarResolver() {
    return (text, isUnquoted) -> isUnquoted ? tag(text) : Tag.STR;
  }

  @Override
  public Map<Tag, ConstructNode> getSchemaTagConstructors() {
    Map<Tag, ConstructNode> constructors = new HashMap<>(super.getSchemaTagConstructors());
    constructors.put(Tag.BOOL, node -> flag(text(node)));
    constructors.put(Tag.INT, node -> integer(digits(text(node)).toLowerCase(Locale.ROOT)));
    constructors.put(Tag.FLOAT, node -> Double.valueOf(digits(text(node))));
    constructors.put(
        Tag.BINARY,
        node -> new String(Base64.getMimeDecoder().decode(text(node)), StandardCharsets.UTF_8));
    return constructors;
  }

  private static Tag tag(String text) {
    if (text.length() > MAX_NUMBER_LENGTH) {
      return Tag.STR;
    }
    if (NULL.matcher(text).matches()) {
      return Tag.NULL;
    }
    if (TRUE.matcher(text).matches() || FALSE.matcher(text).matches()) {
      return Tag.BOOL;
    }
    String digits = digits(text);
    if (INTEGER.matcher(digits).matches()) {
      return Tag.INT;
    }
    boolean isDecimal =
        DECIMAL.matcher(digits).matches() && Double.isFinite(Double.parseDouble(digits));
    return isDecimal ? Tag.FLOAT : Tag.STR;
  }

  /**
   * Removes the underscores that group digits, as in {@code 1_000}. A text that starts with an
   * underscore is not a number.
   */
  private static String digits(String text) {
    return text.startsWith("_") ? text : text.replace("_", "");
  }

  private static boolean flag(String text) {
    if (!tag(text).equals(Tag.BOOL)) {
      throw new IllegalArgumentException("not a boolean");
    }
    return TRUE.matcher(text).matches();
  }

  private static BigInteger integer(String text) {
    if (text.length() > MAX_NUMBER_LENGTH) {
      throw new IllegalArgumentException("too long for a number");
    }
    if (text.contains("0x")) {
      return new BigInteger(text.replace("0x", ""), 16);
    }
    if (text.contains("0b")) {
      return new BigInteger(text.replace("0b", ""), 2);
    }
    return OCTAL.matcher(text).matches()
        ? new BigInteger(text.replace("0o", ""), 8)
        : new BigInteger(text);
  }

  private static String text(Node node) {
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    throw new IllegalArgumentException("not a scalar");
  }
}
