package io.acko.domain.manifest;

/** The script that discards surplus records, for the tests of other modules. */
public final class ErasureScripts {
  public static final String SURPLUS = SurplusScript.TEXT;

  private ErasureScripts() {}
}
