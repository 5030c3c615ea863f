package dev.holdfast.reporters.real;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** Tests that mostly wait. Some of them run at a time, from the moment that they are added. */
public final class SideBySide {
    private final Semaphore places;
    private final List<DynamicTest> tests = new ArrayList<>();

    public SideBySide(int atOnce) {
        places = new Semaphore(atOnce, true);
    }

    /** Starts a test. */
    public void add(String name, Executable test) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Thread.ofPlatform()
                .name(name)
                .start(() -> {
                    places.acquireUninterruptibly();
                    try {
                        test.execute();
                        done.complete(true);
                    } catch (Throwable e) {
                        done.completeExceptionally(e);
                    } finally {
                        places.release();
                    }
                });
        tests.add(
                DynamicTest.dynamicTest(
                        name,
                        () -> {
                            try {
                                done.join();
                            } catch (CompletionException e) {
                                throw new AssertionError(name + ": " + e.getCause(), e.getCause());
                            }
                        }));
    }

    /** For a {@code @TestFactory}. */
    public List<DynamicTest> tests() {
        return tests;
    }
}
