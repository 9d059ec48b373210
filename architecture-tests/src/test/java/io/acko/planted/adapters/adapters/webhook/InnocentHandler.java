package io.acko.planted.adapters.adapters.webhook;

import io.acko.planted.adapters.application.usecase.AdmitResource;

record InnocentHandler(AdmitResource useCase) {}
