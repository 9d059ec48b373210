package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Statistics or settings in the order of the server; a key may stand several times.
 *
 * <p>Every value is read strictly: what is missing, told twice or of another kind is unknown. A
 * server tells hundreds of which a few dozen are looked for, so the text is kept as it is, with the
 * places of its keys.
 */
public final class InfoFields {
  private static final int GROUPS = 256;

  /** How long one of them is with its separator, or somewhat less. */
  private static final int ABOUT_A_FIELD = 24;

  private final String text;

  /** Where each key begins, where its {@code =} stands, and where its value ends, in turn. */
  private final int[] places;

  /** The first field of each group of keys, counted from 1; 0 where there is none. */
  private final int[] first = new int[GROUPS];

  /** For each field the next of its group, likewise. */
  private final int[] next;

  private InfoFields(String text, int[] places) {
    this.text = text;
    this.places = places;
    this.next = new int[places.length / 3];
    for (int i = next.length; i > 0; i--) {
      int group = group(text, places[3 * i - 3], places[3 * i - 2]);
      next[i - 1] = first[group];
      first[group] = i;
    }
  }

  /** Keys that are equal are in one group; of the others, few are in any one. */
  private static int group(String text, int from, int to) {
    int length = to - from;
    return (31 * length + 7 * text.charAt(from + length / 2) + text.charAt(to - 1)) % GROUPS;
  }

  /** One {@code key=value}. */
  public record Field(String key, String value) {}

  /** Reads {@code key=value} pairs between which {@code separator} stands. */
  static Reading<InfoFields> read(String text, char separator) {
    int[] places = new int[3 * (16 + text.length() / ABOUT_A_FIELD)];
    int count = 0;
    for (int from = 0; from < text.length(); from = places[count - 1] + 1) {
      int equals = text.indexOf('=', from);
      int end = end(text, separator, from);
      if (equals <= from || equals >= end) {
        return new Reading.Unknown<>(
            "no key=value: " + InfoValueParser.shown(text.substring(from, end)));
      }
      if (count == places.length) {
        places = Arrays.copyOf(places, 2 * count);
      }
      places[count++] = from;
      places[count++] = equals;
      places[count++] = end;
    }
    return new Reading.Known<>(new InfoFields(text, Arrays.copyOf(places, count)));
  }

  private static int end(String text, char separator, int from) {
    int to = text.indexOf(separator, from);
    return to < 0 ? text.length() : to;
  }

  /** All of them in their order. */
  public List<Field> all() {
    List<Field> fields = new ArrayList<>();
    for (int i = 0; i < places.length; i += 3) {
      fields.add(new Field(text.substring(places[i], places[i + 1]), value(i)));
    }
    return List.copyOf(fields);
  }

  /** Every value of a key. */
  public List<String> values(String key) {
    List<String> values = new ArrayList<>();
    for (int i = first(key); i > 0; i = after(i, key)) {
      values.add(value(3 * i - 3));
    }
    return List.copyOf(values);
  }

  /** The one value of a key. */
  public Reading<String> text(String key) {
    int only = first(key);
    if (only == 0) {
      return new Reading.Unknown<>(key + " is missing");
    }
    return after(only, key) == 0
        ? new Reading.Known<>(value(3 * only - 3))
        : new Reading.Unknown<>(key + " is told " + values(key).size() + " times");
  }

  /** The first field of a key, counted from 1; 0 if there is none. */
  private int first(String key) {
    return key.isEmpty() ? 0 : ofKey(key, first[group(key, 0, key.length())]);
  }

  private int after(int field, String key) {
    return ofKey(key, next[field - 1]);
  }

  private int ofKey(String key, int from) {
    int field = from;
    while (field > 0 && !isAt(3 * field - 3, key)) {
      field = next[field - 1];
    }
    return field;
  }

  private boolean isAt(int place, String key) {
    return places[place + 1] - places[place] == key.length() && text.startsWith(key, places[place]);
  }

  private String value(int place) {
    return text.substring(places[place + 1] + 1, places[place + 2]);
  }

  /** A number from 0. */
  public Reading<Long> count(String key) {
    return text(key).then(value -> InfoValueParser.count(value).because(key));
  }

  /** A number from 0 that is small. */
  public Reading<Integer> number(String key) {
    return text(key).then(value -> InfoValueParser.number(value).because(key));
  }

  /** A share in percent, from 0 to 100. */
  public Reading<Integer> percent(String key) {
    return number(key)
        .then(
            number ->
                number <= 100
                    ? new Reading.Known<>(number)
                    : new Reading.Unknown<>(key + " is no percentage: " + number));
  }

  /** A truth in lower case. */
  public Reading<Boolean> truth(String key) {
    return text(key).then(value -> InfoValueParser.truth(value).because(key));
  }

  /** A node id or cluster key. */
  public Reading<String> hex(String key) {
    return text(key).then(value -> InfoValueParser.hex(value).because(key));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof InfoFields fields
        && text.equals(fields.text)
        && Arrays.equals(places, fields.places);
  }

  @Override
  public int hashCode() {
    return Objects.hash(text, Arrays.hashCode(places));
  }

  @Override
  public String toString() {
    return text;
  }
}
