package org.etcdbench.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.ProductClasses.CLASSES;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.util.NativeLibraries;
import org.etcdbench.testing.tier.LintRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the product may use each library, the clock, threads and the standard streams. */
@LintRules
class UsageRulesTest {
  private static final String CLI = "org.etcdbench.cli..";
  private static final String REPORT = "org.etcdbench.report..";
  private static final String IMPORTS = "org.etcdbench.imports..";
  private static final String CORE = "org.etcdbench.core..";
  private static final String CLUSTER = "org.etcdbench.cluster..";
  private static final String DIAGNOSE = "org.etcdbench.diagnose..";
  private static final String DRIVER = "org.etcdbench.core.driver..";
  private static final String LOOPBACK = "org.etcdbench.core.run.loopback";

  @Test
  void onlyTheRunnerStartsBenchmarks() {
    noClasses()
        .that()
        .resideOutsideOfPackages("org.etcdbench.runner", CORE)
        .should()
        .dependOnClassesThat()
        .haveNameMatching("org\\.etcdbench\\.core\\..*\\.(\\w*Benchmark|FurtherWorker|Session)")
        .check(CLASSES);
  }

  /** It requires guards, so no load can start without them. */
  @Test
  void onlyActiveLoadMakesTheLoopsOfALoad() {
    noClasses()
        .that()
        .doNotHaveSimpleName("ActiveLoad")
        .should()
        .callConstructorWhere(
            DescribedPredicate.describe(
                "of Loops",
                call ->
                    call.getTargetOwner().isEquivalentTo(Loops.class)
                        && !call.getOriginOwner().isEquivalentTo(Loops.class)))
        .check(CLASSES);
  }

  @Test
  void reportsAndImportsHaveNoThreads() {
    noClasses()
        .that()
        .resideInAnyPackage(REPORT, IMPORTS)
        .should()
        .dependOnClassesThat()
        .areAssignableTo(Thread.class)
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Executor.class)
        .check(CLASSES);
  }

  @Test
  void onlyTheCliKnowsPicocli() {
    onlyIn("picocli..", CLI);
  }

  @ParameterizedTest
  @ValueSource(strings = {"org.testcontainers..", "com.github.dockerjava.."})
  void onlyOnePackageKnowsContainers(String library) {
    onlyIn(library, "org.etcdbench.cli.docker");
  }

  @Test
  void onlyReportKnowsCommonsMath() {
    onlyIn("org.apache.commons.math3..", REPORT);
  }

  @Test
  void onlyThePageKnowsTemplates() {
    onlyIn("gg.jte..", "org.etcdbench.report.write");
  }

  @ParameterizedTest
  @ValueSource(strings = {"io.etcd..", "io.grpc.."})
  void onlyTheCodeThatCallsMembersKnowsTheClientLibraries(String library) {
    // the library hands a jetcd builder to custom code
    onlyIn(
        library, DRIVER, LOOPBACK, CLUSTER, "org.etcdbench.diagnose.capture", "org.etcdbench.api");
  }

  @Test
  void onlyDriversAndClustersKnowNetty() {
    onlyIn("io.netty..", DRIVER, LOOPBACK, CLUSTER);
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
        .check(CLASSES);
  }

  @Test
  void choosesTheDirectoryOfNativeLibrariesBeforeNettyCanLoadOne() {
    classes()
        .that(describe("can load a native library", UsageRulesTest::loadsNativeLibrary))
        .and()
        .areTopLevelClasses()
        .should()
        .callMethod(NativeLibraries.class, "prepare")
        .check(CLASSES);
  }

  @Test
  void onlyMainTouchesTheStandardStreamsAndEndsTheProcess() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(Main.class.getName())
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .orShould()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "exit", int.class)
        .check(CLASSES);
  }

  @Test
  void onlyAnInterruptionHaltsTheProcess() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(Interruption.class.getName())
        .should()
        .callMethod(Runtime.class, "halt", int.class)
        .check(CLASSES);
  }

  @Test
  void onlyTheSystemsTimeAsksTheMachineForTheTime() {
    Stream.of("nanoTime", "currentTimeMillis")
        .forEach(
            clock ->
                noClasses()
                    .that()
                    .resideOutsideOfPackage("org.etcdbench.core.time")
                    .should()
                    .callMethod(System.class, clock)
                    .check(CLASSES));
  }

  @Test
  void measuringCodeReadsTheDateAndSleepsOnlyThroughTheInjectedTime() {
    noClasses()
        .that()
        .resideInAnyPackage(CORE, CLUSTER, DIAGNOSE)
        .and()
        .resideOutsideOfPackage("org.etcdbench.core.time")
        .should()
        .callMethod(Instant.class, "now")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Clock.class)
        .orShould()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callMethod(Thread.class, "sleep", long.class, int.class)
        .check(CLASSES);
  }

  @Test
  void measuringCodePrintsNoStackTrace() {
    noClasses()
        .that()
        .resideInAnyPackage(CORE, CLUSTER, DIAGNOSE)
        .should()
        .callMethod(Throwable.class, "printStackTrace")
        .check(CLASSES);
  }

  @Test
  void measuringCodeUsesOnlySeededRandomNumbers() {
    noClasses()
        .that()
        .resideInAnyPackage(CORE, CLUSTER, DIAGNOSE)
        .should()
        .callConstructor(Random.class)
        .orShould()
        .callMethod(Math.class, "random")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(ThreadLocalRandom.class)
        .orShould()
        .callMethod(UUID.class, "randomUUID")
        .check(CLASSES);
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

  private static void onlyIn(String library, String... packages) {
    boolean used =
        CLASSES.stream().filter(resideInAnyPackage(packages)).anyMatch(user -> uses(user, library));
    assertThat(used).as("%s is used where it may be; else the rule says nothing", library).isTrue();
    noClasses()
        .that()
        .resideOutsideOfPackages(packages)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library)
        .check(CLASSES);
  }

  private static boolean uses(JavaClass user, String library) {
    return user.getDirectDependenciesFromSelf().stream()
        .anyMatch(dependency -> resideInAPackage(library).test(dependency.getTargetClass()));
  }
}
