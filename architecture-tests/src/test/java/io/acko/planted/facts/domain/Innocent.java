package io.acko.planted.facts.domain;

import io.acko.domain.disruption.facts.SafetyContext;

record Innocent(SafetyContext facts) {
  SafetyContext derived() {
    return facts.withLastValidSpec();
  }
}
