package io.acko.adapters.observability.metrics;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.BackupResource;
import java.util.List;

/** Provides the cached backups, restores and schedules. */
@FunctionalInterface
public interface BackupCache {
  /** Returns the resources of a namespace. */
  Reading<List<BackupResource>> list(String namespace);
}
