package dev.holdfast.harness;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * What {@link ControlPlane} does; JUnit gives the control plane back when it closes the class's
 * store.
 */
final class ControlPlaneExtension
        implements ExecutionCondition,
                BeforeAllCallback,
                AfterEachCallback,
                AfterAllCallback,
                TestWatcher,
                ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ControlPlaneExtension.class);

    private static final ConditionEvaluationResult ENABLED =
            ConditionEvaluationResult.enabled("the programs are there");

    private static Optional<Shared> kept = Optional.empty();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (!OS.LINUX.isCurrentOs()) {
            return skipped("it needs Linux, where each pod gets a loopback address of its own");
        }
        return switch (annotation(context).nodes()) {
            case SIMULATED, STRICT ->
                    Binaries.search() instanceof Binaries.Search.Missing(String remedy)
                            ? skipped(remedy)
                            : ENABLED;
            case REAL ->
                    NodeKit.search() instanceof NodeKit.Search.Missing(String remedy)
                            ? skipped(remedy)
                            : ENABLED;
        };
    }

    private static ConditionEvaluationResult skipped(String remedy) {
        return ConditionEvaluationResult.disabled("no control plane: " + remedy);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        var _ = shared(context);
    }

    /** Tests start again what has ended, which would hide a crash. */
    @Override
    public void afterEach(ExtensionContext context) {
        List<String> crashes =
                running(context).map(shared -> shared.cluster.takeCrashes()).orElse(List.of());
        if (!crashes.isEmpty()) {
            throw new AssertionError(String.join("\n", crashes));
        }
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        running(context).ifPresent(shared -> shared.failed = true);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        running(context)
                .filter(shared -> shared.failed || context.getExecutionException().isPresent())
                .ifPresent(shared -> printLogs(context, shared));
    }

    private static void printLogs(ExtensionContext context, Shared shared) {

        shared.failed = true;
        System.err.println(context.getDisplayName() + " failed; " + shared.cluster.logTails());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Cluster.class;
    }

    @Override
    public Cluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return shared(context).cluster;
    }

    /** The control plane of the outermost annotated class; nested classes share it. */
    private static Shared shared(ExtensionContext context) {
        return context.getStore(NAMESPACE)
                .computeIfAbsent(Shared.class, _ -> obtain(context), Shared.class);
    }

    /** Empty when it never came up: then the exception has said why. */
    private static Optional<Shared> running(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(Shared.class, Shared.class));
    }

    private static ControlPlane annotation(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        return AnnotationSupport.findAnnotation(
                        testClass, ControlPlane.class, context.getEnclosingTestClasses())
                .orElseThrow(() -> new IllegalStateException(testClass + " lacks @ControlPlane"));
    }

    private static synchronized Shared obtain(ExtensionContext context) {
        ControlPlane annotation = annotation(context);
        Optional<Shared> last = kept;
        kept = Optional.empty();
        if (last.isPresent() && last.get().annotation.equals(annotation)) {
            try {
                last.get().cluster.clear();
                return last.get();
            } catch (RuntimeException e) {
                last.get().cluster.close();
                throw e;
            }
        }
        last.ifPresent(other -> other.cluster.close());
        return start(context, annotation);
    }

    /** The end of the JVM ends the last one. */
    private static synchronized void keep(Shared shared) {
        kept = Optional.of(shared);
    }

    private static Shared start(ExtensionContext context, ControlPlane annotation) {
        Path logs = Path.of("target", "control-plane", context.getRequiredTestClass().getName());
        Settings settings = Settings.of(annotation, logs);
        LocalRunner runner =
                switch (annotation.nodes()) {
                    case SIMULATED -> LocalRunner.start(Binaries.search().orThrow(), settings);
                    case STRICT -> LocalRunner.startStrict(Binaries.search().orThrow(), settings);
                    case REAL -> LocalRunner.start(NodeKit.search().orThrow(), settings);
                };
        return new Shared(new Cluster(runner), annotation);
    }

    /** One control plane and whether a test of its class failed. */
    private static final class Shared implements AutoCloseable {
        final Cluster cluster;
        final ControlPlane annotation;
        volatile boolean failed;

        Shared(Cluster cluster, ControlPlane annotation) {
            this.cluster = cluster;
            this.annotation = annotation;
        }

        @Override
        public void close() {
            // After a failure nobody knows what state it is in.
            if (annotation.shared() && !failed) {
                keep(this);
            } else {
                cluster.close();
            }
        }
    }
}
