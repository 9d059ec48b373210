package io.acko.domain.pod.erasure;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The erasure of a raw device, which can take minutes. First a note replaces the header, so that no
 * server starts on the device. Zeros then replace the used blocks, and last the note. If the pod is
 * killed in between, the next one finds the note and continues.
 *
 * @param end the offset up to which the device is zeroed, in bytes
 */
public record DeviceErasure(long end) {
  /** The size of a write block, and of the header, in bytes. */
  public static final long BLOCK = 8L << 20;

  /** A server uses the blocks in order, and stops reading after this many unused ones. */
  private static final int UNUSED_BLOCKS = 10;

  private static final int PAGE = 4096;
  private static final String NOTE = "acko-erasing ";
  private static final Pattern NOTE_WITH_END = Pattern.compile(NOTE + "([1-9][0-9]{0,17})");

  /** A part of a device, in bytes. */
  public record Range(long offset, long length) {}

  /**
   * Finds the part of a device that a server would read ({@code drv_ssd.c}).
   *
   * @param isUsed whether the block at an offset may hold records
   */
  public static DeviceErasure ofUsedBlocks(long size, LongPredicate isUsed) {
    long end = BLOCK;
    for (long at = BLOCK; at < size && at < end + UNUSED_BLOCKS * BLOCK; at += BLOCK) {
      if (isUsed.test(at)) {
        end = at + BLOCK;
      }
    }
    return new DeviceErasure(Math.min(end, size));
  }

  static Optional<DeviceErasure> ofNote(String text) {
    Matcher note = NOTE_WITH_END.matcher(text);
    return note.matches()
        ? Optional.of(new DeviceErasure(Long.parseLong(note.group(1))))
        : Optional.empty();
  }

  /** Returns the bytes that replace the beginning of the header. */
  public byte[] note() {
    return (NOTE + end + "\0").getBytes(StandardCharsets.UTF_8);
  }

  /** Returns what to zero, in this order. */
  public List<Range> ranges() {
    return List.of(new Range(PAGE, end - PAGE), new Range(0, PAGE));
  }
}
