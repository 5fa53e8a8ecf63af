package coffer.lab.junit;

import coffer.lab.Lab;
import java.util.Objects;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** The extension behind {@link CofferLab}. It calls only what both JUnit 5 and JUnit 6 have. */
final class LabExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
  private static final Namespace LABS = Namespace.create(LabExtension.class);

  @Override
  public void beforeAll(ExtensionContext context) {
    lab(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    if (kind(context).reset()) {
      lab(context).reset();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    if (!lab(context).faults().isEmpty()) {
      lab(context).heal();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Lab.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return lab(context);
  }

  // JUnit 5 lacks the method that replaces getOrComputeIfAbsent.
  @SuppressWarnings("deprecation")
  private static Lab lab(ExtensionContext context) {
    // The root's store is closed at the end of the test run.
    var store = context.getRoot().getStore(LABS);
    var running = store.getOrComputeIfAbsent(kind(context), LabStart::of, RunningLab.class);
    return Objects.requireNonNull(running).lab();
  }

  /** Reads the annotation of the test's class, or else of the nearest class around it. */
  private static LabKind kind(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getRequiredTestClass(), CofferLab.class)
        .map(LabKind::of)
        .orElseGet(() -> kind(context.getParent().orElseThrow()));
  }
}
