package org.etcdbench.junit;

import java.util.Optional;
import java.util.Set;
import org.etcdbench.api.Bench;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.api.Members;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Implements the {@link EtcdBench} annotation. */
final class BenchExtension
    implements ParameterResolver, TestExecutionExceptionHandler, AfterAllCallback {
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
    if (!(thrown instanceof InconclusiveException)) {
      throw thrown;
    }
    if (annotation(annotated(context)).orElseThrow().failIfInconclusive()) {
      throw new AssertionError(
          String.valueOf(thrown.getMessage()).strip()
              + "\nTo skip a test that cannot decide, use @EtcdBench(failIfInconclusive = false).",
          thrown);
    }
    throw new TestAbortedException(thrown.getMessage(), thrown);
  }

  /** Closes the members explicitly, because stores close their values only since JUnit 5.13. */
  @Override
  public void afterAll(ExtensionContext context) {
    Optional.ofNullable(store(context).remove(Members.class, Members.class))
        .ifPresent(Members::close);
  }
}
