package io.acko.planted.api;

import io.acko.domain.api.PublicApi;
import java.util.List;

public interface Exposes {
  @PublicApi
  interface InTypeArgument {
    List<? extends Unmarked> all();
  }

  @PublicApi
  class AsSuperclass extends Unmarked {}

  @PublicApi
  record InConstructor(int size) {
    public InConstructor(Unmarked[] all) {
      this(all.length);
    }
  }

  @PublicApi
  interface InNestedType {
    record Nested(Unmarked value) {}
  }

  @PublicApi
  abstract class InProtectedMethod {
    protected abstract Unmarked value();
  }

  @PublicApi
  sealed interface AsSubtype {}

  record Subtype() implements AsSubtype {}

  @PublicApi
  interface OtherLibrary {
    org.slf4j.Logger logger();
  }

  @PublicApi(only = "renamed")
  interface MissingMember {}
}
