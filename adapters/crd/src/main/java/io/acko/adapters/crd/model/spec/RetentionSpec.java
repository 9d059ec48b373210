package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** Which backups of a schedule are deleted from the store. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record RetentionSpec(
    @JsonPropertyDescription("Number of complete backups to keep.") @Min(1)
        @Nullable Integer maxCount,
    @JsonPropertyDescription("Age in days at which a backup is deleted.") @Min(1)
        @Nullable Integer maxAgeDays,
    @JsonPropertyDescription(
            "Largest accepted drop in the number of records of an Aerospike namespace, in "
                + "percent, compared with the earlier backups in the store. After a larger drop, "
                + "no backup is deleted until the number recovers or you confirm a backup. With "
                + "100, even an empty backup is accepted. Defaults to 33, which accepts a drop "
                + "from 1000 records to 700, but not to 600.")
        @Min(0)
        @Max(100)
        @Nullable Integer maxRecordDropPercent,
    @JsonPropertyDescription(
            "If true, a backup is good although it lacks the bins that absctl cannot read, such "
                + "as objects that a client serialized. Every schedule of the cluster with this "
                + "destination must set it. Defaults to false: such a backup keeps its files, but "
                + "fails, replaces no earlier backup, and is restored only if you select it.")
        @Nullable Boolean acceptMissingBins) {}
