package io.acko.planted.api;

import io.acko.domain.api.PublicApi;

@PublicApi(only = "name")
public record Innocent(String name, Unmarked internal) {
  public record Nested(Unmarked internal) {}
}
