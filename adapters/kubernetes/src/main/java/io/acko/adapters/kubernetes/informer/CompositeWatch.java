package io.acko.adapters.kubernetes.informer;

import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Combines the watches on clusters and templates. A template change enqueues its clusters. */
public final class CompositeWatch implements ClusterWatch {
  private final InformerClusterWatch clusters;
  private final InformerTemplateRepository templates;

  public CompositeWatch(InformerClusterWatch clusters, InformerTemplateRepository templates) {
    this.clusters = clusters;
    this.templates = templates;
  }

  @Override
  public void start(ChangeListener listener) {
    templates.start(name -> clusters.referringTo(name).forEach(listener::changed));
    clusters.start(listener);
  }

  @Override
  public boolean synced() {
    return clusters.synced() && templates.synced();
  }

  @Override
  public Optional<String> syncError() {
    return clusters.synced() ? templates.syncError() : clusters.syncError();
  }

  @Override
  public boolean isWatching() {
    return clusters.isWatching();
  }

  @Override
  public SortedMap<String, Duration> ages() {
    return clusters.ages();
  }

  @Override
  public Optional<String> staleObject() {
    return clusters.staleObject();
  }

  @Override
  public List<List<String>> unreadable() {
    return clusters.unreadable();
  }

  @Override
  public boolean isSelected(ClusterKey key) {
    return clusters.isSelected(key);
  }

  @Override
  public List<ObservedCluster> clusters() {
    return clusters.clusters();
  }

  @Override
  public void onBackupChange(Consumer<BackupResource> listener) {
    clusters.onBackupChange(listener);
  }

  @Override
  public List<BackupResource> backups() {
    return clusters.backups();
  }

  @Override
  public void close() {
    clusters.close();
    templates.stop();
  }
}
