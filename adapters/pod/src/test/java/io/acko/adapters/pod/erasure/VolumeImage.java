package io.acko.adapters.pod.erasure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.DataFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts between a volume and a JSON object with one entry for each file. A sparse file whose
 * name ends in {@code .raw} stands for a raw device. An entry has some of these fields:
 *
 * <ul>
 *   <li>{@code text}: all bytes of a file that a pod has written.
 *   <li>{@code serverData}: the cluster key in a data file or device that a server has written.
 *       {@link DataFiles} stands in for those bytes.
 *   <li>{@code notes}: the bytes that a pod has written into a device, by their offset.
 * </ul>
 */
final class VolumeImage {
  private static final long BLOCK_SIZE = 8 << 20;
  private static final int PAGE_SIZE = 4096;
  private static final List<Long> NOTE_OFFSETS = List.of(0L, BLOCK_SIZE - PAGE_SIZE);

  private VolumeImage() {}

  static JsonObject read(Path volume) throws IOException {
    JsonObject image = JsonObject.EMPTY;
    try (Stream<Path> files = Files.list(volume)) {
      for (Path file : files.toList()) {
        image = image.with(file.getFileName().toString(), entry(file));
      }
    }
    return image;
  }

  static void restore(JsonObject image, Path volume) throws IOException {
    for (Map.Entry<String, JsonValue> file : image.entries().entrySet()) {
      Path path = volume.resolve(file.getKey());
      JsonObject entry = file.getValue().asMap();
      Files.writeString(path, entry.text("text").orElse(""), ISO_8859_1);
      if (isDevice(path)) {
        write(path, 3 * BLOCK_SIZE - 1, new byte[1]);
      }
      if (entry.has("serverData")) {
        writeServerData(path, entry.text("serverData").orElseThrow());
      }
      for (Map.Entry<String, String> note : entry.map("notes").texts().entrySet()) {
        write(path, Long.parseLong(note.getKey()), note.getValue().getBytes(ISO_8859_1));
      }
    }
  }

  /** Writes the header of namespace {@code test}, and on a device also one block with records. */
  static void writeServerData(Path path, String clusterKey) throws IOException {
    write(path, 0, DataFiles.header("test", clusterKey));
    if (isDevice(path)) {
      write(path, BLOCK_SIZE, "record".getBytes(ISO_8859_1));
    }
  }

  /** Returns whether a data file or device has any byte other than zero. */
  static boolean hasData(Path path) throws IOException {
    byte[] bytes = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
    return !Arrays.equals(bytes, new byte[bytes.length]);
  }

  static boolean isDevice(Path path) {
    return path.toString().endsWith(".raw");
  }

  private static JsonObject entry(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    long version =
        bytes.length <= DataFiles.LAST_VERSION_OFFSET
            ? 0
            : ByteBuffer.wrap(bytes)
                .order(ByteOrder.nativeOrder())
                .getLong(DataFiles.LAST_VERSION_OFFSET);
    JsonObject entry =
        version == 0
            ? JsonObject.EMPTY
            : JsonObject.of("serverData", "%X".formatted(version & ~DataFiles.MASTER_FLAG));
    if (!isDevice(file)) {
      return version == 0 ? JsonObject.of("text", new String(bytes, ISO_8859_1)) : entry;
    }
    JsonObject notes = JsonObject.EMPTY;
    for (long offset : NOTE_OFFSETS) {
      String page = new String(bytes, (int) offset, PAGE_SIZE, ISO_8859_1);
      // The magic number of a server's header has a control character, and a note has none.
      String note = page.substring(0, page.indexOf('\0') + 1);
      if (note.matches("[ -~\n]+\0")) {
        notes = notes.with(String.valueOf(offset), JsonValue.of(note));
      }
    }
    return entry.with("notes", notes);
  }

  private static void write(Path path, long offset, byte[] bytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(offset);
      file.write(bytes);
    }
  }
}
