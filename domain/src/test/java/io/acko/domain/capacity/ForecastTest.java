package io.acko.domain.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.spec.RestoreSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every limit against every kind of change, on three nodes with two replicas. */
class ForecastTest {
  private static final String NAME = "test";
  private static final String SET = "s";
  private static final long GIB = 1L << 30;
  private static final List<String> PODS = List.of("a", "b", "c");
  private static final List<String> LAST = List.of("c");

  /** Each node holds two thirds: 20 GiB of data, 2 GiB of indexes and 20 million records. */
  private static final double DATA = 30.0 * GIB;

  private static final double INDEXES = 3.0 * GIB;
  private static final double RECORDS = 30e6;

  /** A limit as a multiple of the present usage. The changes raise the usage to 1.5 times. */
  private static final double TIGHT = 1.45;

  private static final double WIDE = 1.6;

  private enum Kind {
    RESTART_OR_DRAIN,
    COLD_START,
    SCALE_DOWN,
    SCALE_UP,
    HIGHER_FACTOR,
    LOWER_LIMIT,
    RESTORE
  }

  static Stream<Arguments> table() {
    return Stream.of(Limit.values())
        .flatMap(limit -> Stream.of(Kind.values()).map(kind -> Arguments.of(limit, kind)));
  }

  @ParameterizedTest
  @MethodSource("table")
  void reportsALimitOnlyIfTheChangeReachesIt(Limit limit, Kind kind) {
    Assessment tight = assess(limit, TIGHT, kind);

    assertThat(assess(limit, WIDE, kind).breaches()).isEmpty();
    assertThat(tight.breaches().stream().map(Usage::limit).distinct().toList())
        .isEqualTo(applies(limit, kind) ? List.of(limit) : List.of());
    assertThat(tight.remedies().isEmpty()).isEqualTo(!applies(limit, kind));
  }

  @Test
  void estimatesTheDataThatAChangeMoves() {
    ClusterCapacity cluster = cluster(Limit.USED, WIDE);
    Layout layout = cluster.layout();
    Function<Layout, String> moved =
        after -> MovedData.between(cluster, cluster.with(after)).text();

    assertThat(MovedData.ofRestart(cluster, "c").text())
        .isEqualTo("40.0 GiB in 40,000,000 records");
    assertThat(moved.apply(layout.without(LAST))).isEqualTo("20.0 GiB in 20,000,000 records");
    assertThat(moved.apply(layout.withMore(List.of("d"))))
        .isEqualTo("15.0 GiB in 15,000,000 records");
    assertThat(moved.apply(layout.withReplicas(Map.of(NAME, 3))))
        .isEqualTo("30.0 GiB in 30,000,000 records");
    assertThat(MovedData.ofRestart(cluster.with(layout.withReplicas(Map.of(NAME, 1))), "c"))
        .isEqualTo(MovedData.NONE);
    assertThat(new MovedData(7, 1_000).text()).isEqualTo("1 MiB in 7 records");
  }

  private static boolean applies(Limit limit, Kind kind) {
    return switch (limit) {
      case EVICTION_CUTOFF -> kind == Kind.COLD_START || kind == Kind.SCALE_UP;
      // No statistic gives the set of a deleted record.
      case SET_RECORDS, SET_BYTES -> kind != Kind.SCALE_UP && kind != Kind.COLD_START;
      default -> kind != Kind.SCALE_UP;
    };
  }

  @ParameterizedTest
  @CsvSource({"1.3, A1, false", "1.3, B2, true", "1.45, B2, false"})
  void nodeWithANewIdHoldsItsOldPartitionsToo(double limit, String id, boolean evicts) {
    NodeCapacity last =
        node("c", Limit.EVICT_USED, limit)
            .withStorage(
                NAME,
                one ->
                    new NodeStorage(
                        one.limits(),
                        new OccupiedBlocks(DATA * 2 / 3, GIB),
                        DeadRecords.NONE,
                        DeadRecords.NONE))
            .startingAs(new Reading.Known<>("A1"))
            .restarted(List.of());

    Assessment start =
        cluster(Limit.EVICT_USED, limit)
            .starting(LAST, _ -> last.startingAs(new Reading.Known<>(id)));

    assertThat(start.breaches().stream().anyMatch(Usage::evicts)).isEqualTo(evicts);
  }

  @Test
  void advisesTheSmallestChangesThatAreEnough() {
    Assessment away = assess(Limit.USED, 1.3, Kind.RESTART_OR_DRAIN);

    assertThat(away.breaches().getFirst().percent()).isEqualTo(31);
    assertThat(away.remedies())
        .containsExactly("raise spec.size to 4", "set stop-writes-used-pct to 32");
  }

  @Test
  void advisesNoHigherLimitIfTheBlocksRunOutFirst() {
    Assessment away = cluster(Limit.USED, 3.5).grownBy(3.4).whileAway(LAST);

    assertThat(away.remedies()).containsExactly("raise spec.size to 5");
  }

  @Test
  void advisesNoResetOfTheCutoffIfTheEvictedRecordsWouldNotFit() {
    ClusterCapacity cluster = cluster(Limit.EVICTION_CUTOFF, TIGHT);
    Assessment start =
        cluster.starting(
            LAST,
            node ->
                node.withStorage(
                        NAME,
                        one ->
                            new NodeStorage(
                                one.limits(),
                                OccupiedBlocks.NONE,
                                DeadRecords.NONE,
                                dead(3 * DATA)))
                    .restarted(List.of()));

    assertThat(start.advice(SchedulingRoom.UNKNOWN)).doesNotContain("eviction-reset");
    assertThat(assess(Limit.EVICTION_CUTOFF, TIGHT, Kind.COLD_START).advice(SchedulingRoom.UNKNOWN))
        .contains("eviction-reset");
  }

  @Test
  void returningRecordsAlsoFillTheNodesThatStillHaveTheirOldStorage() {
    Assessment first = enlarging(LAST, /* withDeadRecords= */ PODS);
    Assessment last = enlarging(LAST, /* withDeadRecords= */ LAST);

    assertThat(first.breaches()).extracting(Usage::pod).containsExactlyInAnyOrder("a", "b");
    assertThat(first.advice(SchedulingRoom.UNKNOWN))
        .contains("stop-writes-used-pct")
        .doesNotContain("filesize");
    assertThat(last.breaches()).isEmpty();
  }

  private static Assessment enlarging(List<String> pods, List<String> withDeadRecords) {
    ClusterCapacity cluster = cluster(Limit.USED, TIGHT);
    Layout layout =
        cluster
            .layout()
            .withEach(node -> node.withStorage(NAME, one -> NodeStorage.empty(one.limits())))
            .with(
                withDeadRecords,
                node ->
                    node.withStorage(
                        NAME,
                        one ->
                            new NodeStorage(
                                one.limits(),
                                OccupiedBlocks.NONE,
                                dead(DATA / 3),
                                dead(DATA / 3))));
    return cluster
        .with(layout)
        .starting(
            pods,
            node ->
                node.withLimits(NAME, limits -> limits.withAtLeast(2 * limits.totalBytes()))
                    .restarted(List.of()));
  }

  @Test
  void changeThatAddsRoomPassesAlthoughTheLimitStaysExceeded() {
    ClusterCapacity full = cluster(Limit.USED, 0.5);

    assertThat(full.adding(List.of("d")).breaches()).isEmpty();
    assertThat(full.withLimits(PODS, node -> node(node.pod(), Limit.USED, 0.6)).breaches())
        .isEmpty();
    assertThat(full.withReplicas(Map.of(NAME, 1)).breaches()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"INDEXES", "SYSTEM_MEMORY"})
  void serverAboveAMemoryLimitCannotLoadItsRecordsAgain(Limit limit) {
    Assessment start =
        cluster(limit, 0.9)
            .starting(
                LAST,
                node ->
                    node.withStorage(
                            NAME,
                            one ->
                                new NodeStorage(
                                    one.limits(),
                                    new OccupiedBlocks(DATA * 2 / 3, GIB),
                                    DeadRecords.NONE,
                                    DeadRecords.NONE))
                        .restarted(List.of()));

    assertThat(start.breaches()).extracting(Usage::limit).containsExactly(limit);
  }

  /** The backup is given as multiples of the present records and bytes. */
  @ParameterizedTest
  @CsvSource({
    "OVERWRITE, 1, 1, true",
    "KEEP, 1, 1, true",
    "OVERWRITE, 0.1, 1, false",
    "KEEP, 10, 1, false",
    "KEEP, 1, 2, true",
    "OVERWRITE, 10, 1, true"
  })
  void restoreCountsTheRecordsThatRemain(
      RestoreSpec.ExistingRecords existing, double records, double bytes, boolean fits) {
    Load backup = Load.of((long) (records * RECORDS), (long) (bytes * DATA));

    assertThat(cluster(Limit.USED, TIGHT).restoring(NAME, backup, existing).breaches().isEmpty())
        .isEqualTo(fits);
  }

  @Test
  void adviceHasMorePodsOnlyIfTheyCouldBeScheduled() {
    SchedulingRoom none =
        new SchedulingRoom(List.of(2, 3, 4, 5, 6, 7, 8), 0, Optional.of(Instant.EPOCH));

    assertThat(assess(Limit.USED, TIGHT, Kind.LOWER_LIMIT).advice(none))
        .contains("set filesize")
        .doesNotContain("spec.size");
  }

  @Test
  void adviceNamesTheVolumeAndEndsWithWhatNeedsARevert() {
    assertThat(assess(Limit.USED, TIGHT, Kind.LOWER_LIMIT).remedies())
        .satisfiesExactly(
            limit -> assertThat(limit).startsWith("set stop-writes-used-pct"),
            size -> assertThat(size).startsWith("set filesize").contains("raise the volume's size"),
            pods -> assertThat(pods).startsWith("revert the edit, raise spec.size"));
  }

  @Test
  void advisesNoFileThatTheServerRejects() {
    Assessment onePercent =
        cluster(Limit.USED, WIDE).withLimits(PODS, node -> node(node.pod(), Limit.USED, 0.05));

    assertThat(onePercent.advice(SchedulingRoom.UNKNOWN))
        .contains("stop-writes-used-pct")
        .doesNotContain("filesize");
  }

  @Test
  void peakNamesEveryPodThatMayReachIt() {
    Forecast away = assess(Limit.USED, TIGHT, Kind.RESTART_OR_DRAIN).forecast();
    Forecast start = assess(Limit.USED, TIGHT, Kind.COLD_START).forecast();

    assertThat(away.podsAt(away.peaks().getFirst())).containsExactly("a", "b");
    // The records that return migrate to the other replicas.
    assertThat(start.podsAt(start.peaks().getFirst())).isEqualTo(PODS);
  }

  @Test
  void namespaceWithOneReplicaKeepsItsMemoryWhileAPodIsAway() {
    ClusterCapacity three = cluster(Limit.POD_MEMORY, 0.4);
    Assessment away = three.with(three.layout().withReplicas(Map.of(NAME, 1))).whileAway(LAST);

    assertThat(away.forecast().reached()).extracting(Usage::limit).contains(Limit.POD_MEMORY);
    assertThat(away.breaches()).isEmpty();
  }

  private static Assessment assess(Limit limit, double room, Kind kind) {
    ClusterCapacity cluster = cluster(limit, room);
    return switch (kind) {
      case RESTART_OR_DRAIN -> cluster.whileAway(LAST);
      case COLD_START -> cluster.starting(LAST, node -> node.restarted(List.of()));
      case SCALE_DOWN -> cluster.removing(LAST);
      case SCALE_UP -> cluster.adding(List.of("d"));
      case HIGHER_FACTOR -> cluster.withReplicas(Map.of(NAME, 3));
      case LOWER_LIMIT -> cluster.withLimits(PODS, node -> node(node.pod(), limit, room - 0.5));
      case RESTORE ->
          cluster.restoring(
              NAME, cluster.loads().get(NAME).times(1.5), RestoreSpec.ExistingRecords.FAIL);
    };
  }

  private static ClusterCapacity cluster(Limit limit, double room) {
    boolean hasCutoff = limit == Limit.EVICTION_CUTOFF && room < WIDE;
    Load load =
        new Load(
            RECORDS,
            DATA,
            INDEXES,
            LargeRecords.NONE,
            Map.of(SET, new Load.OfSet(RECORDS, DATA)),
            true,
            hasCutoff ? Optional.of(Clusters.NOON) : Optional.empty());
    return new ClusterCapacity(
        Map.of(NAME, load),
        new Layout(PODS.stream().map(pod -> node(pod, limit, room)).toList(), Map.of(NAME, 2)),
        HoldSupport.FORBIDDEN);
  }

  /**
   * Returns a node that has only this limit. Its disk has half as many dead records as live ones.
   */
  private static NodeCapacity node(String pod, Limit limit, double room) {
    long percent = Math.round(20 * room);
    long data = percent * GIB;
    long indexes = data / 10;
    Map<CapacitySetting, Long> settings =
        switch (limit) {
          case EVICT_USED -> Map.of(CapacitySetting.EVICT_USED, percent);
          case EVICT_INDEXES ->
              Map.of(
                  CapacitySetting.EVICT_INDEXES_MEMORY,
                  percent,
                  CapacitySetting.INDEXES_MEMORY_BUDGET,
                  10 * GIB);
          case USED -> Map.of(CapacitySetting.USED_LIMIT, percent);
          case AVAILABLE -> Map.of(CapacitySetting.AVAILABLE_LIMIT, 100 - percent);
          case INDEXES -> Map.of(CapacitySetting.INDEXES_MEMORY_BUDGET, indexes);
          case SYSTEM_MEMORY -> Map.of(CapacitySetting.SYSTEM_MEMORY_LIMIT, percent);
          case EVICTION_CUTOFF, FREE_BLOCKS, SET_RECORDS, SET_BYTES, POD_MEMORY -> Map.of();
        };
    NamespaceLimits.Quota quota =
        new NamespaceLimits.Quota(
            limit == Limit.SET_RECORDS ? percent * 1_000_000 : 0,
            limit == Limit.SET_BYTES ? data : 0);
    NamespaceLimits limits =
        new NamespaceLimits(
                NamespaceLimits.Medium.FILES,
                1,
                limit == Limit.FREE_BLOCKS ? data : 100 * GIB,
                false,
                settings,
                Map.of(SET, quota))
            .with(CapacitySetting.NSUP_PERIOD, 120);
    NodeMemory memory =
        new NodeMemory(
            10.0 * GIB, 0, limit == Limit.POD_MEMORY ? indexes + 300 * Usage.MEBIBYTE : 0);
    return new NodeCapacity(
        pod,
        new Reading.Known<>(pod),
        Map.of(NAME, new NodeStorage(limits, OccupiedBlocks.NONE, dead(DATA / 3), dead(DATA / 3))),
        memory,
        NodeCapacity.Start.NONE);
  }

  private static DeadRecords dead(double bytes) {
    return new DeadRecords(bytes, bytes);
  }
}
