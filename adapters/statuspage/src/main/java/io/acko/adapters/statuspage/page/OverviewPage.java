package io.acko.adapters.statuspage.page;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.acko.adapters.ui.text.HtmlText;
import io.acko.domain.status.Headline;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Renders an {@link Overview} as one self-contained HTML page that is readable without JavaScript.
 * The template escapes every value except {@link #STYLE} and {@link #SCRIPT}.
 */
public final class OverviewPage {
  /** The inline style sheet. The content security policy allows it by its hash. */
  public static final String STYLE = HtmlText.resource(OverviewPage.class, "overview.css");

  /** The inline script that refreshes the page. The policy allows it by its hash. */
  public static final String SCRIPT = HtmlText.resource(OverviewPage.class, "live.js");

  private static final Template TEMPLATE =
      Mustache.compiler()
          .strictSections(true)
          .emptyStringIsFalse(true)
          .zeroIsFalse(true)
          .withEscaper(text -> Escapers.HTML.escape(HtmlText.replaceInvalidCharacters(text)))
          .compile(HtmlText.resource(OverviewPage.class, "overview.mustache"));

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The clusters that need the same level of attention. */
  record Group(Attention attention, int count, List<ClusterView> clusters) {}

  private OverviewPage() {}

  /** Returns the page, with the clusters that need the user's action first. */
  public static String render(Overview overview) {
    List<ClusterView> clusters =
        overview.clusters().stream()
            .map(cluster -> new ClusterView(cluster, overview.now()))
            .sorted(
                Comparator.comparing((ClusterView view) -> view.attention().state())
                    .thenComparing(ClusterView::status, Headline.WORST_FIRST)
                    .thenComparing(ClusterView::id))
            .toList();
    return TEMPLATE.execute(
        Map.ofEntries(
            Map.entry("style", STYLE),
            Map.entry("script", SCRIPT),
            Map.entry("overview", overview),
            Map.entry("time", TIME.format(overview.now())),
            Map.entry("groups", groups(clusters)),
            Map.entry("clusters", clusters)));
  }

  private static List<Group> groups(List<ClusterView> clusters) {
    return Arrays.stream(Headline.State.values())
        .map(Attention::new)
        .map(
            attention -> {
              List<ClusterView> members =
                  clusters.stream()
                      .filter(cluster -> cluster.attention().equals(attention))
                      .toList();
              return new Group(attention, members.size(), members);
            })
        .filter(group -> group.count() > 0)
        .toList();
  }
}
