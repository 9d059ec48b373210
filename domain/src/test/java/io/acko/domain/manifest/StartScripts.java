package io.acko.domain.manifest;

/** The scripts that start a server, for the tests of other modules. */
public final class StartScripts {
  public static final String SERVER = ServerStartScript.COMMAND.get(2);
  public static final String INIT = InitContainerScript.TEXT;

  private StartScripts() {}
}
