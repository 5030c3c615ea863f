package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of promises in the module's README names tests that {@code ./verify --all} runs. */
final class PromisesTest {
    private static final Path SOURCES = Path.of("src/test/java");

    static Stream<String> named() throws IOException {
        return Pattern.compile("`(\\w+KT#\\w+)`")
                .matcher(Files.readString(Path.of("README.md")))
                .results()
                .map(match -> match.group(1));
    }

    @ParameterizedTest
    @MethodSource("named")
    void theTestOfAPromiseExistsAndIsNoLongProof(String name) throws Exception {
        String[] parts = name.split("#", 2);
        Class<?> type = testClass(parts[0]);
        List<Method> methods =
                Stream.of(type.getDeclaredMethods())
                        .filter(method ->
                                method.getName().equals(parts[1])
                                        && (method.isAnnotationPresent(Test.class)
                                                || method.isAnnotationPresent(
                                                        ParameterizedTest.class)))
                        .toList();

        assertThat(methods).hasSize(1);
        assertThat(List.<AnnotatedElement>of(type, methods.getFirst()))
                .flatMap(element -> List.of(element.getAnnotationsByType(Tag.class)))
                .noneMatch(tag -> tag.value().equals("full"));
    }

    private static Class<?> testClass(String simpleName)
            throws IOException, ClassNotFoundException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            Path file =
                    files.filter(path -> path.endsWith(simpleName + ".java"))
                            .findFirst()
                            .orElseThrow();
            String name =
                    SOURCES.relativize(file)
                            .toString()
                            .replace(".java", "")
                            .replace(File.separatorChar, '.');
            return Class.forName(name, false, PromisesTest.class.getClassLoader());
        }
    }
}
