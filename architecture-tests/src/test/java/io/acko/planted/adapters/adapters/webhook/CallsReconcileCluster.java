package io.acko.planted.adapters.adapters.webhook;

import io.acko.planted.adapters.application.usecase.ReconcileCluster;

record CallsReconcileCluster(ReconcileCluster useCase) {}
