package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.acko.domain.backup.job.JobStep;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Reads the first bytes (the "head") of backup files, which {@code read-store.sh} has copied to the
 * Job's scratch volume. A restore looks in the heads for the definitions of indexes and UDFs. A
 * head can be compressed with zstd, whose format is defined in RFC 8878.
 */
record ScratchFileHeads(Path directory) {
  /**
   * A zstd frame header: the magic number, no optional fields, and a window of 8 MiB, which covers
   * a whole head.
   */
  private static final byte[] FRAME_HEADER = HexFormat.of().parseHex("28b52ffd0068");

  private static final byte[] EMPTY_LAST_BLOCK = {1, 0, 0};
  private static final int MAGIC_BYTES = 4;
  private static final int BLOCK_HEADER_BYTES = 3;
  private static final int REPEATED_BYTE_BLOCK = 1;

  /**
   * Returns a decompressed head with one character for each byte; empty if it is damaged.
   *
   * @param line the line of the list {@code facts/heads} that names the backup file, counted from
   *     0. The script uses this number as the file name of the head
   */
  String read(int line) {
    try (InputStream file = Files.newInputStream(directory.resolve(Integer.toString(line)))) {
      byte[] head = file.readNBytes(JobStep.MAX_HEAD_BYTES);
      boolean compressed =
          head.length > MAGIC_BYTES
              && Arrays.equals(head, 0, MAGIC_BYTES, FRAME_HEADER, 0, MAGIC_BYTES);
      return compressed ? decompress(head) : new String(head, ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String decompress(byte[] head) {
    try (InputStream text = new ZstdInputStream(new ByteArrayInputStream(completeFrame(head)))) {
      return new String(text.readNBytes(JobStep.MAX_HEAD_BYTES), ISO_8859_1);
    } catch (IOException | RuntimeException _) {
      // The zstd library throws several types of exception for damaged data. The restore later
      // notices from its counts that definitions are missing.
      return "";
    }
  }

  /**
   * Builds a valid zstd frame from the complete blocks at the start of a head. A head can end in
   * the middle of a frame. The library may return nothing for such a frame, because it buffers up
   * to one window of output until the frame ends.
   */
  private static byte[] completeFrame(byte[] head) {
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    frame.writeBytes(FRAME_HEADER);
    int position = frameHeaderBytes(head[MAGIC_BYTES]);
    while (position + BLOCK_HEADER_BYTES <= head.length) {
      // A block header is little-endian. Bit 0 marks the last block, bits 1 and 2 are the type, and
      // the remaining bits are the size.
      int header =
          Byte.toUnsignedInt(head[position])
              | (Byte.toUnsignedInt(head[position + 1]) << 8)
              | (Byte.toUnsignedInt(head[position + 2]) << 16);
      boolean last = (header & 1) == 1;
      int type = (header >> 1) & 3;
      int length = BLOCK_HEADER_BYTES + (type == REPEATED_BYTE_BLOCK ? 1 : header >> 3);
      if (position + length > head.length) {
        break;
      }
      frame.write(head, position, length);
      if (last) {
        return frame.toByteArray();
      }
      position += length;
    }
    frame.writeBytes(EMPTY_LAST_BLOCK);
    return frame.toByteArray();
  }

  /**
   * Returns the length of a frame header. The header has no dictionary ID, because neither absctl
   * nor asbackup uses a dictionary.
   */
  private static int frameHeaderBytes(byte descriptor) {
    boolean singleSegment = (descriptor & 0x20) != 0;
    int sizeFlag = (descriptor >> 6) & 3;
    int windowBytes = singleSegment ? 0 : 1;
    int contentSizeBytes = sizeFlag == 0 && !singleSegment ? 0 : 1 << sizeFlag;
    return MAGIC_BYTES + 1 + windowBytes + contentSizeBytes;
  }
}
