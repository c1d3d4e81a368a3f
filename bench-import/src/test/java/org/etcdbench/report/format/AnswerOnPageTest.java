package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.imports.ImportedSamples;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** The first screen, and how the parts below it agree with it. */
class AnswerOnPageTest {
  private static final String TIME = "\\d+\\.\\d m?s";

  private final ResultSamples samples = new ResultSamples();

  /** A write that gets slower, and a read that does not. */
  private BenchResult sizes(int runs) {
    return samples
        .row(ResultSamples.put(3), runs, 1.6, ResultSamples.SHARED_HOST)
        .row(ResultSamples.put(7), runs, 3.2, ResultSamples.SHARED_HOST)
        .row(ResultSamples.range(3, Consistency.SERIALIZABLE), runs, 4.8)
        .row(ResultSamples.range(7, Consistency.SERIALIZABLE), runs, 4.8)
        .build();
  }

  @Test
  void hasTheFiguresOfEachSizeAndWhatChanges() throws Exception {
    Element sheet = sheet(page(sizes(5)));

    assertThat(text(sheet))
        .startsWith("etcd 3.6.4: 7 members compared with 3")
        .contains("RESULT", "lower throughput", "3 failures instead of 1.");
    assertThat(lines(sheet))
        .anyMatch(line -> line.matches("Writes to the leader \\| 3 \\| 62\\d \\|  \\| " + TIME))
        .anyMatch(line -> line.matches("7 \\| 31\\d \\| -(49|50|51)% \\| " + TIME));
  }

  @Test
  void saysOnceThatThereAreTooFewRuns() throws Exception {
    Document page = page(sizes(3));
    String all = text(page.getDocumentElement());

    assertThat(all.split("PRELIMINARY", -1)).hasSize(2);
    assertThat(all)
        .contains("3 runs per test; a reliable result needs at least 5.")
        .doesNotContain("VALID");
    assertThat(all).contains("\u00b1").doesNotContain("too few runs");
    assertThat(text(sheet(page))).contains("./etcd-bench run ");
  }

  /** Figures of the first screen stand in the tables below as they are. */
  @Test
  void oneTestHasOneNameAndOneFigure() throws Exception {
    Document page = page(sizes(5));
    List<String> first = lines(sheet(page));
    String below = text(HtmlFormatTest.elements(page, "details").get(0));

    assertThat(below).contains("Writes to the leader, 1 client").doesNotContain("put leader");
    for (String line : first) {
      String[] cells = line.split(" \\| ", -1);
      assertThat(below).contains(" " + cells[cells.length - 3] + " ");
    }
  }

  @Test
  void aTargetStandsAtTheTopAndInTheDrawings() throws Exception {
    BenchResult result = sizes(5);
    ProfileSource profile =
        RecordBuilder.copyOf(ResultParts.profile("quick", "", List.of()))
            .with(ProfileSource::slo, List.of(Slo.parse("put.p99<5ms")))
            .build();
    Document page = page(RecordBuilder.copyOf(result).with(BenchResult::profile, profile).build());

    assertThat(text(sheet(page))).contains("PASS put.p99<5ms with 3 members: ", "FAIL put.p99<5ms");
    assertThat(HtmlFormatTest.elements(page, "desc"))
        .extracting(Element::getTextContent)
        .filteredOn(description -> description.contains("Target: put.p99<5ms."))
        .hasSize(1);
  }

  @Test
  void whatMustNotBeUsedHasNoBarAndSaysWhy() throws Exception {
    Finding election = new Finding(Finding.Code.LEADER_CHANGED, "m2 leads.");
    samples.row(ResultSamples.put(3), 5, 1.6).row(ResultSamples.put(7), 5, 3.2, election);
    Element sheet = sheet(page(samples.build()));

    assertThat(text(sheet)).contains("INVALID", "leader changed");
    assertThat(HtmlFormatTest.elements(sheet, "svg")).hasSize(1);
  }

  @Test
  void testsOfOneSizeHaveTheirFiguresAndNoChange() throws Exception {
    samples.row(ResultSamples.put(3), 5, 1.6);
    Element sheet = sheet(page(samples.build()));

    assertThat(text(sheet)).startsWith("etcd 3.6.4, 3 members").doesNotContain("change");
    assertThat(lines(sheet)).singleElement().asString().matches("Writes .* \\| 62\\d \\| " + TIME);
  }

  @Test
  void loadsAtARateAreComparedByTheirLatency() throws Exception {
    Element sheet = sheet(page(ReportFormatsTest.sample("rates")));

    assertThat(text(HtmlFormatTest.elements(sheet, "thead").get(0)))
        .endsWith("p99 latency change requests/s");
  }

  @Test
  void figuresOfAnotherToolHaveTheirPage() throws Exception {
    Element sheet =
        sheet(page(ImportedSamples.result("members,op,p99 (ms)\n3,put,10\n7,put,20\n")));

    assertThat(text(sheet)).contains("imported", "10.0 ms", "20.0 ms").doesNotContain("NaN");
  }

  @Test
  @QuickSystemTest
  void aFewTestsOfManyMakeTheFirstPage() throws Exception {
    for (int clients = 1; clients <= 40; clients++) {
      samples.row(put(3, clients), 4, 1.6).row(put(7, clients), 4, 3.2);
    }
    Element sheet = sheet(page(samples.build()));

    assertThat(lines(sheet)).hasSize(28);
    assertThat(text(sheet)).contains("26 more tests in the Comparison section.");
  }

  private static Scenario put(int members, int clients) {
    Scenario put = ResultSamples.put(members);
    return ScenarioBuilder.copyOf(put)
        .members(members)
        .load(new ClosedLoad(clients, clients))
        .build();
  }

  private static Document page(BenchResult result) throws Exception {
    return HtmlFormatTest.parse(HtmlFormatTest.html(result, List.of()));
  }

  private static Element sheet(Document page) {
    return HtmlFormatTest.elements(page, "article").get(0);
  }

  /** Each line of its tables. */
  private static List<String> lines(Element sheet) {
    return HtmlFormatTest.elements(sheet, "tbody").stream()
        .flatMap(body -> HtmlFormatTest.elements(body, "tr").stream())
        .map(AnswerOnPageTest::cells)
        .toList();
  }

  private static String cells(Element row) {
    List<String> cells = new ArrayList<>();
    for (Node node = row.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element cell) {
        cells.add(text(cell));
      }
    }
    return String.join(" | ", cells);
  }

  private static String text(Element element) {
    return element.getTextContent().replaceAll("\\s+", " ").strip();
  }
}
