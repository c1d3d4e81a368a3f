package org.etcdbench.cli.options;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.report.write.JsonText;
import picocli.CommandLine.Option;

/** Options that select text or JSON output. */
@Heading(Heading.Group.OUTPUT)
public final class JsonOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: text or json. Default: text.")
  private Format format = Format.TEXT;

  @Option(names = "--json", description = "Same as -o json.")
  private boolean json;

  /** The values of {@code --output}. */
  public enum Format {
    TEXT,
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean asked() {
    return json || format == Format.JSON;
  }

  /** Prints maps, lists and plain values. */
  public static void print(Map<String, ?> answer, PrintWriter out) {
    out.print(JsonText.of(answer));
    out.flush();
  }
}
