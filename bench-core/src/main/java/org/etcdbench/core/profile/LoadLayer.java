package org.etcdbench.core.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * Profile settings for a closed or open load, as conns/clients pairs or as lists to combine.
 *
 * @param pairs the values of the {@code load} key
 * @param rated whether the load's rate is the sum of the mix's call rates
 */
record LoadLayer(
    Axis<Load> pairs,
    Axis<Integer> conns,
    Axis<Integer> clients,
    Axis<Rate> rate,
    Axis<Rate> phases,
    Axis<Arrival> arrival,
    Axis<Integer> maxInFlight,
    boolean rated) {

  static final Set<Setting<?>> SETTINGS =
      Set.of(
          Settings.LOAD,
          Settings.CONNS,
          Settings.CLIENTS,
          Settings.RATE,
          Settings.ARRIVAL,
          Settings.MAX_IN_FLIGHT);

  /** The settings that conflict with the rates of a mix's calls. */
  private static final List<Setting<?>> TOTALS =
      List.of(Settings.LOAD, Settings.CLIENTS, Settings.RATE);

  static LoadLayer read(Section section, boolean callsHaveRates) {
    boolean rated =
        callsHaveRates
            && TOTALS.stream()
                .flatMap(setting -> section.node(setting).stream())
                .noneMatch(value -> value.place().overrides());
    if (rated) {
      for (Setting<?> setting : TOTALS) {
        section.report(
            setting,
            setting.key()
                + " cannot be set when the mix calls have rates, because their sum is the total rate; remove it");
      }
    }
    return new LoadLayer(
        section.read(Settings.LOAD),
        section.read(Settings.CONNS),
        section.read(Settings.CLIENTS),
        section.read(Settings.RATE, Rate.Constant::new),
        PhaseReader.read(section, rated),
        section.read(Settings.ARRIVAL),
        section.read(Settings.MAX_IN_FLIGHT),
        rated);
  }

  boolean open() {
    return rate.given() || phases.given() || rated;
  }

  /** Returns whether the command line sets the load, which turns call rates into shares. */
  private boolean overrides() {
    return Stream.of(pairs, clients, rate)
        .anyMatch(axis -> axis.values().stream().anyMatch(value -> value.place().overrides()));
  }

  private boolean closed() {
    return pairs.given() || clients.given();
  }

  /**
   * Merges two layers. Pairs replace all inherited settings. An open load replaces a closed one and
   * vice versa, but may inherit conns.
   */
  LoadLayer over(LoadLayer below) {
    if (pairs.given()) {
      return this;
    }
    if (rated && below.overrides()) {
      return new LoadLayer(pairs, conns, clients, rate, phases, arrival, maxInFlight, false)
          .over(below);
    }
    boolean decided = open() || closed();
    boolean mine = decided || conns.given();
    return new LoadLayer(
        mine ? pairs : below.pairs,
        conns.over(below.conns),
        decided && open() ? clients : clients.over(below.clients),
        decided ? rate : rate.over(below.rate),
        decided ? phases : phases.over(below.phases),
        arrival.over(below.arrival),
        maxInFlight.over(below.maxInFlight),
        decided ? rated : below.rated);
  }

  /** Returns all load combinations, with conns varying slowest. */
  List<Located<Load>> loads() {
    if (pairs.given()) {
      return pairs.values();
    }
    List<Located<Load>> loads = new ArrayList<>();
    for (Located<Integer> a : conns.orDefault(Settings.CONNS.defaultValue()).values()) {
      if (open()) {
        addOpen(a, loads);
      } else {
        for (Located<Integer> b : clients.orDefault(Settings.CLIENTS.defaultValue()).values()) {
          loads.add(
              new Located<>(new ClosedLoad(a.value(), b.value()), a.place().orLater(b.place())));
        }
      }
    }
    return loads;
  }

  private void addOpen(Located<Integer> of, List<Located<Load>> loads) {
    int inFlight = maxInFlight.only(Math.max(of.value(), Settings.MAX_IN_FLIGHT.defaultValue()));
    if (inFlight < of.value()) {
      return;
    }
    // The placeholder rate is later replaced by the sum of the mix's call rates.
    Axis<Rate> any = rated ? phases.orDefault(new Rate.Constant(1)) : rate.over(phases);
    for (Located<Rate> one : any.values()) {
      for (Located<Arrival> spread : arrival.orDefault(Settings.ARRIVAL.defaultValue()).values()) {
        loads.add(
            new Located<>(
                new OpenLoad(of.value(), one.value(), spread.value(), inFlight),
                of.place().orLater(one.place())));
      }
    }
  }
}
