package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.summary.FaultTolerance;
import org.etcdbench.report.summary.Objective;

/** The measured and predicted write figures for each outcome of a plan. */
public final class ForecastView {
  private static final String STOPPED =
      "The measurement was stopped to protect other clients. The stopped run was a slow one and is left out, so the prediction may be too good.";

  private final Forecast forecast;
  private final List<Slo> slos;
  private final Optional<String> diagnosis;

  private ForecastView(SavedForecast saved) {
    this.forecast = saved.forecast();
    this.slos = saved.targets();
    this.diagnosis = saved.advice().map(Advice::diagnosis);
  }

  /** Shows a forecast, and whether its outcomes meet the targets. */
  public static Document of(SavedForecast saved) {
    return of(saved, false);
  }

  /** Like {@link #of}, with a chart for each test. */
  public static Document withCharts(SavedForecast saved) {
    return of(saved, true);
  }

  private static Document of(SavedForecast saved, boolean charts) {
    return saved
        .withOptions()
        .map(advice -> new OptionsView(saved.forecast(), advice).document())
        .orElseGet(() -> new ForecastView(saved).document(charts));
  }

  /** Puts a forecast before the report of its result, whose summary becomes the first section. */
  public static Document leading(SavedForecast saved, Document measured) {
    return withCharts(saved)
        .withContext(measured.context())
        .plus(
            () ->
                List.of(
                    new Section(
                        "measurement",
                        "Measurement",
                        "The result that the prediction is based on.",
                        true,
                        measured.withoutCommand().summary())))
        .plus(measured.sections());
  }

  private Document document(boolean charts) {
    List<Block> blocks = new ArrayList<>(List.of(opening(forecast, answer())));
    slos.forEach(slo -> blocks.add(target(slo)));
    for (Forecast.Test test : forecast.tests()) {
      if (charts) {
        Optional<Block> causes = CauseChart.of(test, "causes-" + blocks.size());
        causes.ifPresent(blocks::add);
        if (causes.isEmpty() || ForecastHeadline.concurrent(test.row())) {
          blocks.add(ForecastCharts.of(test, "prediction-" + blocks.size()));
        }
      }
      Optional<Table> clients = ClientTable.of(test);
      clients.ifPresent(blocks::add);
      if (clients.isEmpty() || !ClientTable.includesLeader(test.row())) {
        blocks.add(table(test));
      }
    }
    remarks(charts).forEach(remark -> blocks.add(new Block.Prose(remark)));
    return Document.of(title(), blocks);
  }

  /** The answer, with the status of its forecast. */
  static Block opening(Forecast forecast, List<String> answer) {
    if (!forecast.predictsAnything()) {
      return Block.Answer.of(Tone.NEUTRAL, "WITHHELD", answer, "");
    }
    return forecast.preliminary()
        ? Block.Answer.of(Tone.WARN, "PRELIMINARY", answer, STOPPED)
        : Block.Answer.of(Tone.NEUTRAL, "PREDICTED", answer, "");
  }

  private List<String> sizes() {
    return forecast.tests().get(0).sizes().stream()
        .map(size -> Integer.toString(size.members()))
        .distinct()
        .toList();
  }

  private String title() {
    return "etcd "
        + forecast.etcdVersion()
        + ": prediction for "
        + Words.list(sizes())
        + (sizes().equals(List.of("1")) ? " member" : " members")
        + (forecast.change().isEmpty() ? "" : " " + forecast.change())
        + ", from "
        + forecast.members()
        + " measured";
  }

  private List<String> answer() {
    List<String> lines = new ArrayList<>(diagnosis.stream().toList());
    lines.addAll(new MeasuredAnswer(forecast).sentences());
    lines.addAll(new ForecastAnswer(forecast).sentences());
    lines.add(
        FaultTolerance.planned(
            Stream.concat(Stream.of(Integer.toString(forecast.members())), sizes().stream())
                .toList()));
    return lines;
  }

  private Block target(Slo slo) {
    List<String> lines = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      lines.add(
          test.sizes().stream()
              .map(
                  size ->
                      words(TargetCheck.of(slo, forecast, size)) + " " + ForecastAnswer.name(size))
              .collect(
                  Collectors.joining(
                      ", ", slo.text() + " (" + test.load() + scope(test, slo) + "): ", ".")));
    }
    return verdict(TargetCheck.verdict(forecast, List.of(slo)), lines);
  }

  static Block verdict(Objective.Verdict verdict, List<String> lines) {
    return switch (verdict) {
      case MET -> Block.Answer.of(Tone.GOOD, "MET", lines, "");
      case MISSED -> Block.Answer.of(Tone.BAD, "MISSED", lines, "");
      case UNKNOWN -> Block.Answer.of(Tone.WARN, "INCONCLUSIVE", lines, "");
    };
  }

  private static String scope(Forecast.Test test, Slo slo) {
    return slo.figure() != Slo.Figure.QPS
            && test.sizes().stream().allMatch(size -> size.clients().isPresent())
        ? ""
        : ", to the leader";
  }

  static String words(TargetCheck check) {
    return switch (check.verdict()) {
      case MET -> "met";
      case MISSED -> "missed";
      case UNKNOWN -> {
        if (check.metButForStop()) {
          yield "not confirmed";
        }
        yield check.figure().isEmpty() ? "not predicted" : "too close to tell";
      }
    };
  }

  private static Table table(Forecast.Test test) {
    List<Table.Line> lines = new ArrayList<>(List.of(ForecastTables.measured(test.row())));
    for (Forecast.Size size : test.sizes()) {
      lines.add(ForecastTables.predicted(test.row(), size));
      size.measured()
          .map(ForecastTables::measured)
          .ifPresent(
              line -> {
                // once for a size with two predictions
                lines.remove(line);
                lines.add(line);
              });
    }
    return ForecastTables.table("Writes to the leader, " + test.load(), test.row(), lines);
  }

  /** The answer has the main remedy. A summary explains a missing figure only if it is needed. */
  private List<String> remarks(boolean full) {
    List<String> remarks = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      String load = " (" + test.load() + "): ";
      for (Forecast.Size size : test.sizes()) {
        if (size.latencyMs().isEmpty()) {
          String which =
              test.sizes().stream().allMatch(one -> one.latencyMs().isEmpty())
                  ? ""
                  : " " + ForecastAnswer.name(size);
          size.withheld()
              .ifPresent(
                  reason ->
                      remarks.add(
                          "Writes to the leader are not predicted" + which + load + reason));
        } else {
          size.withheld().filter(any -> full || asks(Slo.Figure.QPS)).ifPresent(missing::add);
          missingP99(test, size)
              .filter(
                  any -> full || asks(Slo.Figure.P99) || !ClientTable.includesLeader(test.row()))
              .ifPresent(reason -> missing.add("The p99 is not predicted" + load + reason));
        }
        size.limit()
            .filter(limit -> !limit.equals(Forecast.NO_LIMIT))
            .ifPresent(limit -> remarks.add("Predicted bottleneck" + load + limit + "."));
      }
    }
    List<String> remedies =
        forecast.tests().stream()
            .flatMap(test -> test.sizes().stream())
            .flatMap(size -> size.clients().map(Forecast.Clients::causes).or(size::causes).stream())
            .map(Forecast.Causes::remedy)
            .filter(remedy -> !remedy.isEmpty())
            .toList();
    return Stream.of(
            new MeasuredAnswer(forecast).otherClusters(), remarks, forecast.remarks(), missing)
        .flatMap(List::stream)
        .filter(remark -> remedies.stream().noneMatch(remark::endsWith))
        .distinct()
        .toList();
  }

  private boolean asks(Slo.Figure figure) {
    return slos.stream().anyMatch(slo -> slo.figure() == figure);
  }

  private Optional<String> missingP99(Forecast.Test test, Forecast.Size size) {
    if (size.p99Ms().isPresent()) {
      return Optional.empty();
    }
    if (ForecastHeadline.concurrent(test.row())) {
      return Optional.of("the model covers only one client or a fixed rate.")
          .filter(any -> asks(Slo.Figure.P99));
    }
    return Optional.of(
        Forecast.p99Ms(test.row()).isEmpty()
            ? "the test has no usable p99 of its own; measure for longer, on an idle machine."
            : "the members' sync times do not explain the measured one, or the machine was busy.");
  }
}
