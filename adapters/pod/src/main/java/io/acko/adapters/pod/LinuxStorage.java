package io.acko.adapters.pod;

import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/** The data files and block devices of the container. Symbolic links are followed. */
final class LinuxStorage implements DataStorage {
  // The file types in st_mode, from inode(7).
  private static final int S_IFMT = 0xF000;
  private static final int S_IFREG = 0x8000;
  private static final int S_IFBLK = 0x6000;

  private static final int ZEROS_PER_WRITE = 1 << 20;

  private interface Writes {
    void to(FileChannel channel) throws IOException;
  }

  private final DataFileLocks locks = new DataFileLocks();

  @Override
  public StorageKind kind(String path) {
    try {
      return switch ((int) Files.getAttribute(Path.of(path), "unix:mode") & S_IFMT) {
        case S_IFREG -> StorageKind.FILE;
        case S_IFBLK -> StorageKind.DEVICE;
        default -> StorageKind.OTHER;
      };
    } catch (NoSuchFileException _) {
      return StorageKind.ABSENT;
    } catch (IOException | InvalidPathException _) {
      return StorageKind.UNKNOWN;
    }
  }

  /** Nothing else is ever opened: opening a named pipe, for example, would block. */
  private boolean isStorage(String path) {
    StorageKind kind = kind(path);
    return kind == StorageKind.FILE || kind == StorageKind.DEVICE;
  }

  @Override
  public Optional<Long> size(String path) {
    try {
      return switch (kind(path)) {
        case FILE -> Optional.of(Files.size(Path.of(path)));
        case DEVICE -> Optional.of(deviceSize(Path.of(path)));
        case ABSENT, OTHER, UNKNOWN -> Optional.empty();
      };
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** The size in a device's inode is 0. A channel asks the device, with BLKGETSIZE64. */
  private static long deviceSize(Path device) throws IOException {
    try (FileChannel channel = FileChannel.open(device)) {
      return channel.size();
    }
  }

  @Override
  public boolean isWritable(String path) {
    return isStorage(path) && Files.isWritable(Path.of(path));
  }

  @Override
  public Optional<byte[]> read(String path, long offset, int length) {
    if (offset < 0 || length < 0 || !isStorage(path)) {
      return Optional.empty();
    }
    try (FileChannel channel = FileChannel.open(Path.of(path))) {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      int count = 0;
      while (bytes.hasRemaining() && count >= 0) {
        count = channel.read(bytes, offset + bytes.position());
      }
      return Optional.of(Arrays.copyOf(bytes.array(), bytes.position()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  @Override
  public boolean write(String path, long offset, byte[] bytes) {
    return offset >= 0 && change(path, channel -> put(channel, offset, ByteBuffer.wrap(bytes)));
  }

  @Override
  public boolean zero(String path, long offset, long length) {
    return offset >= 0
        && length >= 0
        && change(
            path,
            channel -> {
              if (kind(path) != StorageKind.DEVICE || !zeroesItself(path, offset, length)) {
                putZeros(channel, offset, length);
              }
            });
  }

  /** Many devices can do that without a transfer of the zeros, which is much faster. */
  private static boolean zeroesItself(String device, long offset, long length) {
    try (NativeFile file = NativeFile.open(Path.of(device))) {
      return file.zeroOut(offset, length);
    } catch (IOException _) {
      return false;
    }
  }

  private static void putZeros(FileChannel channel, long offset, long length) throws IOException {
    ByteBuffer zeros = ByteBuffer.allocate(Math.clamp(length, 0, ZEROS_PER_WRITE));
    for (long done = 0; done < length; done += zeros.limit()) {
      put(
          channel,
          offset + done,
          zeros.clear().limit(Math.clamp(length - done, 0, zeros.capacity())));
    }
  }

  private static void put(FileChannel channel, long offset, ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      channel.write(bytes, offset + bytes.position());
    }
  }

  @Override
  public boolean truncate(String path) {
    return kind(path) == StorageKind.FILE && change(path, channel -> channel.truncate(0));
  }

  private boolean change(String path, Writes writes) {
    return isStorage(path)
        && FileChange.succeeds(
            path,
            file -> {
              try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                writes.to(channel);
                channel.force(true);
              }
            });
  }

  @Override
  public boolean flush(String path) {
    return isStorage(path) && FileChange.succeeds(path, FileChange::syncContent);
  }

  @Override
  public LockResult lock(String path) {
    return locks.lock(path);
  }

  @Override
  public void releaseLocks() {
    locks.releaseAll();
  }
}
