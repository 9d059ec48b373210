package io.acko.domain.pod.start;

import io.acko.domain.observation.StartupFiles;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the ConfigMap entries of a test. */
final class Entries {
  private Entries() {}

  /** Takes the names of the members between spaces. Null stands for a missing entry. */
  static MemberEntries of(
      @Nullable String members, @Nullable String required, @Nullable String minimum) {
    Map<String, String> data = new HashMap<>();
    if (members != null) {
      data.put(
          StartupFiles.MEMBERS,
          Stream.of(members.split(" ", -1))
              .map(name -> name + ".demo/3002\n")
              .collect(Collectors.joining()));
    }
    data.put(StartupFiles.REQUIRED_MEMBERS, required);
    data.put(StartupFiles.MIN_CLUSTER_SIZE, minimum);
    data.put(StartupFiles.MEMBERS_HAVE_DATA, "/data/a\n");
    return MemberEntries.of(key -> Optional.ofNullable(data.get(key)));
  }
}
