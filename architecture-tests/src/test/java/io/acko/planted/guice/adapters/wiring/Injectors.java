package io.acko.planted.guice.adapters.wiring;

import com.google.inject.Guice;
import com.google.inject.Injector;

final class Injectors {
  private Injectors() {}

  static Injector start() {
    return Guice.createInjector();
  }
}
