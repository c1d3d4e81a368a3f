package org.etcdbench.junit;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.api.Bench;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.api.Members;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Implements the {@link EtcdBench} annotation. */
final class BenchExtension
    implements ParameterResolver,
        TestExecutionExceptionHandler,
        BeforeAllCallback,
        BeforeEachCallback,
        InvocationInterceptor,
        AfterEachCallback,
        AfterAllCallback {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return Set.of(Bench.class, Members.class).contains(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Members members = members(annotated(context));
    return parameter.getParameter().getType() == Members.class ? members : members.bench();
  }

  /** Returns the nearest enclosing class that has the annotation. */
  private static ExtensionContext annotated(ExtensionContext context) {
    return annotation(context).isPresent() ? context : annotated(context.getParent().orElseThrow());
  }

  private static Optional<EtcdBench> annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), EtcdBench.class);
  }

  private static Members members(ExtensionContext context) {
    EtcdBench asked = annotation(context).orElseThrow();
    Members members = store(context).get(Members.class, Members.class);
    if (members == null) {
      members = org.etcdbench.api.EtcdBench.start(asked.members(), asked.version());
      store(context).put(Members.class, members);
    }
    return members;
  }

  private static ExtensionContext.Store store(ExtensionContext context) {
    return context.getStore(
        ExtensionContext.Namespace.create(BenchExtension.class, context.getUniqueId()));
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    if (thrown instanceof InconclusiveException undecided) {
      failOrAbort(context, undecided);
    }
    throw thrown;
  }

  private static void failOrAbort(ExtensionContext context, InconclusiveException thrown) {
    if (annotation(annotated(context)).orElseThrow().failIfInconclusive()) {
      throw new AssertionError(
          String.valueOf(thrown.getMessage()).strip()
              + "\nTo skip a test that cannot decide, use @EtcdBench(failIfInconclusive = false).",
          thrown);
    }
    throw new TestAbortedException(thrown.getMessage(), thrown);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    begin(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    begin(context);
  }

  /** JUnit calls the other callbacks only once for all tests of a factory. */
  @Override
  public void interceptDynamicTest(
      Invocation<@Nullable Void> invocation,
      DynamicTestInvocationContext test,
      ExtensionContext context)
      throws Throwable {
    begin(context);
    try {
      invocation.proceed();
    } catch (Throwable thrown) {
      end(context, Optional.of(thrown));
      throw thrown;
    }
    end(context, Optional.empty());
  }

  @Override
  public void afterEach(ExtensionContext context) {
    end(context, context.getExecutionException());
  }

  private static void begin(ExtensionContext context) {
    store(context).put(UnreadTargets.class, new UnreadTargets(() -> running(context)));
  }

  /** A nested test can also use the members of its enclosing classes. */
  private static Stream<Members> running(ExtensionContext context) {
    return Stream.concat(
        context.getParent().stream().flatMap(BenchExtension::running),
        Stream.ofNullable(store(context).get(Members.class, Members.class)));
  }

  /** Fails or aborts a test or class whose unread targets were not met. */
  private static void end(ExtensionContext context, Optional<Throwable> thrown) {
    UnreadTargets targets = store(context).remove(UnreadTargets.class, UnreadTargets.class);
    if (targets == null) {
      // another extension failed before this one began
      return;
    }
    if (!thrown.stream().allMatch(BenchExtension::isUndecided)) {
      targets.discard();
      return;
    }
    try {
      targets.assertAll();
    } catch (InconclusiveException e) {
      failOrAbort(context, e);
    }
  }

  /** A missed target decides such a test. Any other failure or abort is the test's own outcome. */
  private static boolean isUndecided(Throwable thrown) {
    return thrown instanceof TestAbortedException
        && thrown.getCause() instanceof InconclusiveException;
  }

  /** Closes the members explicitly, because stores close their values only since JUnit 5.13. */
  @Override
  public void afterAll(ExtensionContext context) {
    try {
      end(context, context.getExecutionException());
    } finally {
      Optional.ofNullable(store(context).remove(Members.class, Members.class))
          .ifPresent(Members::close);
    }
  }
}
