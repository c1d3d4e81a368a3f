package org.etcdbench.report.write;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.etcdbench.report.chart.Palette;
import org.etcdbench.report.doc.Document;

/** Writes a document as one HTML file that needs no network. */
public final class HtmlWriter {
  private static final TemplateEngine ENGINE =
      TemplateEngine.createPrecompiled(
          null,
          ContentType.Html,
          HtmlWriter.class.getClassLoader(),
          HtmlWriter.class.getPackageName());

  private HtmlWriter() {}

  /**
   * Writes the page.
   *
   * @param json embedded for scripts that read the page
   * @param tool the name and version for the footer
   */
  public static void write(Document document, String json, String tool, Appendable out)
      throws IOException {
    String css =
        resource("page.css")
            .replace("/*light*/", Palette.lightVariables())
            .replace("/*dark*/", Palette.darkVariables())
            .replace("/*charts*/", Palette.rules())
            .replace("/*headings*/", StackedTable.rules());
    // an unescaped "<" could end the script element
    String data = json.replace("<", "\\u003c");
    StringOutput html = new StringOutput();
    ENGINE.render("page.jte", new Page(document, data, css, resource("page.js"), tool), html);
    out.append(html.toString());
  }

  record Page(Document document, String data, String css, String script, String tool) {}

  private static String resource(String name) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(HtmlWriter.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
