package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One rack as the validation rules see it: its parsed Aerospike configuration and the volumes of
 * its pods. Rules also use this record to read settings that are unrelated to storage.
 *
 * @param rack the index of the rack in the list of racks, not its ID
 * @param root the rack's parsed configuration
 */
record RackStorageLayout(
    ValidationInput input, int rack, ParsedConfigSection root, Storage storage) {
  private static final String ENGINE = "storage-engine";

  /**
   * A file, device or directory that the Aerospike configuration names.
   *
   * @param path the path of the spec field that names it
   * @param name its path in the container, such as {@code /opt/aerospike/data/test.dat}
   */
  record DataPath(String path, String name) {
    RuleMatch match(Object... more) {
      return RuleMatch.of(path, JsonValue.of(name), more);
    }
  }

  /** Returns the layout of each rack. */
  static Stream<RackStorageLayout> of(ValidationInput subject) {
    return IntStream.range(0, subject.configuration().results().size())
        .mapToObj(
            i ->
                new RackStorageLayout(
                    subject,
                    i,
                    subject.configuration().results().get(i).stanza(),
                    subject.cluster().storageOf(subject.cluster().racks().get(i))));
  }

  /**
   * Returns a function that runs the check on every rack. If several racks share an invalid
   * setting, the setting is reported once.
   */
  static Function<ValidationInput, Stream<RuleMatch>> each(
      Function<RackStorageLayout, Stream<RuleMatch>> check) {
    return input -> of(input).flatMap(check).distinct();
  }

  /** Reports a value of the rack's configuration. */
  RuleMatch match(ConfigValue entry, Object... more) {
    return RuleMatch.of(path(entry.path()), JsonValue.of(entry.text()), more);
  }

  /** Returns the number of pods in the rack. */
  int pods() {
    return input.cluster().rackSizes().get(rack);
  }

  /**
   * Returns whether the volumes are known. They are unknown if the spec lists no volumes and its
   * template was not found, because the template may add a volume.
   */
  boolean isKnown() {
    return !storage.volumes().isEmpty() || input.isComplete();
  }

  /** Returns the storage engines of all namespaces. */
  List<ParsedConfigSection> engines() {
    return root.stanzas("namespace").stream()
        .flatMap(namespace -> namespace.stanzas(ENGINE).stream())
        .toList();
  }

  /** Returns the values of {@code file} or {@code device} in all storage engines. */
  List<DataPath> dataPaths(String parameter) {
    return engines().stream().flatMap(engine -> dataPaths(engine, parameter).stream()).toList();
  }

  List<DataPath> dataPaths(ParsedConfigSection engine, String parameter) {
    List<DataPath> places = new ArrayList<>();
    for (ConfigValue entry : engine.entries(parameter)) {
      entry.tokens().forEach(word -> places.add(new DataPath(path(entry.path()), word)));
    }
    return places;
  }

  /** Converts a path in the configuration to a path in the resource. */
  String path(String inConfiguration) {
    return input.configuration().path(rack, inConfiguration);
  }

  /** Returns the value of a parameter in the given nested sections. */
  Optional<ConfigValue> entry(List<String> sections, String name) {
    Optional<ParsedConfigSection> at = Optional.of(root);
    for (String section : sections) {
      at = at.flatMap(stanza -> stanza.stanza(section));
    }
    return at.flatMap(stanza -> stanza.entry(name));
  }

  /**
   * Returns whether the configuration validator has found no error in this value. Rules that forbid
   * changing a value skip an invalid old value, because no server has used it.
   */
  boolean isValid(ConfigValue entry) {
    return ValidationFinding.errors(input.configFindings()).stream()
        .noneMatch(one -> one.path().equals(path(entry.path())));
  }

  /** Returns the subsections of {@code network} with this name, such as {@code service}. */
  Stream<ParsedConfigSection> network(String name) {
    return root.stanzas("network").stream().flatMap(network -> network.stanzas(name).stream());
  }

  /** Returns whether a volume provides a block device at this path. */
  boolean hasDevice(String name) {
    return storage.deviceAt(name).isPresent()
        || storage.volumeContaining(name).filter(Volume::isHostPath).isPresent();
  }

  /** Returns the total size of an engine's files in bytes. */
  BigInteger fileBytes(ParsedConfigSection engine) {
    return engine
        .number("filesize", 0)
        .multiply(BigInteger.valueOf(dataPaths(engine, "file").size()));
  }
}
