package io.acko.planted.adapters.bootstrap;

import io.acko.planted.adapters.adapters.webhook.PublicWriter;

record UsesInternalType(PublicWriter writer) {}
