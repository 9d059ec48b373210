package io.acko.bootstrap.packaging;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An unpacked image in the {@code docker save} format.
 *
 * @param folder the directory of its manifest
 */
record ImageArchive(Path folder) {
  private static final JsonMapper JSON = new JsonMapper();

  /** Returns the container configuration. */
  JsonNode config() throws IOException {
    return json(folder.resolve(manifest().path("Config").asString()));
  }

  /** Returns the layers, base layer first. */
  List<Path> layers() throws IOException {
    return manifest()
        .path("Layers")
        .valueStream()
        .map(layer -> folder.resolve(layer.asString()))
        .toList();
  }

  static List<TarArchiveEntry> entries(Path layer) throws IOException {
    List<TarArchiveEntry> entries = new ArrayList<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            new GzipCompressorInputStream(new BufferedInputStream(Files.newInputStream(layer))))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        entries.add(entry);
      }
    }
    return entries;
  }

  private JsonNode manifest() throws IOException {
    return json(folder.resolve("manifest.json")).path(0);
  }

  private static JsonNode json(Path file) throws IOException {
    return JSON.readTree(Files.readString(file));
  }
}
