package io.acko.domain.json;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/** Hashes a document: the first eight bytes of the SHA-256 of its JSON, as 16 hex digits. */
public final class JsonDigest {
  private static final int BYTES = 8;

  private JsonDigest() {}

  public static String of(JsonValue value) {
    return of(JsonPrinter.print(value));
  }

  public static String of(String text) {
    try {
      byte[] full =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(Arrays.copyOf(full, BYTES));
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("SHA-256 is not available", missing);
    }
  }
}
