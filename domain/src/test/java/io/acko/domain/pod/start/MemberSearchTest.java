package io.acko.domain.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PortState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSearchTest {
  @ParameterizedTest
  @CsvSource({
    "NEW_POD, , 2, 0",
    "NEW_POD, b c, , 1",
    "NEW_POD, b c, 10, 1",
    "NEW_POD, ab c, 2, 2",
    "NEW_POD, a b c, 2, 0",
    "OUTDATED, a b c, 2, 0",
    "OUTDATED, b, 2, 2",
    "EMPTIED, a b c, 1, 1",
    "EMPTIED, a b c, 3, 2",
    "EMPTIED, a b c, , 0",
    "EMPTIED, a, 1, 1",
    "INTERRUPTED, a b c d, 1, 3",
    "INTERRUPTED, b c, , 0",
    "INTERRUPTED, a, 1, 0"
  })
  void requiredMembersDependOnTheReason(
      WaitReason reason, @Nullable String members, @Nullable String required, int expected) {
    assertThat(MemberSearch.begin(Entries.of(members, required, null), "a", reason).required())
        .isEqualTo(expected);
  }

  @Test
  void emptiedMemberDoesNotWaitIfMembersNeedNoData() {
    MemberEntries entries = new MemberEntries(Optional.of(List.of("a.x/1")), "1", "", List.of());

    assertThat(MemberSearch.begin(entries, "a", WaitReason.EMPTIED).hasSucceeded()).isTrue();
  }

  @Test
  void triesTheOthersInOrderUntilEnoughAnswer() {
    MemberSearch search =
        MemberSearch.begin(Entries.of("a b c d", "1", null), "a", WaitReason.EMPTIED);
    assertThat(search.next()).contains(new HostAndPort("b.demo", 3002));

    search = search.after(PortState.SILENT);
    assertThat(search.hasSucceeded()).isFalse();
    assertThat(search.next()).contains(new HostAndPort("c.demo", 3002));

    search = search.after(PortState.OPEN);
    assertThat(search.hasSucceeded()).isTrue();
    assertThat(search.next()).isEmpty();
  }

  @Test
  void malformedMemberIsNotReached() {
    MemberEntries entries =
        new MemberEntries(Optional.of(List.of("b.demo", "c.demo/1")), "2\n", "", List.of());

    MemberSearch search =
        MemberSearch.begin(entries, "a", WaitReason.NEW_POD).after(PortState.OPEN);

    assertThat(search.next()).isEmpty();
    assertThat(search.failure()).startsWith("1 of 2 required members answer");
  }

  @Test
  void onlyAnInterruptedPodStopsWaiting() {
    Duration limit = StartupFiles.LONGEST_DELAY;

    assertThat(WaitReason.INTERRUPTED.endsAfter(limit.minusMillis(1))).isFalse();
    assertThat(Stream.of(WaitReason.values()).filter(reason -> reason.endsAfter(limit)))
        .containsExactly(WaitReason.INTERRUPTED);
  }

  @Test
  void noProbeWatchesTheInitContainer() {
    assertThat(Stream.of(WaitReason.values()).filter(reason -> !reason.isWatchedByProbe()))
        .containsExactly(WaitReason.NEW_POD);
  }

  @Test
  void blankLinesOfAnEntryDoNotCount() {
    assertThat(MemberEntries.linesOf(" a \n\nb")).containsExactly("a", "b");
  }
}
