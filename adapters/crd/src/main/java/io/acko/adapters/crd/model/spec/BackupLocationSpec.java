package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Where backups are stored. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BackupLocationSpec(
    @JsonPropertyDescription("A bucket of an S3-compatible store. Set exactly one store.")
        @Nullable S3LocationSpec s3,
    @JsonPropertyDescription("A container of Azure Blob Storage. Set exactly one store.")
        @Nullable AzureLocationSpec azure,
    @JsonPropertyDescription("A PVC. Set exactly one store.") @Nullable PvcLocationSpec pvc) {

  /**
   * A CEL rule: an update must not change the location. The Secret, the region and the endpoint may
   * change.
   */
  static final String UNCHANGED =
      "has(self.s3) == has(oldSelf.s3) && (!has(self.s3) || (self.s3.bucket == oldSelf.s3.bucket"
          + " && has(self.s3.prefix) == has(oldSelf.s3.prefix)"
          + " && (!has(self.s3.prefix) || self.s3.prefix == oldSelf.s3.prefix)))"
          + " && has(self.pvc) == has(oldSelf.pvc) && (!has(self.pvc) || (self.pvc.claimName == oldSelf.pvc.claimName"
          + " && has(self.pvc.prefix) == has(oldSelf.pvc.prefix)"
          + " && (!has(self.pvc.prefix) || self.pvc.prefix == oldSelf.pvc.prefix)))"
          + " && has(self.azure) == has(oldSelf.azure) && (!has(self.azure) || (self.azure.container == oldSelf.azure.container"
          + " && has(self.azure.prefix) == has(oldSelf.azure.prefix)"
          + " && (!has(self.azure.prefix) || self.azure.prefix == oldSelf.azure.prefix)))";
}
