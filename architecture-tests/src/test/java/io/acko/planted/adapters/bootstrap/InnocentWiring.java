package io.acko.planted.adapters.bootstrap;

import io.acko.planted.adapters.adapters.kubernetes.KubernetesModule;

record InnocentWiring(KubernetesModule module) {}
