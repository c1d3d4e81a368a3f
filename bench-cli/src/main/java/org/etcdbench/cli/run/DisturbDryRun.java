package org.etcdbench.cli.run;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.disturb.AuditedLeases;
import org.etcdbench.core.disturb.DisturbPlan;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.runner.RunPreview;

/** Prints the load and the events that {@code disturb} would run. */
public final class DisturbDryRun {

  private DisturbDryRun() {}

  /**
   * Prints the plan of an event script.
   *
   * @param names the configuration name of each plan
   */
  static void printScript(
      RunPreview preview, List<String> names, ScriptKind kind, PrintWriter out) {
    Plan plan = preview.plan();
    DisturbPlan disturb = kind.plan(plan, Script.parse(plan.source().script()), Map.of());
    List<DisturbEvent> events = disturb.script().events();
    out.println(
        plan.source().name()
            + ": "
            + Units.count(events.size(), "event")
            + " x "
            + Units.count(disturb.runs(), "run")
            + (disturb.byDatabase().size() > 1
                ? " x " + disturb.byDatabase().size() + " databases"
                : "")
            + (names.size() > 1 ? " x " + names.size() + " configurations" : "")
            + " on "
            + Units.count(plan.sizes().get(0), "member")
            + ", about "
            + Units.clock(preview.expected()));
    for (int i = 0; i < names.size(); i++) {
      printLoad(
          kind.plan(preview.plans().get(i), disturb.script(), Map.of()).byDatabase().get(0),
          names.size() > 1 ? "Load of " + names.get(i) + ":" : "Load:",
          out);
      if (disturb.script().has(Action.STALL)) {
        out.println(
            "  keep-alive: one lease of "
                + AuditedLeases.TTL.toSeconds()
                + " s at each member, for the audit");
      }
      DryRun.printDatabases(preview.plans().get(i), out);
    }
    out.println();
    out.println("Events, at their earliest times:");
    List<Duration> times = disturb.schedule();
    for (int i = 0; i < times.size(); i++) {
      out.println(
          "  "
              + Units.minutesAndSeconds(times.get(i).toMillis() / 1000.0)
              + "  "
              + (i < events.size() ? events.get(i).text() : "the load ends"));
    }
  }

  public static void printObservation(RunPreview preview, Duration length, PrintWriter out) {
    out.println(
        preview.plan().source().name()
            + ": observe "
            + Units.count(preview.plan().sizes().get(0), "member")
            + " for "
            + Units.clock(length)
            + ", without events");
    printLoad(preview.plan(), "Load:", out);
  }

  private static void printLoad(Plan plan, String heading, PrintWriter out) {
    out.println();
    out.println(heading);
    List<Scenario> loads = DisturbPlan.loads(plan);
    for (int i = 0; i < loads.size(); i++) {
      Scenario load = loads.get(i);
      out.println(
          "  "
              + load.operation().label()
              + load.readConsistency()
                  .map(consistency -> " (" + consistency.label() + ")")
                  .orElse("")
              + ": "
              + load.load().label()
              + ", target "
              + load.target().label()
              + (i < plan.scenarios().size() ? "" : ", for the audit"));
    }
  }
}
