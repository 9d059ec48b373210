package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** A bucket of an S3-compatible store. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record S3LocationSpec(
    @JsonPropertyDescription("Name of the bucket, which must exist.") @Required
        @Nullable String bucket,
    @JsonPropertyDescription(
            "Directory in the bucket. Each backup is a subdirectory of it. Use a separate "
                + "prefix for each cluster.")
        @Nullable String prefix,
    @JsonPropertyDescription(
            "URL of the store, for example https://s3.example.org. Defaults to AWS.")
        @Nullable String endpoint,
    @JsonPropertyDescription("Region of the bucket.") @Nullable String region,
    @JsonPropertyDescription(
            "Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Only the Job"
                + " reads it. Without it, the Job uses the workload identity of "
                + "job.serviceAccountName.")
        @Nullable String credentialsSecretName,
    @JsonPropertyDescription("Secret with the key ca.crt, if the store has a private CA.")
        @Nullable String caSecretName) {}
