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
            "By how many percent a namespace may have fewer records than in an earlier backup in the store. After a larger drop, no backup is deleted until the records are back or a backup is confirmed. 100 accepts even an empty backup. The default is 33.")
        @Min(0)
        @Max(100)
        @Nullable Integer maxRecordDropPercent) {}
