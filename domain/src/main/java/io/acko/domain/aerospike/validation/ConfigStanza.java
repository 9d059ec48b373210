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
 * A section as the spec gives it.
 *
 * @param context the table's context of what is inside; empty for the whole file
 * @param name the section's name in the file
 * @param label the words before its brace
 */
public record ConfigStanza(
    String context, String name, List<String> label, String path, List<ConfigElement> nodes)
    implements ConfigElement {

  private static final Pattern WHOLE = Pattern.compile("\\d+");

  public ConfigStanza {
    label = List.copyOf(label);
    nodes = List.copyOf(nodes);
  }

  /** The sections of this name inside. */
  public List<ConfigStanza> stanzas(String wanted) {
    List<ConfigStanza> found = new ArrayList<>();
    for (ConfigElement node : nodes) {
      if (node instanceof ConfigStanza stanza && stanza.name().equals(wanted)) {
        found.add(stanza);
      }
    }
    return List.copyOf(found);
  }

  /** The first section of this name inside. */
  public Optional<ConfigStanza> stanza(String wanted) {
    return stanzas(wanted).stream().findFirst();
  }

  /** The entries of this parameter. */
  public List<ConfigValue> entries(String wanted) {
    List<ConfigValue> found = new ArrayList<>();
    for (ConfigElement node : nodes) {
      if (node instanceof ConfigValue entry && entry.parameter().name().equals(wanted)) {
        found.add(entry);
      }
    }
    return List.copyOf(found);
  }

  /** The last entry of this parameter, which is the one that counts. */
  public Optional<ConfigValue> entry(String wanted) {
    List<ConfigValue> all = entries(wanted);
    return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
  }

  public boolean has(String wanted) {
    return entry(wanted).isPresent();
  }

  /** The number given for this parameter, if one is given and it is one. */
  public Optional<BigInteger> number(String wanted) {
    return entry(wanted)
        .map(ConfigValue::canonical)
        .filter(text -> WHOLE.matcher(text).matches())
        .map(BigInteger::new);
  }

  /** The number given for this parameter, or another. */
  public BigInteger number(String wanted, long otherwise) {
    return number(wanted).orElse(BigInteger.valueOf(otherwise));
  }

  /** Whether this parameter is given as true. */
  public boolean isTrue(String wanted) {
    return entry(wanted).map(ConfigValue::canonical).equals(Optional.of("true"));
  }

  /** The name the user gave it, or its type. */
  public String labelText() {
    return String.join(" ", label);
  }

  /** The tree of the file, if this is the whole file. */
  public ConfFile conf() {
    return new ConfFile(items());
  }

  /** A type with nothing behind it stands without braces. */
  @Override
  public ConfItem item() {
    return nodes.isEmpty() && name.equals(StorageEngine.SECTION)
        ? new ConfSetting(name, label)
        : new ConfBlock(name, label, items());
  }

  private List<ConfItem> items() {
    return nodes.stream().map(ConfigElement::item).toList();
  }
}
