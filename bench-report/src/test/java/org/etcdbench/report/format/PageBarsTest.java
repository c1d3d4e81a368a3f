package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.etcdbench.report.format.HtmlFormatTest.elements;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** The bars on the first screen of a page. */
class PageBarsTest {
  private static final Path KUBERNETES =
      Path.of(
          "../bench-model/src/test/resources/org/etcdbench/core/result/store/8f97aa79/kubernetes");

  /** The cell of each bar, which is the first of its row. */
  private static List<Element> cells(BenchResult result) throws Exception {
    return elements(HtmlFormatTest.parse(HtmlFormatTest.html(result, List.of())), "table").stream()
        .filter(table -> table.getAttribute("class").startsWith("bars"))
        .flatMap(table -> elements(table, "tr").stream())
        .flatMap(row -> elements(row, "td").stream().limit(1))
        .toList();
  }

  private static boolean hasBar(Element cell) {
    return !elements(cell, "svg").isEmpty();
  }

  private static double figure(Element cell) {
    return Double.parseDouble(cell.getTextContent().replaceAll("[^\\d.]", ""));
  }

  private static double widthPct(Element cell) {
    return Double.parseDouble(elements(cell, "svg").get(0).getAttribute("width").replace("%", ""));
  }

  private static void assertOneScale(List<Element> cells) {
    double greatest = cells.stream().mapToDouble(PageBarsTest::figure).max().orElseThrow();
    assertThat(cells)
        .allSatisfy(
            cell ->
                assertThat(widthPct(cell)).isCloseTo(85 * figure(cell) / greatest, within(2.0)));
  }

  @Test
  void chartsOfDifferentLoadsShareAScale() throws Exception {
    List<Element> cells = cells(ResultSamples.twoSizes());

    assertThat(cells).hasSize(4);
    assertOneScale(cells);
  }

  @Test
  void aPhaseThatIsSlowerThanEveryRequestKindHasABar() throws Exception {
    List<Element> cells = cells(ResultStore.load(KUBERNETES));

    assertThat(cells).hasSize(18).allMatch(PageBarsTest::hasBar);
    assertOneScale(cells);
  }

  @Test
  void anInvalidFigureHasAReasonInsteadOfABarAndDoesNotSetTheScale() throws Exception {
    Finding changed = new Finding(Finding.Code.LEADER_CHANGED, "m2 became leader");
    List<Element> cells =
        cells(
            new ResultSamples()
                .row(ResultSamples.range(3, Consistency.LINEARIZABLE), 2, 1, changed)
                .row(ResultSamples.put(3), 2, 1.6)
                .row(ResultSamples.range(3, Consistency.SERIALIZABLE), List.of())
                .build());

    assertThat(cells)
        .filteredOn(cell -> !hasBar(cell))
        .extracting(Element::getTextContent)
        .satisfiesExactlyInAnyOrder(
            invalid -> assertThat(invalid).endsWith("invalid: leader changed"),
            empty -> assertThat(empty).isEqualTo("no data"));
    assertOneScale(cells.stream().filter(PageBarsTest::hasBar).toList());
  }

  /** A fixed rate for 4 s, beside a test that has enough requests for a p99. */
  private static ResultSamples atRate(double perSec) {
    ResultSamples samples =
        new ResultSamples().row(ResultSamples.range(3, Consistency.LINEARIZABLE), 1, 4.8);
    Scenario put = OpenSamples.put(DriverKind.LEAN, perSec, Arrival.CONSTANT);
    return samples.row(put, new OpenSamples().runs(samples, put, 1));
  }

  private static List<String> reasons(BenchResult result) throws Exception {
    return cells(result).stream()
        .filter(cell -> !hasBar(cell))
        .map(Element::getTextContent)
        .toList();
  }

  @Test
  void tooFewRequestsForAPercentileShowTheSlowestAndTheNumberNeeded() throws Exception {
    BenchResult few = atRate(62.5).build();
    BenchResult enough = atRate(500).build();

    assertThat(reasons(few)).singleElement().asString().matches("no p99; slowest [\\d.]+ ms");
    assertThat(HtmlFormatTest.html(few, List.of())).contains("fewer than 1,000 requests");
    assertThat(reasons(enough)).isEmpty();
    assertThat(HtmlFormatTest.html(enough, List.of())).doesNotContain("fewer than 1,000 requests");
  }

  @Test
  void aWithheldMeanIsNotCalledTooFewRequests() throws Exception {
    ResultSamples samples = new ResultSamples();
    OpenSamples open = new OpenSamples();
    Scenario put = OpenSamples.put(DriverKind.LEAN, 62.5, Arrival.CONSTANT);
    samples.row(put, open.runs(samples, put, 1)).withholding(Slo.Figure.MEAN);

    assertThat(reasons(samples.build())).singleElement().asString().startsWith("withheld");
  }
}
