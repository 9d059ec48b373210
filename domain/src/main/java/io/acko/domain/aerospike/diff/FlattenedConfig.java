package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A configuration as a map from parameter to canonical values.
 *
 * @param values the values of each parameter. A repeatable or unknown parameter keeps all its
 *     values. Any other parameter keeps only its last value
 */
record FlattenedConfig(Map<ParameterKey, List<String>> values, Set<SectionPath> sections) {

  static FlattenedConfig of(ConfFile conf, ParameterTable table) {
    FlattenedConfig config = new FlattenedConfig(new LinkedHashMap<>(), new LinkedHashSet<>());
    config.add(SectionPath.TOP, conf.items(), table);
    return config;
  }

  private void add(SectionPath sectionPath, List<ConfItem> items, ParameterTable table) {
    for (ConfItem item : items) {
      switch (item) {
        case ConfBlock block -> open(sectionPath, block, table);
        // A storage engine without parameters is written without braces.
        case ConfSetting(String name, List<String> words)
            when table.section(sectionPath.context(), name).isPresent() ->
            open(sectionPath, new ConfBlock(name, words, List.of()), table);
        case ConfSetting(String name, List<String> words) -> {
          Optional<ConfigParameter> parameter = table.parameter(sectionPath.context(), name);
          put(new ParameterKey(sectionPath, name), parameter, words);
        }
      }
    }
  }

  private void open(SectionPath sectionPath, ConfBlock block, ParameterTable table) {
    SectionPath inner = sectionPath.inside(block, table);
    sections.add(inner);
    // The server may reject an unknown section even if it is empty. Such a section is stored like
    // a parameter, so that a comparison of two configurations notices it.
    if (block.items().isEmpty() && table.section(sectionPath.context(), block.name()).isEmpty()) {
      put(new ParameterKey(sectionPath, block.name()), Optional.empty(), block.label());
    }
    add(inner, block.items(), table);
  }

  private void put(ParameterKey key, Optional<ConfigParameter> parameter, List<String> words) {
    String value =
        String.join(
            " ", parameter.map(known -> known.type().canonical(words)).orElse(List.copyOf(words)));
    boolean all = parameter.map(ConfigParameter::isRepeatable).orElse(true);
    List<String> merged = new ArrayList<>();
    if (all) {
      merged.addAll(values.getOrDefault(key, List.of()));
    }
    merged.add(value);
    values.put(key, List.copyOf(merged));
  }

  Optional<String> value(ParameterKey key) {
    return Optional.ofNullable(values.get(key)).map(all -> String.join(", ", all));
  }

  boolean has(ParameterKey key) {
    return values.containsKey(key);
  }
}
