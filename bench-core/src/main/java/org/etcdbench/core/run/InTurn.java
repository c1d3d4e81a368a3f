package org.etcdbench.core.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult.Status;

/**
 * Interleaves benchmarks of the same tests, such as on two etcd versions. The order reverses in
 * each repetition (A B B A), so that drift in machine speed affects all of them equally.
 */
public final class InTurn {
  private InTurn() {}

  /**
   * Runs the benchmarks. An interrupt or any failure ends all of them with their results so far.
   *
   * @param benchmarks at least one, none yet started; the first warms up the generator
   * @return the outcomes, in the same order
   */
  public static List<Benchmark.End> run(List<Benchmark> benchmarks) {
    List<Benchmark.Course> courses = benchmarks.stream().map(Benchmark::begin).toList();
    try {
      courses.get(0).warmUp();
      Optional<Benchmark.End> early = early(courses);
      while (early.isEmpty() && courses.stream().anyMatch(course -> course.ended().isEmpty())) {
        takeTurns(courses);
        early = early(courses);
      }
      early.ifPresent(end -> stop(courses, end));
    } catch (RuntimeException e) {
      courses.forEach(course -> course.closeAfter(e));
      throw e;
    }
    return courses.stream().flatMap(course -> course.ended().stream()).toList();
  }

  private static void takeTurns(List<Benchmark.Course> courses) {
    List<Benchmark.Course> order = new ArrayList<>(courses);
    if (courses.get(0).repetition() % 2 == 0) {
      Collections.reverse(order);
    }
    for (Benchmark.Course course : order) {
      if (early(courses).isEmpty() && course.ended().isEmpty()) {
        course.turn();
      }
    }
  }

  /** Returns the first outcome that is incomplete, if any. */
  private static Optional<Benchmark.End> early(List<Benchmark.Course> courses) {
    return courses.stream()
        .flatMap(course -> course.ended().stream())
        .filter(end -> end.result().status() != Status.COMPLETE)
        .findFirst();
  }

  private static void stop(List<Benchmark.Course> courses, Benchmark.End early) {
    courses.stream()
        .filter(course -> course.ended().isEmpty())
        .forEach(course -> course.stopAfter(early));
  }
}
