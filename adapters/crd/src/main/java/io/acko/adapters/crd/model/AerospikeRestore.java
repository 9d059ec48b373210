package io.acko.adapters.crd.model;

import io.acko.adapters.crd.model.spec.AerospikeRestoreSpec;
import io.acko.adapters.crd.model.status.AerospikeBackupStatus;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.Annotations;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** The AerospikeRestore custom resource. */
@Group("acko.io")
@Version("v1alpha1")
@Kind("AerospikeRestore")
@Plural("aerospikerestores")
@Singular("aerospikerestore")
@ShortNames("asr")
@Annotations("helm.sh/resource-policy=keep")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterName")
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type=='Ready')].reason")
@AdditionalPrinterColumn(
    name = "Age",
    type = AdditionalPrinterColumn.Type.DATE,
    jsonPath = ".metadata.creationTimestamp")
@AdditionalPrinterColumn(
    name = "Message",
    jsonPath = ".status.conditions[?(@.type=='Ready')].message",
    priority = 1)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(
    name = "BackupRecords",
    type = AdditionalPrinterColumn.Type.INTEGER,
    jsonPath = ".status.backup.records")
@AdditionalPrinterColumn(name = "Location", jsonPath = ".status.backup.location", priority = 1)
public final class AerospikeRestore
    extends CustomResource<AerospikeRestoreSpec, AerospikeBackupStatus> implements Namespaced {
  private static final long serialVersionUID = 1L;

  @Override
  @Required
  public @Nullable AerospikeRestoreSpec getSpec() {
    return super.getSpec();
  }
}
