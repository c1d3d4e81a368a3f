package org.etcdbench.cli.options;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.plan.ObserveSettings;
import picocli.CommandLine.Option;

/** The option for members that serve their metrics on another URL. */
public final class MetricsUrlsOption {
  public static final String NAME = "--metrics-urls";

  @Heading(Heading.Group.METRICS)
  @Option(
      names = NAME,
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Metrics URLs of the members: one for each endpoint, in any order, or member=URL. Default: the client URLs.")
  private List<String> urls = new ArrayList<>();

  /** Returns the URLs without their members' names. */
  public List<URI> pages() {
    ObserveSettings settings = settings();
    return IntStream.range(0, urls.size())
        .mapToObj(i -> settings.urlOf(urls.get(i).replaceFirst("=.*", ""), i).orElseThrow())
        .toList();
  }

  /** Returns the validated URLs. */
  public ObserveSettings settings() {
    try {
      return new ObserveSettings(true, urls);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
  }
}
