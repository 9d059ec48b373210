package io.acko.planted.adapters.application.usecase;

public record AdmitResource() {}
