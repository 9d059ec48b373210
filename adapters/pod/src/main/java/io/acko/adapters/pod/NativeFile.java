package io.acko.adapters.pod;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An open file, with the system calls that the JDK lacks. The numbers are those of Linux, and are
 * the same on amd64 and arm64. The JVM needs {@code --enable-native-access}.
 */
final class NativeFile implements AutoCloseable {
  private static final int O_RDWR = 0x2;
  private static final int O_CLOEXEC = 0x80000;
  private static final int LOCK_EX = 2;
  private static final int LOCK_NB = 4;
  private static final long BLKDISCARD = 0x1277;
  private static final long BLKZEROOUT = 0x127f;
  private static final int EWOULDBLOCK = 11;

  private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
  private static final long ERRNO_OFFSET =
      CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
  private static final Linker.Option KEEP_ERRNO = Linker.Option.captureCallState("errno");
  private static final Linker.Option TWO_FIXED_ARGUMENTS = Linker.Option.firstVariadicArg(2);

  private static final MethodHandle OPEN =
      link("open", List.of(ADDRESS, JAVA_INT), KEEP_ERRNO, TWO_FIXED_ARGUMENTS);
  private static final MethodHandle FLOCK = link("flock", List.of(JAVA_INT, JAVA_INT), KEEP_ERRNO);
  private static final MethodHandle IOCTL =
      link("ioctl", List.of(JAVA_INT, JAVA_LONG, ADDRESS), KEEP_ERRNO, TWO_FIXED_ARGUMENTS);
  private static final MethodHandle CLOSE = link("close", List.of(JAVA_INT), KEEP_ERRNO);

  private final int descriptor;

  private NativeFile(int descriptor) {
    this.descriptor = descriptor;
  }

  /**
   * Links the system calls. With little CPU that takes seconds, which no time limit should count.
   */
  static void load() {}

  /** Opens an existing file for reading and writing. No child process inherits it. */
  static NativeFile open(Path path) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      int result = call(OPEN, arena.allocateFrom(path.toString()), O_RDWR | O_CLOEXEC);
      if (result < 0) {
        throw new IOException("open failed with errno " + -result);
      }
      return new NativeFile(result);
    }
  }

  /**
   * Takes the exclusive lock of flock(2), which lasts until {@link #close}. Returns false only if
   * somebody else has it.
   */
  boolean tryLock() throws IOException {
    int result = call(FLOCK, descriptor, LOCK_EX | LOCK_NB);
    if (result < 0 && result != -EWOULDBLOCK) {
      throw new IOException("flock failed with errno " + -result);
    }
    return result == 0;
  }

  /** Lets a block device zero a range of whole sectors itself, and returns whether it has. */
  boolean zeroOut(long offset, long length) {
    return changeRange(BLKZEROOUT, offset, length);
  }

  /** Lets a block device discard a range of whole sectors, and returns whether it has. */
  boolean discard(long offset, long length) {
    return changeRange(BLKDISCARD, offset, length);
  }

  private boolean changeRange(long request, long offset, long length) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment range = arena.allocateFrom(JAVA_LONG, offset, length);
      return call(IOCTL, descriptor, request, range) == 0;
    }
  }

  /** Returns whether the path still leads to this file. */
  boolean isAt(Path path) {
    try {
      return Files.isSameFile(path, Path.of("/proc/self/fd/" + descriptor));
    } catch (IOException _) {
      return false;
    }
  }

  /** Must be called only once, because the next file can get the same descriptor. */
  @Override
  public void close() {
    call(CLOSE, descriptor);
  }

  @SuppressWarnings("restricted")
  private static MethodHandle link(
      String function, List<MemoryLayout> parameters, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(function),
        FunctionDescriptor.of(JAVA_INT, parameters.toArray(MemoryLayout[]::new)),
        options);
  }

  /** Returns the result of the function, or the negated errno after a failure. */
  private static int call(MethodHandle function, Object... arguments) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(CALL_STATE);
      List<Object> all = new ArrayList<>(List.of(arguments));
      all.addFirst(state);
      int result = (int) function.invokeWithArguments(all);
      return result < 0 ? -state.get(JAVA_INT, ERRNO_OFFSET) : result;
    } catch (Throwable unexpected) {
      throw new IllegalStateException("cannot call the C library", unexpected);
    }
  }
}
