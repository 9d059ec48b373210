package io.acko.adapters.statuspage;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.adapters.statuspage.http.PageSource;
import io.acko.adapters.statuspage.http.StatusPageServer;
import io.acko.adapters.statuspage.page.Overview;
import io.acko.adapters.statuspage.page.OverviewPage;
import java.util.function.Supplier;

/** Provides the {@link StatusPageServer}. Requires a {@code Supplier<Overview>}. */
public final class StatusPageModule extends AbstractModule {
  private final int port;

  /**
   * @param port the loopback port of the page; 0 disables it
   */
  public StatusPageModule(int port) {
    this.port = port;
  }

  @Provides
  @Singleton
  StatusPageServer server(Supplier<Overview> overview) {
    return new StatusPageServer(
        port,
        new PageSource(
            () -> OverviewPage.render(overview.get()), OverviewPage.STYLE, OverviewPage.SCRIPT));
  }
}
