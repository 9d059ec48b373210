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
 * A file as values by place, each in the one way of writing it.
 *
 * @param values of a parameter that may stand once, the last; of others, all in order
 * @param spots every section, also those without a line
 */
record FlattenedConfig(Map<ParameterKey, List<String>> values, Set<SectionPath> spots) {

  static FlattenedConfig of(ConfFile conf, ParameterTable table) {
    FlattenedConfig lines = new FlattenedConfig(new LinkedHashMap<>(), new LinkedHashSet<>());
    lines.add(SectionPath.TOP, conf.items(), table);
    return lines;
  }

  private void add(SectionPath spot, List<ConfItem> items, ParameterTable table) {
    for (ConfItem item : items) {
      switch (item) {
        case ConfBlock block -> open(spot, block, table);
        // A type with nothing behind it stands without braces.
        case ConfSetting(String name, List<String> words)
            when table.section(spot.context(), name).isPresent() ->
            open(spot, new ConfBlock(name, words, List.of()), table);
        case ConfSetting(String name, List<String> words) -> {
          Optional<ConfigParameter> parameter = table.parameter(spot.context(), name);
          put(new ParameterKey(spot, name), parameter, words);
        }
      }
    }
  }

  private void open(SectionPath spot, ConfBlock block, ParameterTable table) {
    SectionPath inner = spot.inside(block, table);
    spots.add(inner);
    add(inner, block.items(), table);
  }

  private void put(ParameterKey line, Optional<ConfigParameter> parameter, List<String> words) {
    String value =
        String.join(
            " ", parameter.map(known -> known.form().canonical(words)).orElse(List.copyOf(words)));
    boolean all = parameter.filter(ConfigParameter::isRepeatable).isPresent();
    List<String> together = new ArrayList<>();
    if (all) {
      together.addAll(values.getOrDefault(line, List.of()));
    }
    together.add(value);
    values.put(line, List.copyOf(together));
  }

  Optional<String> value(ParameterKey line) {
    return Optional.ofNullable(values.get(line)).map(all -> String.join(", ", all));
  }

  boolean has(ParameterKey line) {
    return values.containsKey(line);
  }
}
