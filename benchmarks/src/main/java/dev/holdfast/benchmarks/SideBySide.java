package dev.holdfast.benchmarks;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Compares two builds in one JVM. Their benchmarks take turns every few milliseconds, so a machine
 * whose speed varies slows both alike. Writes medians of processor time in microseconds, and of the
 * ratios.
 */
public final class SideBySide {
    private static final int WARM_UP = 200;
    private static final int TURNS = 101;
    private static final int CALLS = 40;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private SideBySide() {}

    /** The arguments are the class paths of the benchmarks before and now. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        System.out.println("what\tbefore\tnow\tratio");
        try (URLClassLoader before = build(arguments[0]);
                URLClassLoader now = build(arguments[1])) {
            for (String what : measurements()) {
                compare(what, Call.of(before, what), Call.of(now, what));
            }
        }
    }

    /** Each is a class, its method and its fields. */
    private static List<String> measurements() {
        List<String> all = new ArrayList<>();
        for (String call :
                List.of(
                        "Decision refusedNodes",
                        "Decision scores",
                        "Filter filter",
                        "Filter prioritizePassed",
                        "Filter prioritize")) {
            for (Database database : Database.values()) {
                all.add(call + " nodes=5000 zones=3 database=" + database);
            }
        }
        for (String call : List.of("apply", "applyAndJudge", "applyAndPlace", "applyAndFilter")) {
            for (ChangeBenchmark.Event event : ChangeBenchmark.Event.values()) {
                all.add(
                        "Change "
                                + call
                                + " nodes=5000 zones=5 database=REPLICATED event="
                                + event);
            }
        }
        all.add("Eviction evict members=30 foreignClaims=10000");
        return all;
    }

    private static URLClassLoader build(String classPath) throws IOException {
        List<URL> parts = new ArrayList<>();
        for (String part : classPath.split(File.pathSeparator, 0)) {
            parts.add(Path.of(part).toUri().toURL());
        }
        return new URLClassLoader(parts.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static void compare(String what, Call before, Call now)
            throws ReflectiveOperationException {
        double[][] columns = new double[3][TURNS];
        for (int turn = -WARM_UP; turn < TURNS; turn++) {
            int row = Math.max(0, turn);
            columns[0][row] = before.microseconds();
            columns[1][row] = now.microseconds();
            columns[2][row] = columns[1][row] / columns[0][row];
        }
        System.out.print(what);
        for (double[] column : columns) {
            Arrays.sort(column);
            System.out.printf("\t%.2f", column[TURNS / 2]);
        }
        System.out.println();
    }

    private record Call(Object benchmark, Method method) {
        static Call of(ClassLoader build, String what) throws ReflectiveOperationException {
            String[] words = what.split("[ =]", 0);
            Class<?> type = build.loadClass("dev.holdfast.benchmarks." + words[0] + "Benchmark");
            Object benchmark = type.getConstructor().newInstance();
            for (int i = 2; i < words.length; i += 2) {
                Field field = type.getField(words[i]);
                field.set(
                        benchmark,
                        field.getType().isEnum()
                                ? field.getType().getField(words[i + 1]).get(null)
                                : Integer.valueOf(words[i + 1]));
            }
            type.getMethod("prepare").invoke(benchmark);
            return new Call(benchmark, type.getMethod(words[1]));
        }

        double microseconds() throws ReflectiveOperationException {
            long begun = THREADS.getCurrentThreadCpuTime();
            for (int i = 0; i < CALLS; i++) {
                method.invoke(benchmark);
            }
            return (THREADS.getCurrentThreadCpuTime() - begun) / 1e3 / CALLS;
        }
    }
}
