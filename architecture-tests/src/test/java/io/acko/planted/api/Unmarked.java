package io.acko.planted.api;

public class Unmarked {}
