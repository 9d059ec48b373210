package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A section of a parsed Aerospike configuration.
 *
 * @param context the path under which the parameter table lists the section's contents, such as
 *     {@code network/heartbeat}; empty for the root section
 * @param name the section name in {@code aerospike.conf}
 * @param label the tokens between the name and the opening brace, such as {@code test} in {@code
 *     namespace test}
 * @param path the position of the section in {@code aerospikeConfig}, such as {@code namespaces[0]}
 */
public record ParsedConfigSection(
    String context, String name, List<String> label, String path, List<ConfigElement> elements)
    implements ConfigElement {

  private static final Pattern DIGITS = Pattern.compile("\\d+");

  public ParsedConfigSection {
    label = List.copyOf(label);
    elements = List.copyOf(elements);
  }

  /** Returns the subsections with this name. */
  public List<ParsedConfigSection> stanzas(String key) {
    List<ParsedConfigSection> found = new ArrayList<>();
    for (ConfigElement node : elements) {
      if (node instanceof ParsedConfigSection stanza && stanza.name().equals(key)) {
        found.add(stanza);
      }
    }
    return List.copyOf(found);
  }

  /** Returns the first subsection with this name. */
  public Optional<ParsedConfigSection> stanza(String key) {
    return stanzas(key).stream().findFirst();
  }

  /** Returns all values of a parameter. */
  public List<ConfigValue> entries(String key) {
    List<ConfigValue> found = new ArrayList<>();
    for (ConfigElement node : elements) {
      if (node instanceof ConfigValue entry && entry.parameter().name().equals(key)) {
        found.add(entry);
      }
    }
    return List.copyOf(found);
  }

  /**
   * Returns the last value of a parameter. If a parameter is repeated, the server uses the last
   * value.
   */
  public Optional<ConfigValue> entry(String key) {
    List<ConfigValue> all = entries(key);
    return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
  }

  public boolean has(String key) {
    return entry(key).isPresent();
  }

  /** Returns the value of a parameter, if it is set to a number. */
  public Optional<BigInteger> number(String key) {
    return entry(key)
        .map(ConfigValue::canonical)
        .filter(text -> DIGITS.matcher(text).matches())
        .map(BigInteger::new);
  }

  /** Returns the numeric value of a parameter, or the given default. */
  public BigInteger number(String key, long defaultValue) {
    return number(key).orElse(BigInteger.valueOf(defaultValue));
  }

  /** Returns whether a parameter is set to true. */
  public boolean isTrue(String key) {
    return entry(key).map(ConfigValue::canonical).equals(Optional.of("true"));
  }

  /** Returns the user-defined name or the type of the section. */
  public String labelText() {
    return String.join(" ", label);
  }

  /** Converts the root section to the syntax tree of {@code aerospike.conf}. */
  public ConfFile conf() {
    return new ConfFile(items());
  }

  /** A storage engine without parameters is written without braces. */
  @Override
  public ConfItem item() {
    return elements.isEmpty() && name.equals(StorageEngine.SECTION)
        ? new ConfSetting(name, label)
        : new ConfBlock(name, label, items());
  }

  private List<ConfItem> items() {
    return elements.stream().map(ConfigElement::item).toList();
  }
}
