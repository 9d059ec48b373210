package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** A container of Azure Blob Storage. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record AzureLocationSpec(
    @JsonPropertyDescription("Name of the container, which must exist.") @Required
        @Nullable String container,
    @JsonPropertyDescription("Directory in the container.") @Nullable String prefix,
    @JsonPropertyDescription("URL of the account, such as https://NAME.blob.core.windows.net.")
        @Required
        @Nullable String endpoint,
    @JsonPropertyDescription("Secret with the keys AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.")
        @Required
        @Nullable String credentialsSecretName) {}
