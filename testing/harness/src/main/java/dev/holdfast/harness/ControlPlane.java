package dev.holdfast.harness;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class one real control plane, shared by its tests, each of which takes a fresh
 * {@link Cluster#namespace()}. Constructors, lifecycle methods and tests get it as a {@link
 * Cluster} parameter.
 *
 * <p>It is etcd, kube-apiserver, kube-controller-manager and kube-scheduler on this machine, with
 * simulated or real {@link Nodes}. Where they cannot be had, the class is skipped with a line that
 * says how to get them.
 *
 * <p>Logs stay in target/control-plane/CLASS; their ends are printed when a test fails. A test that
 * takes longer than ten minutes is interrupted, unless a {@link Timeout} of its own says otherwise.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(ControlPlaneExtension.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
public @interface ControlPlane {

    /**
     * Whether the JVM keeps the control plane for its next class, if that has an equal annotation.
     * That class finds it {@link Cluster#clear cleared}. The logs stay where the first class has
     * them.
     */
    boolean shared() default false;

    /** What the nodes are. */
    Nodes nodes() default Nodes.SIMULATED;

    /** Whether a scheduler runs before the first test. */
    Scheduler scheduler() default Scheduler.DEFAULT;

    /** Seconds of silence until a node counts as unreachable; Kubernetes' own default is 50. */
    int nodeMonitorGracePeriodSeconds() default 8;

    /** Further flags of kube-apiserver. */
    String[] apiServerFlags() default {};

    /** Further flags of kube-controller-manager. */
    String[] controllerManagerFlags() default {};
}
