package org.etcdbench.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.ENUMS;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.INTERFACES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.RECORDS;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.etcdbench.core.cluster.binary.Offending;
import org.etcdbench.core.internal.NativeLibraries;
import org.etcdbench.core.scenario.internal.Identifiers;
import org.etcdbench.core.scenario.internal.ScenarioBuilder;
import org.etcdbench.core.tier.LintRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Enforces the package dependencies of core, and where each library may be used. */
@LintRules
class ArchitectureTest {
  private static final String CORE = "org.etcdbench.core";

  private static final JavaClasses PRODUCTION =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(CORE);

  private static final JavaClasses OFFENDERS =
      new ClassFileImporter()
          .importClasses(
              Offending.class,
              org.etcdbench.core.driver.Offending.class,
              org.etcdbench.core.record.Offending.class,
              org.etcdbench.core.time.Offending.class,
              org.etcdbench.core.result.Offending.class,
              org.etcdbench.core.schedule.Offending.class,
              org.etcdbench.core.steady.Offending.class,
              org.etcdbench.core.workload.Offending.class);

  private static String in(String part) {
    return CORE + "." + part;
  }

  /** Limits a package's dependencies within core. A ".." suffix includes subpackages. */
  private static ArchRule knows(String part, String... others) {
    List<String> allowed = new ArrayList<>(List.of(in(part), in("internal")));
    Stream.of(others).map(ArchitectureTest::in).forEach(allowed::add);
    return noClasses()
        .that()
        .resideInAPackage(in(part))
        .should()
        .dependOnClassesThat(
            resideInAPackage(CORE + "..")
                .and(not(resideInAnyPackage(allowed.toArray(String[]::new)))))
        .as(part + " knows nothing else of core than " + List.of(others))
        .allowEmptyShould(true);
  }

  /** Rules for the packages that contain only computation. */
  private static Stream<ArchRule> computing() {
    return Stream.of("capacity..", "disturb..").map(part -> knows(part, "result", "scenario.."));
  }

  private static Stream<ArchRule> leaves() {
    return Stream.of("affinity..", "time..", "text..", "scenario..", "steady..")
        .map(part -> knows(part));
  }

  private static Stream<ArchRule> requestArrows() {
    return Stream.of(
        knows(
            "driver",
            "driver.coordination",
            "driver.http2",
            "driver.internal.calls",
            "driver.internal.libraries",
            "access..",
            "affinity..",
            "workload..",
            "scenario.."),
        knows("driver.coordination"),
        knows("driver.http2", "driver.internal.libraries"),
        knows("driver.internal.libraries", "time.."),
        knows("driver.internal.calls", "driver.coordination", "scenario.."),
        knows(
            "driver.internal",
            "driver",
            "driver.http2",
            "driver.internal.libraries",
            "access..",
            "scenario.."),
        knows(
            "observe.probe..",
            "cluster",
            "cluster.internal",
            "driver..",
            "result",
            "result.internal",
            "scenario..",
            "time..",
            "workload.."),
        knows(
            "cluster.internal",
            "cluster",
            "access..",
            "driver",
            "driver.internal",
            "result",
            "time.."),
        knows("watch..", "driver", "driver.internal.calls", "scenario..", "time..", "workload.."),
        knows("kubernetes..", "driver", "result", "scenario..", "time..", "workload.."),
        knows("coordination..", "driver..", "scenario..", "time..", "workload.."));
  }

  static Stream<ArchRule> arrows() {
    return Stream.of(
        knows("access..", "text.."),
        knows("schedule..", "scenario.."),
        knows("workload..", "scenario.."),
        knows("result", "result.internal.histogram", "result.member..", "scenario.."),
        resultStore(),
        knows("result.member.."),
        knows("result.log.."),
        knows("result.internal", "result", "result.internal.histogram", "scenario"),
        knows("result.internal.histogram"),
        knows("cause..", "diagnosis.internal", "result", "result.member..", "scenario.."),
        knows("record..", "result", "result.internal", "result.internal.histogram", "scenario.."),
        knows(
            "preflight..",
            "fault.internal",
            "diagnosis.internal",
            "diagnosis.internal.status",
            "access..",
            "cluster",
            "cluster.existing..",
            "cluster.internal",
            "cluster.operate..",
            "driver..",
            "observe..",
            "result",
            "result.member..",
            "scenario..",
            "time..",
            "workload.."),
        knows(
            "capture..",
            "access..",
            "cluster",
            "cluster.operate..",
            "cluster.reading..",
            "driver",
            "observe.metrics..",
            "result",
            "result.member..",
            "scenario..",
            "time.."),
        knows("profile..", "access..", "disturb..", "run..", "result", "scenario..", "text.."));
  }

  private static ArchRule resultStore() {
    return knows(
        "result.store..",
        "access",
        "result",
        "result.internal..",
        "result.member..",
        "scenario..",
        "text..");
  }

  private static Stream<ArchRule> observationArrows() {
    return Stream.of(
        knows(
            "observe",
            "fault.internal",
            "result.member..",
            "scenario..",
            "observe.metrics..",
            "observe.logs..",
            "access..",
            "affinity..",
            "cluster",
            "cluster.cpu..",
            "driver..",
            "result",
            "result.internal",
            "time.."),
        knows(
            "observe.metrics..",
            "access..",
            "cluster",
            "driver..",
            "result",
            "result.internal",
            "time.."),
        knows("observe.logs..", "access", "fault.internal", "result", "result.log..", "text"));
  }

  private static Stream<ArchRule> diagnosisArrows() {
    return Stream.of(
        knows("fault.internal", "result.log", "result.member"),
        knows("diagnosis.internal", "fault.internal", "result", "result.log", "result.member"),
        knows(
            "diagnosis.internal.status",
            "diagnosis.internal",
            "fault.internal",
            "result",
            "result.member"),
        knows("internal.bolt"),
        knows(
            "diagnosis.internal.snapshot",
            "diagnosis.internal",
            "fault.internal",
            "internal.bolt",
            "result.member"),
        knows("diagnosis.internal.prometheus", "access", "diagnosis.internal", "result.member"),
        knows(
            "diagnosis.internal.evidence",
            "access",
            "cluster",
            "cluster.operate",
            "driver",
            "diagnosis.internal..",
            "fault.internal",
            "observe.logs..",
            "internal.bolt",
            "observe.metrics.internal",
            "result..",
            "text",
            "time"));
  }

  private static Stream<ArchRule> runArrows() {
    return Stream.of(
        knows(
            "load..",
            "schedule..",
            "coordination..",
            "watch..",
            "workload..",
            "driver..",
            "cluster",
            "observe",
            "record..",
            "result",
            "result.internal",
            "scenario..",
            "time.."),
        verdictArrows(),
        knows(
            "workers..",
            "cluster",
            "driver",
            "load..",
            "record..",
            "result..",
            "scenario..",
            "time..",
            "workload.."),
        knows(
            "run..",
            "cluster.internal",
            "diagnosis.internal",
            "kubernetes..",
            "workers..",
            "access..",
            "capacity..",
            "disturb..",
            "load..",
            "coordination..",
            "watch..",
            "quota..",
            "verdict..",
            "steady..",
            "workload..",
            "driver..",
            "cause..",
            "cluster",
            "observe..",
            "record..",
            "result",
            "result.internal",
            "result.member..",
            "scenario..",
            "time.."));
  }

  /** Allows only the given packages to use these libraries. */
  private static ArchRule only(List<String> parts, String... libraries) {
    return noClasses()
        .that()
        .resideOutsideOfPackages(parts.stream().map(ArchitectureTest::in).toArray(String[]::new))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(libraries);
  }

  private static Stream<ArchRule> clusterArrows() {
    return Stream.of(
        knows("quota..", "cluster", "observe", "result", "scenario..", "time.."),
        knows("cluster.binary..", "time.."),
        knows("cluster", "access..", "driver..", "result", "time..", "scenario.."),
        knows("cluster.relay..", "driver.internal.libraries", "time..", "scenario.."),
        knows(
            "cluster.local..",
            "cluster",
            "cluster.internal",
            "cluster.binary..",
            "internal.bolt",
            "cluster.connected..",
            "cluster.cpu..",
            "cluster.operate..",
            "cluster.relay..",
            "access..",
            "driver..",
            "result",
            "time..",
            "scenario.."),
        knows("cluster.cpu..", "affinity..", "result", "time..", "scenario.."),
        knows(
            "cluster.connected..",
            "cluster",
            "cluster.operate..",
            "access..",
            "driver",
            "result",
            "time.."),
        knows(
            "cluster.operate..",
            "cluster",
            "access..",
            "driver..",
            "result",
            "result.member..",
            "scenario..",
            "time.."),
        knows("cluster.reading..", "cluster", "access..", "driver", "time.."),
        knows(
            "cluster.existing..",
            "cluster",
            "cluster.internal",
            "cluster.binary..",
            "cluster.connected..",
            "cluster.operate..",
            "access..",
            "driver..",
            "result",
            "result.member..",
            "scenario..",
            "time.."));
  }

  private static Stream<ArchRule> hostArrows() {
    return Stream.of(
        knows(
            "cluster.ssh..",
            "cluster",
            "cluster.binary..",
            "cluster.connected..",
            "cluster.local..",
            "cluster.operate..",
            "observe.metrics..",
            "access..",
            "driver",
            "result",
            "result.member..",
            "scenario..",
            "text..",
            "time.."));
  }

  static Stream<ArchRule> libraries() {
    return Stream.of(
        only(List.of("driver..", "cluster.."), "io.etcd..", "io.grpc..", "io.netty.."),
        only(
            List.of("driver..", "cluster..", "diagnosis.internal.snapshot"),
            "com.google.protobuf.."),
        only(
            List.of(
                "capture..",
                "profile..",
                "result..",
                "cluster.local..",
                "cluster.ssh..",
                "diagnosis.internal.evidence",
                "diagnosis.internal.prometheus",
                "observe.logs..",
                "text"),
            "com.fasterxml.jackson.."),
        only(List.of("record..", "result.."), "org.HdrHistogram.."),
        noClasses().should().dependOnClassesThat().resideInAnyPackage("picocli.."));
  }

  static Stream<ArchRule> calls() {
    return Stream.of(
        noClasses()
            .that()
            .resideOutsideOfPackage(in("time.."))
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(Instant.class, "now")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Clock.class)
            .orShould()
            .callMethod(Thread.class, "sleep", long.class)
            .orShould()
            .callMethod(Thread.class, "sleep", long.class, int.class)
            .as("only time asks for the time and waits for it to pass"),
        noClasses()
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err")
            .orShould()
            .callMethod(System.class, "exit", int.class)
            .orShould()
            .callMethod(Throwable.class, "printStackTrace")
            .as("nobody prints, and nobody ends the process"),
        noClasses()
            .should()
            .callConstructor(Random.class)
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(ThreadLocalRandom.class)
            .orShould()
            .callMethod(UUID.class, "randomUUID")
            .as("nothing is random but what has a seed"));
  }

  static Stream<ArchRule> all() {
    return Stream.of(
            leaves(),
            computing(),
            requestArrows(),
            arrows(),
            observationArrows(),
            diagnosisArrows(),
            runArrows(),
            clusterArrows(),
            hostArrows(),
            libraries(),
            calls())
        .flatMap(rules -> rules);
  }

  @ParameterizedTest
  @MethodSource("all")
  void holds(ArchRule rule) {
    rule.check(PRODUCTION);
  }

  /** A user's project may have jetcd 0.7.7 and Netty 4.1. */
  @Test
  void usesNothingThatOlderClientLibrariesLack() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.netty\\..*(IoHandler|IoEventLoop).*")
        .orShould()
        .accessTargetWhere(
            describe(
                "is new in jetcd 0.8.6",
                access ->
                    access
                        .getTarget()
                        .getFullName()
                        .matches(
                            ".*(StatusResponse\\.get(IsLearner|RaftAppliedIndex|DbSizeInUse|Errors)"
                                + "|MemberLink\\.promote\\().*")))
        .check(PRODUCTION);
  }

  @Test
  void choosesTheDirectoryOfNativeLibrariesBeforeNettyCanLoadOne() {
    classes()
        .that(describe("can load a native library", ArchitectureTest::loadsNativeLibrary))
        .and()
        .areTopLevelClasses()
        .should()
        .callMethod(NativeLibraries.class, "prepare")
        .check(PRODUCTION);
  }

  private static boolean loadsNativeLibrary(JavaClass type) {
    List<String> loading =
        List.of(
            "io.netty.channel.epoll.Epoll",
            "io.netty.handler.ssl.OpenSsl",
            "io.netty.handler.ssl.SslContextBuilder",
            "io.grpc.netty.NettyChannelBuilder",
            "io.grpc.netty.NettyServerBuilder",
            "io.etcd.jetcd.Client");
    return type.getMethodCallsFromSelf().stream()
        .filter(call -> loading.contains(call.getTargetOwner().getName()))
        .flatMap(call -> call.getTarget().resolveMember().stream())
        .anyMatch(method -> method.getModifiers().contains(JavaModifier.STATIC));
  }

  @Test
  void hasNoCycles() {
    // The entry points in run call run.internal, which needs the records, enums and
    // interfaces in run. Only dependencies on these may close a cycle.
    slices()
        .matching(CORE + ".(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(
            resideInAPackage(in("run.internal.."))
                .and(not(resideInAnyPackage(in("run.internal.load"), in("run.internal.prefill")))),
            resideInAPackage(in("run")).and(RECORDS.or(ENUMS).or(INTERFACES)))
        // the records copy and identify themselves through these, which other modules need too
        .ignoreDependency(
            resideInAPackage(in("scenario")),
            belongToAnyOf(ScenarioBuilder.class, Identifiers.class))
        .check(PRODUCTION);
  }

  /** To {@link #hasNoCycles}, a.x → b.y and b.z → a.x form no cycle, because b.y is not b.z. */
  @Test
  void hasNoCyclesBetweenTopLevelPackages() {
    slices()
        .matching(CORE + ".(*)..")
        .should()
        .beFreeOfCycles()
        // observe needs cluster, and this provider in it reads metrics
        .ignoreDependency(
            resideInAPackage(in("cluster.ssh")), resideInAPackage(in("observe.metrics..")))
        .check(PRODUCTION);
  }

  @Test
  void noClassOfRunIsInACycleWithItsImplementationExceptTheListener() {
    // RunListener.both creates an implementation of its own interface
    assertThat(PRODUCTION.that(resideInAPackage(in("run"))))
        .filteredOn(ArchitectureTest::isReachedFromItsImplementation)
        .extracting(JavaClass::getSimpleName)
        .containsExactly("RunListener");
  }

  private static boolean isReachedFromItsImplementation(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
        .map(Dependency::getTargetClass)
        .filter(resideInAPackage(in("run.internal..")))
        .distinct()
        .flatMap(internal -> internal.getTransitiveDependenciesFromSelf().stream())
        .anyMatch(dependency -> dependency.getTargetClass().equals(type));
  }

  /** The packages that the rules know. */
  private static final List<String> PACKAGES =
      List.of(
          "",
          ".internal",
          ".fault.internal",
          ".diagnosis.internal",
          ".diagnosis.internal.prometheus",
          ".internal.bolt",
          ".diagnosis.internal.snapshot",
          ".diagnosis.internal.status",
          ".observe.logs.internal",
          ".diagnosis.internal.evidence",
          ".time",
          ".text",
          ".access",
          ".scenario",
          ".scenario.internal",
          ".scenario.internal.setting",
          ".schedule",
          ".steady",
          ".capacity",
          ".capture",
          ".disturb",
          ".kubernetes",
          ".watch",
          ".workers",
          ".workload",
          ".result",
          ".result.internal",
          ".result.internal.histogram",
          ".result.log",
          ".result.member",
          ".result.store",
          ".record",
          ".coordination",
          ".driver",
          ".driver.coordination",
          ".driver.http2",
          ".driver.internal",
          ".driver.internal.calls",
          ".driver.internal.libraries",
          ".cluster",
          ".affinity",
          ".cluster.binary",
          ".cluster.connected",
          ".cluster.cpu",
          ".cluster.existing",
          ".cluster.internal",
          ".cluster.local",
          ".cluster.operate",
          ".cluster.reading",
          ".cluster.relay",
          ".cluster.ssh",
          ".observe",
          ".observe.metrics",
          ".observe.metrics.internal",
          ".observe.metrics.internal.match",
          ".observe.logs",
          ".observe.probe",
          ".run",
          ".load",
          ".load.internal",
          ".verdict",
          ".quota",
          ".cause",
          ".preflight",
          ".preflight.internal",
          ".profile");

  @Test
  void coversEveryPackage() {
    assertThat(PRODUCTION)
        .filteredOn(type -> !type.getPackageName().startsWith(in("run.internal.")))
        .extracting(type -> type.getPackageName().substring(CORE.length()))
        .isSubsetOf(PACKAGES);
  }

  @Test
  void detectsViolations() {
    List<String> broken =
        all()
            .filter(rule -> rule.evaluate(OFFENDERS).hasViolation())
            .map(ArchRule::getDescription)
            .toList();

    assertThat(broken).hasSize(13);
    assertThat(broken)
        .contains(
            "time.. knows nothing else of core than []",
            "steady.. knows nothing else of core than []",
            "schedule.. knows nothing else of core than [scenario..]",
            "workload.. knows nothing else of core than [scenario..]",
            "driver knows nothing else of core than [driver.coordination, driver.http2,"
                + " driver.internal.calls, driver.internal.libraries, access.., affinity..,"
                + " workload.., scenario..]",
            "cluster.binary.. knows nothing else of core than [time..]",
            "record.. knows nothing else of core than [result, result.internal, result.internal.histogram, scenario..]",
            "result knows nothing else of core than [result.internal.histogram, result.member.., scenario..]",
            "only time asks for the time and waits for it to pass",
            "nobody prints, and nobody ends the process",
            "nothing is random but what has a seed");
  }

  private static ArchRule verdictArrows() {
    return knows(
        "verdict..",
        "cause..",
        "cluster",
        "driver",
        "observe..",
        "result",
        "result.internal",
        "result.member..",
        "scenario..",
        "time..");
  }
}
