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
  private final InformerClusterWatch watch;
  private final InformerTemplateRepository templates;

  public CompositeWatch(InformerClusterWatch watch, InformerTemplateRepository templates) {
    this.watch = watch;
    this.templates = templates;
  }

  @Override
  public void start(ChangeListener listener) {
    templates.start(name -> watch.referringTo(name).forEach(listener::changed));
    watch.start(listener);
  }

  @Override
  public boolean synced() {
    return watch.synced() && templates.synced();
  }

  @Override
  public Optional<String> syncError() {
    return watch.synced() ? templates.syncError() : watch.syncError();
  }

  @Override
  public boolean isWatching() {
    return watch.isWatching();
  }

  @Override
  public SortedMap<String, Duration> ages() {
    return watch.ages();
  }

  @Override
  public Optional<String> staleObject() {
    return watch.staleObject();
  }

  @Override
  public List<List<String>> unreadable() {
    return watch.unreadable();
  }

  @Override
  public boolean contains(ClusterKey key) {
    return watch.contains(key);
  }

  @Override
  public List<ObservedCluster> clusters() {
    return watch.clusters();
  }

  @Override
  public void onBackupChange(Consumer<BackupResource> listener) {
    watch.onBackupChange(listener);
  }

  @Override
  public List<BackupResource> backups() {
    return watch.backups();
  }

  @Override
  public void close() {
    watch.close();
    templates.stop();
  }
}
