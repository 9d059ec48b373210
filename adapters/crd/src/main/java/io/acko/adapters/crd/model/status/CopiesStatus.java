package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.status.Copies;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import java.util.List;
import java.util.Optional;

/**
 * How many complete copies of an Aerospike namespace are on running servers. A replica that is
 * still being filled, or is on the volume of a stopped pod, does not count.
 */
record CopiesStatus(
    @JsonPropertyDescription(
            "Number of complete copies on running servers, for the partition that has the "
                + "fewest. Absent if unknown.")
        @SchemaFrom(type = Integer.class)
        Optional<Integer> complete,
    @JsonPropertyDescription(
            "Memory, Persistent (on PVCs) or Ephemeral (on storage that a restart may lose).")
        String medium,
    @JsonPropertyDescription(
            "Pods that must not be stopped. Each has the only complete copy of a partition, "
                + "or may have the only copy of a recent write.")
        List<String> soleHolders,
    @JsonPropertyDescription("Why the copies cannot be counted. No pod should be stopped then.")
        String unknown) {
  static CopiesStatus of(Copies copies) {
    return switch (copies) {
      case Copies.Counted counted ->
          new CopiesStatus(
              Optional.of(counted.complete()),
              counted.medium().text(),
              counted.soleHolders(),
              /* unknown= */ "");
      case Copies.Unknown(String cause) ->
          new CopiesStatus(Optional.empty(), /* medium= */ "", List.of(), cause);
    };
  }

  Copies toDomain() {
    if (complete.isEmpty()) {
      return new Copies.Unknown(unknown);
    }
    return new Copies.Counted(
        complete.get(),
        ApiEnum.parse(Copies.Medium.values(), medium).orElse(Copies.Medium.EPHEMERAL),
        soleHolders);
  }
}
