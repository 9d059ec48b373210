package io.acko.adapters.webhook.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Semaphore;

/**
 * Reads request bodies within a shared memory budget, so that they cannot exhaust the heap.
 *
 * <p>Memory is reserved as bytes arrive, so a large Content-Length alone reserves nothing.
 */
final class BodyReader {
  /** The maximum body size. An update contains both the old and the new object. */
  static final int MAX_BODY_BYTES = 4 * 1024 * 1024;

  private static final int BUDGET_BYTES = 8 * MAX_BODY_BYTES;
  private static final int BLOCK = 64 * 1024;

  /**
   * How many more bytes of a rejected body are read and discarded. If the body stayed unread, the
   * client would get a connection reset instead of the error response.
   */
  private static final long DISCARDED = 16L * 1024 * 1024;

  private final Semaphore budget = new Semaphore(BUDGET_BYTES / BLOCK);

  /** Reads the whole body. The caller must {@link #release} a complete one. */
  RequestBody read(InputStream from) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    byte[] block = new byte[BLOCK];
    int taken = 0;
    boolean kept = false;
    try {
      for (int read = fill(from, block); read > 0; read = fill(from, block)) {
        if (bytes.size() + read > MAX_BODY_BYTES) {
          discard(from, block);
          return new RequestBody.TooLong();
        }
        int needed = blocks(bytes.size() + read) - taken;
        if (!budget.tryAcquire(needed)) {
          discard(from, block);
          return new RequestBody.OverBudget();
        }
        taken += needed;
        bytes.write(block, 0, read);
      }
      kept = true;
      return new RequestBody.Complete(bytes.toByteArray());
    } finally {
      if (!kept) {
        budget.release(taken);
      }
    }
  }

  /** Returns a body's memory to the budget. */
  void release(RequestBody.Complete body) {
    budget.release(blocks(body.bytes().length));
  }

  /**
   * Returns how many blocks of the memory budget a body uses. The first block is not counted, so
   * that small requests are still served when large requests have used up the budget.
   */
  private static int blocks(int length) {
    return (length - 1) / BLOCK;
  }

  private static int fill(InputStream from, byte[] block) throws IOException {
    return from.readNBytes(block, 0, block.length);
  }

  private static void discard(InputStream from, byte[] block) throws IOException {
    long gone = 0;
    for (int read = from.read(block); read >= 0 && gone < DISCARDED; read = from.read(block)) {
      gone += read;
    }
  }
}
