package io.acko.planted.spec.domain;

import io.acko.domain.spec.ClusterSpec;

final class ReadsSpecJson {
  boolean isPaused(ClusterSpec spec) {
    return spec.document().isTrue("paused");
  }
}
