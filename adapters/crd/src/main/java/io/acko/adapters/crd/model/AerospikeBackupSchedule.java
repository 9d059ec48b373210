package io.acko.adapters.crd.model;

import io.acko.adapters.crd.model.spec.AerospikeBackupScheduleSpec;
import io.acko.adapters.crd.model.status.AerospikeBackupScheduleStatus;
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

/** The AerospikeBackupSchedule custom resource. */
@Group("acko.io")
@Version("v1alpha1")
@Kind("AerospikeBackupSchedule")
@Plural("aerospikebackupschedules")
@Singular("aerospikebackupschedule")
@ShortNames("asbs")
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
@AdditionalPrinterColumn(name = "Schedule", jsonPath = ".spec.schedule")
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.conditions[?(@.type=='Ready')].status")
@AdditionalPrinterColumn(
    name = "LastBackup",
    type = AdditionalPrinterColumn.Type.DATE,
    jsonPath = ".status.lastSuccessfulTime")
@AdditionalPrinterColumn(name = "NextBackup", jsonPath = ".status.nextScheduleTime", priority = 1)
public final class AerospikeBackupSchedule
    extends CustomResource<AerospikeBackupScheduleSpec, AerospikeBackupScheduleStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  @Override
  @Required
  public @Nullable AerospikeBackupScheduleSpec getSpec() {
    return super.getSpec();
  }
}
