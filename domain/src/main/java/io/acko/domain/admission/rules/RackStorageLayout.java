package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigStanza;
import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.failure.Finding;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the servers of one rack keep data, beside the volumes that the rack's pods have.
 *
 * @param rack the rack's place in the list
 * @param root the rack's configuration as it is read
 */
record RackStorageLayout(ValidationInput subject, int rack, ConfigStanza root, Storage storage) {
  private static final String ENGINE = "storage-engine";

  /** A file, a device, or a directory that the configuration names. */
  record Place(String path, String name) {}

  /** Those of every rack. */
  static Stream<RackStorageLayout> of(ValidationInput subject) {
    return IntStream.range(0, subject.configuration().reviews().size())
        .mapToObj(
            i ->
                new RackStorageLayout(
                    subject,
                    i,
                    subject.configuration().reviews().get(i).stanza(),
                    subject.cluster().storageOf(subject.cluster().racks().get(i))));
  }

  /** Whether the volumes are all there: a template that is not known may add one. */
  boolean isKnown() {
    return !storage.volumes().isEmpty() || subject.isWhole();
  }

  /** The storage engines of all namespaces. */
  List<ConfigStanza> engines() {
    return root.stanzas("namespace").stream()
        .flatMap(namespace -> namespace.stanzas(ENGINE).stream())
        .toList();
  }

  /** Everything that engines name under a parameter, {@code file} or {@code device}. */
  List<Place> places(String parameter) {
    return engines().stream().flatMap(engine -> places(engine, parameter).stream()).toList();
  }

  List<Place> places(ConfigStanza engine, String parameter) {
    List<Place> places = new ArrayList<>();
    for (ConfigValue entry : engine.entries(parameter)) {
      entry.words().forEach(word -> places.add(new Place(path(entry.path()), word)));
    }
    return places;
  }

  /** The path of something in the configuration, below the resource. */
  String path(String inConfiguration) {
    return subject.configuration().path(rack, inConfiguration);
  }

  /** What the rack's servers read under a name, below one section after the other. */
  Optional<ConfigValue> entry(List<String> sections, String name) {
    Optional<ConfigStanza> at = Optional.of(root);
    for (String section : sections) {
      at = at.flatMap(stanza -> stanza.stanza(section));
    }
    return at.flatMap(stanza -> stanza.entry(name));
  }

  /** Whether a server could ever run with a value: one that was always wrong may be mended. */
  boolean couldRun(ConfigValue entry) {
    return Finding.errors(subject.said()).stream()
        .noneMatch(one -> one.path().equals(path(entry.path())));
  }

  /** Returns the subsections of {@code network} with this name, such as {@code service}. */
  Stream<ConfigStanza> network(String name) {
    return root.stanzas("network").stream().flatMap(network -> network.stanzas(name).stream());
  }

  /** Whether the server finds a raw device under a name. */
  boolean hasDevice(String name) {
    return storage.volumes().stream()
            .anyMatch(volume -> volume.isBlock() && volume.mount().equals(name))
        || storage.holding(name).filter(RackStorageLayout::isOfHost).isPresent();
  }

  private static boolean isOfHost(Volume volume) {
    return volume.source() instanceof VolumeSource.PassedThrough(String field, _)
        && field.equals("hostPath");
  }

  /** The bytes that an engine may come to hold in files, all of them together. */
  BigInteger fileBytes(ConfigStanza engine) {
    return engine.number("filesize", 0).multiply(BigInteger.valueOf(places(engine, "file").size()));
  }
}
