package io.acko.architecture;

import java.util.List;
import java.util.Set;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;

/**
 * A part of the release gate, which is one row of {@code .ci/parts}.
 *
 * @param arguments the arguments for Maven
 * @param tags the JUnit tag expression that selects the tests; empty if JUnit does not run the part
 */
record GatePart(String name, List<String> arguments, String tags) {

  static List<GatePart> all() {
    return BuildModule.read(BuildModule.ROOT.resolve(".ci/parts"))
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" *; *", -1))
        .map(cells -> new GatePart(cells[0], List.of(cells[1].split(" ")), cells[2]))
        .toList();
  }

  /** Returns whether this part runs a test that has the given tags. */
  boolean selects(Set<String> tagsOfTest) {
    boolean isExcludedByProfile = runsFullTier() && tagsOfTest.contains("nightly");
    return !tags.isEmpty()
        && !isExcludedByProfile
        && TagExpression.parseFrom(tags)
            .tagExpressionOrThrow(IllegalArgumentException::new)
            .evaluate(tagsOfTest.stream().map(TestTag::create).toList());
  }

  /** Returns whether the tag expression mentions the tag. */
  boolean usesTag(String tag) {
    return List.of(tags.split("[^\\w-]+")).contains(tag);
  }

  boolean runsFullTier() {
    return arguments.contains("-Pfull");
  }

  /** Returns whether the part runs the {@code *IT} classes. */
  boolean runsIntegrationTests() {
    return arguments.contains("verify");
  }
}
