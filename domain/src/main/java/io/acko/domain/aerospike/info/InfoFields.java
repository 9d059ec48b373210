package io.acko.domain.aerospike.info;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The {@code key=value} pairs of an info response, in the server's order. A key may repeat.
 *
 * <p>Values are parsed strictly: a missing, repeated or malformed value is unknown. A response has
 * hundreds of fields and few are read, so this class indexes the text instead of splitting it.
 */
@Provisional
public final class InfoFields {
  private static final int MAX_BUCKETS = 256;

  /** A low estimate of the length of one field, for the initial array size. */
  private static final int ESTIMATED_FIELD_LENGTH = 24;

  private final String text;

  /** Three offsets per field: the start of the key, the {@code =}, and the end of the value. */
  private final int[] offsets;

  /** The first field in each hash bucket, counted from 1; 0 if the bucket is empty. */
  private final int[] first;

  /** The next field in the same bucket, counted from 1; 0 at the end of the bucket. */
  private final int[] next;

  private InfoFields(String text, int[] offsets) {
    this.text = text;
    this.offsets = offsets;
    this.next = new int[offsets.length / 3];
    // A node reports up to a thousand sets, each with about a dozen fields.
    this.first = new int[Math.min(MAX_BUCKETS, 2 * next.length + 1)];
    for (int i = next.length; i > 0; i--) {
      int bucket = bucket(text, offsets[3 * i - 3], offsets[3 * i - 2]);
      next[i - 1] = first[bucket];
      first[bucket] = i;
    }
  }

  /** A cheap hash that reads only two characters of the key. */
  private int bucket(String key, int from, int to) {
    int length = to - from;
    return (31 * length + 7 * key.charAt(from + length / 2) + key.charAt(to - 1)) % first.length;
  }

  /** One {@code key=value} pair. */
  public record Field(String key, String value) {}

  /** Parses {@code key=value} pairs that are separated by {@code separator}. */
  public static Reading<InfoFields> read(String text, char separator) {
    int[] offsets = new int[3 * (16 + text.length() / ESTIMATED_FIELD_LENGTH)];
    int count = 0;
    for (int from = 0; from < text.length(); from = offsets[count - 1] + 1) {
      int equals = text.indexOf('=', from);
      int end = end(text, separator, from);
      if (equals <= from || equals >= end) {
        return new Reading.Unknown<>(
            "is not a key=value pair: " + InfoValueParser.abbreviate(text.substring(from, end)));
      }
      if (count == offsets.length) {
        offsets = Arrays.copyOf(offsets, 2 * count);
      }
      offsets[count++] = from;
      offsets[count++] = equals;
      offsets[count++] = end;
    }
    return new Reading.Known<>(new InfoFields(text, Arrays.copyOf(offsets, count)));
  }

  private static int end(String text, char separator, int from) {
    int to = text.indexOf(separator, from);
    return to < 0 ? text.length() : to;
  }

  /** Returns all fields in order. */
  public List<Field> all() {
    List<Field> fields = new ArrayList<>();
    for (int i = 0; i < offsets.length; i += 3) {
      fields.add(new Field(text.substring(offsets[i], offsets[i + 1]), value(i)));
    }
    return List.copyOf(fields);
  }

  /** Returns all values of a key. */
  public List<String> values(String key) {
    List<String> values = new ArrayList<>();
    for (int i = first(key); i > 0; i = after(i, key)) {
      values.add(value(3 * i - 3));
    }
    return List.copyOf(values);
  }

  /** Returns the values of all keys with one of these endings, in order. */
  public List<String> valuesOfKeysThatEndWith(String... endings) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < offsets.length; i += 3) {
      for (String ending : endings) {
        int from = offsets[i + 1] - ending.length();
        if (from >= offsets[i] && text.startsWith(ending, from)) {
          values.add(value(i));
          break;
        }
      }
    }
    return List.copyOf(values);
  }

  /** Returns the value of a key that occurs exactly once. */
  public Reading<String> text(String key) {
    int only = first(key);
    if (only == 0) {
      return new Reading.Unknown<>(key + " is missing");
    }
    return after(only, key) == 0
        ? new Reading.Known<>(value(3 * only - 3))
        : new Reading.Unknown<>(key + " occurs " + values(key).size() + " times");
  }

  /** Returns the first field with this key, counted from 1; 0 if the key is missing. */
  private int first(String key) {
    return key.isEmpty() ? 0 : ofKey(key, first[bucket(key, 0, key.length())]);
  }

  /**
   * Returns the next field with this key after {@code field}, counted from 1; 0 if there is none.
   */
  private int after(int field, String key) {
    return ofKey(key, next[field - 1]);
  }

  /**
   * Searches a hash bucket for the key, starting at the field {@code from}; 0 if it is not found.
   */
  private int ofKey(String key, int from) {
    int field = from;
    while (field > 0 && !isAt(3 * field - 3, key)) {
      field = next[field - 1];
    }
    return field;
  }

  private boolean isAt(int index, String key) {
    return offsets[index + 1] - offsets[index] == key.length()
        && text.startsWith(key, offsets[index]);
  }

  private String value(int index) {
    return text.substring(offsets[index + 1] + 1, offsets[index + 2]);
  }

  /** Returns a non-negative long. */
  public Reading<Long> count(String key) {
    return text(key).flatMap(value -> InfoValueParser.count(value).withSubject(key));
  }

  /** Returns a non-negative int. */
  public Reading<Integer> number(String key) {
    return text(key).flatMap(value -> InfoValueParser.number(value).withSubject(key));
  }

  /** Returns a percentage from 0 to 100. */
  public Reading<Integer> percent(String key) {
    return number(key)
        .flatMap(
            number ->
                number <= 100
                    ? new Reading.Known<>(number)
                    : new Reading.Unknown<>(key + " is not a percentage: " + number));
  }

  /** Returns a boolean, which must be in lowercase. */
  public Reading<Boolean> bool(String key) {
    return text(key).flatMap(value -> InfoValueParser.bool(value).withSubject(key));
  }

  /** Returns a hex value, such as a node id or a cluster key. */
  public Reading<String> hex(String key) {
    return text(key).flatMap(value -> InfoValueParser.hex(value).withSubject(key));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof InfoFields fields
        && text.equals(fields.text)
        && Arrays.equals(offsets, fields.offsets);
  }

  @Override
  public int hashCode() {
    return Objects.hash(text, Arrays.hashCode(offsets));
  }

  @Override
  public String toString() {
    return text;
  }
}
