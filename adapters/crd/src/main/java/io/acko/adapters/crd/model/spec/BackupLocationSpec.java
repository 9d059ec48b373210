package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Where backups are stored. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BackupLocationSpec(
    @JsonPropertyDescription("A bucket of an S3-compatible store. Set either s3 or pvc.")
        @Nullable S3LocationSpec s3,
    @JsonPropertyDescription("A PVC. Set either s3 or pvc.") @Nullable PvcLocationSpec pvc) {}
