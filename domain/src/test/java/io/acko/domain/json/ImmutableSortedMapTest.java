package io.acko.domain.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares with {@code TreeMap}, at sizes for both linear and binary search. */
class ImmutableSortedMapTest {

  private static final List<String> KEYS = IntStream.range(0, 20).mapToObj(i -> "k" + i).toList();

  static Stream<TreeMap<String, Integer>> trees() {
    return IntStream.concat(IntStream.range(0, 32), IntStream.of(0xfff, 0x1fff, 0xf7bde))
        .mapToObj(ImmutableSortedMapTest::tree);
  }

  private static TreeMap<String, Integer> tree(int bits) {
    TreeMap<String, Integer> tree = new TreeMap<>();
    IntStream.range(0, KEYS.size())
        .filter(i -> (bits >> i) % 2 == 1)
        .forEach(i -> tree.put(KEYS.get(i), i));
    return tree;
  }

  @ParameterizedTest
  @MethodSource("trees")
  void behavesLikeTreeMap(TreeMap<String, Integer> tree) {
    ImmutableSortedMap<String, Integer> table = ImmutableSortedMap.copyOf(tree.descendingMap());
    for (String key : KEYS) {
      assertThat(table.get(key)).isEqualTo(tree.get(key));
      assertThat(table.containsKey(key)).isEqualTo(tree.containsKey(key));
      assertAlike(table.headMap(key), tree.headMap(key));
      assertAlike(table.tailMap(key), tree.tailMap(key));
      assertAlike(table.subMap("k0", key), tree.subMap("k0", key));

      TreeMap<String, Integer> changed = new TreeMap<>(tree);
      changed.put(key, -1);
      assertAlike(table.with(key, -1), changed);
      assertThat(table.with(key, -1)).isNotEqualTo(table);
      changed.remove(key);
      assertAlike(table.without(key), changed);
    }
    assertAlike(table, tree);
  }

  private static void assertAlike(
      SortedMap<String, Integer> table, SortedMap<String, Integer> tree) {
    assertThat(table)
        .isEqualTo(tree)
        .isEqualTo(ImmutableSortedMap.copyOf(tree))
        .hasSameHashCodeAs(tree)
        .hasToString(tree.toString());
    assertThat(tree).isEqualTo(table);
    assertThat(table.keySet().stream()).containsExactlyElementsOf(tree.keySet());
    assertThat(table.values()).containsExactlyElementsOf(tree.values());
    if (!tree.isEmpty()) {
      assertThat(List.of(table.firstKey(), table.lastKey()))
          .containsExactly(tree.firstKey(), tree.lastKey());
      assertThat(table.lastEntry()).isEqualTo(tree.lastEntry());
    }
  }

  @Test
  void isImmutableAndNotCopiedAgain() {
    TreeMap<String, Integer> source = tree(3);
    ImmutableSortedMap<String, Integer> table = ImmutableSortedMap.copyOf(source);
    source.clear();

    assertThat(table).hasSize(2).isSameAs(ImmutableSortedMap.copyOf(table));
    List<Runnable> changes =
        List.of(
            table::clear,
            () -> table.put("a", 1),
            () -> table.remove("k0"),
            () -> table.replaceAll((_, _) -> 0),
            () -> table.values().set(0, 1));
    assertThat(changes)
        .allSatisfy(
            change ->
                assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class));
  }
}
