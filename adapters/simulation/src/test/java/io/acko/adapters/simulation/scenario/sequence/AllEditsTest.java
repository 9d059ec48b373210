package io.acko.adapters.simulation.scenario.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.sequence.EditCase.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Combines every kind of edit, and its revert, with every kind of fault. The page {@code
 * testing.md} lists the requirements, and explains how to replay one run.
 */
@Tag("nightly")
@Tag("edits")
class AllEditsTest {
  private static final int TRACE_KEPT = 2_000;
  private static final int STORY_LINES = 30;

  /** A number that shares no factor with the number of variants, so that it reaches all of them. */
  private static final int STRIDE = 11;

  /** The cases that always run, because they are known to be dangerous. */
  private static final List<String> DANGEROUS =
      List.of(
          "change the image, during the wait, .* of the lowest pod, operator runs",
          "change the image, during the wait, (crash|emptied volume|long power loss) of the lowest pod, operator stopped",
          "change the image, in the middle, (crash|emptied volume|long power loss) of the .* pod, operator runs",
          "rename the data file, in the middle, .* of the lowest pod, operator runs",
          "rename the data file, in the middle, (long power loss|replaced machine) of the lowest pod, operator stopped",
          "replace the rack .*, in the middle, (deletion|replaced machine) of the lowest pod, operator (runs|stopped)",
          "(keep the records in memory|refill all pods), in the middle, long crash loop of the lowest pod, operator runs",
          "lower the factor, just before, short (drain|power loss) of the highest pod, operator runs",
          "raise the eviction threshold .*, after the end, crash of the lowest pod, .*",
          "revert: grow a full cluster .*, after the end, crash of the lowest pod, operator runs",
          "add external access that gets no address, after the end, crash of the lowest pod, operator runs",
          "use the room of a volume .*, after the end, crash of the lowest pod, operator runs",
          "scale down, in the middle, long power loss of the lowest pod, operator (runs|returns)",
          "scale down, in the middle, replaced machine and volume of the lowest pod, operator runs",
          "scale down, after unobserved migrations, long power loss of the lowest pod, operator returns",
          "scale down, after unobserved migrations, emptied volume of the lowest pod, operator stopped",
          "revert early: scale down, at the start, replaced machine of the lowest pod, operator runs",
          "revert early: replace the rack .*, in the middle, long power loss of the highest pod, operator runs",
          "add a namespace, in the middle, (long power loss|emptied volume) of the highest pod, operator runs",
          "(revert: add|remove) a namespace, at the start, deletion of the lowest pod, operator runs",
          "raise the factor from 1, (just before|in the middle), long power loss of the lowest pod, operator runs");

  @Test
  void everyEditSurvivesEveryFault() {
    Pattern requested = Pattern.compile(System.getProperty("edits", ".*"));
    List<EditCase> cases =
        (Boolean.getBoolean("edits.all") ? pairs().stream().flatMap(List::stream) : selection())
            .filter(one -> requested.matcher(one.toString()).matches())
            .toList();
    assertThat(cases).as("the cases that match %s", requested).isNotEmpty();

    long start = System.nanoTime();
    List<String> failures =
        Enumeration.runOnAllCores(cases, one -> run(one, cases.size() == 1)).stream()
            .flatMap(Optional::stream)
            .toList();

    System.out.printf(
        "edits: %d runs in %d s, %d failed%n",
        cases.size(), Duration.ofNanos(System.nanoTime() - start).toSeconds(), failures.size());
    assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
  }

  /** Returns the variants of each pair of an edit, or its revert, and a fault. */
  private static List<List<EditCase>> pairs() {
    List<List<EditCase>> pairs = new ArrayList<>();
    for (Edit edit : Edit.ALL) {
      for (Fault fault : Fault.values()) {
        pairs.add(EditCase.variants(edit, List.of(Step.EDIT), fault));
        pairs.add(EditCase.variants(edit, List.of(Step.REVERT, Step.EARLY_REVERT), fault));
      }
    }
    return pairs;
  }

  /** Takes another variant of each pair, because all variants together would take hours. */
  private static Stream<EditCase> selection() {
    List<List<EditCase>> pairs = pairs();
    Pattern dangerous = Pattern.compile(String.join("|", DANGEROUS));
    Stream<EditCase> varied =
        IntStream.range(0, pairs.size())
            .mapToObj(
                i -> {
                  int edit = i / (2 * Fault.values().length);
                  return pairs
                      .get(i)
                      .get((STRIDE * (i / 2) + edit + 2 * (i % 2)) % pairs.get(i).size());
                });
    Stream<EditCase> known =
        pairs.stream()
            .flatMap(List::stream)
            .filter(one -> dangerous.matcher(one.toString()).matches());
    return Stream.concat(known, varied).distinct();
  }

  /** Runs a case and prints the story of a failure at once. Returns the name and the failure. */
  private static Optional<String> run(EditCase editCase, boolean isAlone) {
    EditRun.Result result = EditRun.run(editCase, isAlone ? TRACE_KEPT : 1);
    List<String> story = result.story();
    if (isAlone) {
      result.trace().forEach(System.out::println);
      story.forEach(System.out::println);
    }
    Optional<String> failure = result.failure().map(found -> editCase + " => " + found);
    List<String> last = story.subList(Math.max(0, story.size() - STORY_LINES), story.size());
    failure.ifPresent(
        text ->
            System.out.printf(
                "FAILED %s%n%s%nreplay: -Dtest=AllEditsTest -Dedits.all=true -Dedits='%s'%n%n",
                text, String.join("\n", last), editCase));
    return failure;
  }
}
