package io.acko.planted.spec.domain;

import io.acko.domain.spec.ClusterSpec;

final class Innocent {
  boolean isPaused(ClusterSpec spec) {
    return spec.paused();
  }
}
