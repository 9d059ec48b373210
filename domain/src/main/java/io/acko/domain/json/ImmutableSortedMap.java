package io.acko.domain.json;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map backed by two arrays.
 *
 * <p>The JDK has no sorted equivalent of {@link List#copyOf}, so records would have to copy
 * defensively. Copying tree maps took an eighth of the reconcile time.
 */
@SuppressWarnings("JdkObsolete") // Records declare SortedMap and need no navigation.
public final class ImmutableSortedMap<K extends Comparable<? super K>, V> extends AbstractMap<K, V>
    implements SortedMap<K, V> {

  /** Up to this size, a linear search of string keys is faster than a binary search. */
  private static final int LINEAR_SEARCH_LIMIT = 12;

  private final Object[] keys;
  private final Object[] values;

  private ImmutableSortedMap(Object[] keys, Object[] values) {
    this.keys = keys;
    this.values = values;
  }

  /** Copies a map in natural key order. An instance of this class is returned as is. */
  public static <K extends Comparable<? super K>, V> ImmutableSortedMap<K, V> copyOf(
      Map<K, V> map) {
    if (map instanceof ImmutableSortedMap<K, V> immutable) {
      return immutable;
    }
    SortedMap<K, V> sorted =
        map instanceof SortedMap<K, V> tree && tree.comparator() == null
            ? tree
            : new TreeMap<>(map);
    Object[] keys = new Object[sorted.size()];
    Object[] values = new Object[keys.length];
    int at = 0;
    for (Entry<K, V> entry : sorted.entrySet()) {
      keys[at] = entry.getKey();
      values[at++] = entry.getValue();
    }
    return new ImmutableSortedMap<>(keys, values);
  }

  /** Copies a map with each value converted. */
  public static <A, B> SortedMap<String, B> mapValues(Map<String, A> map, Function<A, B> convert) {
    ImmutableSortedMap<String, A> sorted = copyOf(map);
    Object[] converted = new Object[sorted.size()];
    Arrays.setAll(converted, at -> convert.apply(sorted.value(at)));
    return new ImmutableSortedMap<>(sorted.keys, converted);
  }

  ImmutableSortedMap<K, V> with(K key, V value) {
    int at = Arrays.binarySearch(keys, key);
    if (at < 0) {
      return new ImmutableSortedMap<>(
          inserted(keys, -at - 1, key), inserted(values, -at - 1, value));
    }
    Object[] others = Arrays.copyOf(values, values.length);
    others[at] = value;
    return new ImmutableSortedMap<>(keys, others);
  }

  ImmutableSortedMap<K, V> without(K key) {
    int at = indexOf(key);
    return at < 0 ? this : new ImmutableSortedMap<>(removed(keys, at), removed(values, at));
  }

  private static Object[] inserted(Object[] items, int at, Object item) {
    Object[] more = Arrays.copyOf(items, items.length + 1);
    System.arraycopy(items, at, more, at + 1, items.length - at);
    more[at] = item;
    return more;
  }

  private static Object[] removed(Object[] items, int at) {
    Object[] fewer = Arrays.copyOf(items, items.length - 1);
    System.arraycopy(items, at + 1, fewer, at, fewer.length - at);
    return fewer;
  }

  private int indexOf(Object key) {
    if (!(key instanceof String text) || keys.length > LINEAR_SEARCH_LIMIT) {
      return Arrays.binarySearch(keys, key);
    }
    int at = keys.length - 1;
    while (at >= 0 && !text.equals(keys[at])) {
      at--;
    }
    return at;
  }

  @SuppressWarnings("unchecked") // The array holds only keys.
  K key(int at) {
    return (K) keys[at];
  }

  @SuppressWarnings("unchecked") // The array holds only values.
  V value(int at) {
    return (V) values[at];
  }

  @Override
  public @Nullable V get(Object key) {
    int at = indexOf(key);
    return at < 0 ? null : value(at);
  }

  @Override
  public boolean containsKey(Object key) {
    return indexOf(key) >= 0;
  }

  @Override
  public int size() {
    return keys.length;
  }

  @Override
  public void forEach(BiConsumer<? super K, ? super V> action) {
    for (int at = 0; at < keys.length; at++) {
      action.accept(key(at), value(at));
    }
  }

  @Override
  @SuppressWarnings("unchecked") // The array holds only values.
  public List<V> values() {
    return (List<V>) List.of(values);
  }

  @Override
  public Set<K> keySet() {
    return new InOrder<>(size(), this::key);
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new InOrder<>(size(), at -> Map.entry(key(at), value(at)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ImmutableSortedMap<?, ?> immutable
        ? Arrays.equals(keys, immutable.keys) && Arrays.equals(values, immutable.values)
        : super.equals(other);
  }

  @Override
  @SuppressWarnings("RedundantOverride") // equals is only optimized, not changed.
  public int hashCode() {
    return super.hashCode();
  }

  @Override
  public @Nullable Comparator<? super K> comparator() {
    return null;
  }

  @Override
  public K firstKey() {
    return new TreeMap<>(this).firstKey();
  }

  @Override
  public K lastKey() {
    return new TreeMap<>(this).lastKey();
  }

  @Override
  public SortedMap<K, V> subMap(K from, K to) {
    return copyOf(new TreeMap<>(this).subMap(from, to));
  }

  @Override
  public SortedMap<K, V> headMap(K to) {
    return copyOf(new TreeMap<>(this).headMap(to));
  }

  @Override
  public SortedMap<K, V> tailMap(K from) {
    return copyOf(new TreeMap<>(this).tailMap(from));
  }

  /** A set view of items that are known to be distinct. */
  private static final class InOrder<T> extends AbstractSet<T> {
    private final List<T> items;

    InOrder(int size, IntFunction<T> item) {
      List<T> all = new ArrayList<>(size);
      for (int at = 0; at < size; at++) {
        all.add(item.apply(at));
      }
      items = List.copyOf(all);
    }

    @Override
    public Iterator<T> iterator() {
      return items.iterator();
    }

    @Override
    public Spliterator<T> spliterator() {
      return items.spliterator();
    }

    @Override
    public int size() {
      return items.size();
    }
  }
}
