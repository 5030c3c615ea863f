package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links between the documents lead to files and headings that exist. */
final class DocumentLinksTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern BLOCK = Pattern.compile("(?s)```.*?```");
    private static final Pattern CODE = Pattern.compile("`[^`\n]*`");
    private static final Pattern LOCAL_LINK = Pattern.compile("]\\(([^):\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    @Test
    void everyLinkHasItsTarget() throws IOException {
        List<String> all = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            for (String link : links(page)) {
                all.add(link);
                if (!hasTarget(page, link)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }

        assertThat(all).contains("CONTRIBUTING.md");
        assertThat(broken).isEmpty();
    }

    /** The pages at the top, the READMEs of the modules, and all below docs and manifests. */
    private static List<Path> pages() throws IOException {
        try (Stream<Path> top = Files.walk(ROOT, 3);
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
                Stream<Path> manifests = Files.walk(ROOT.resolve("manifests"))) {
            return Stream.concat(top, Stream.concat(docs, manifests))
                    .filter(path -> path.toString().endsWith(".md"))
                    .distinct()
                    .toList();
        }
    }

    private static List<String> links(Path page) throws IOException {
        String prose = CODE.matcher(withoutBlocks(page)).replaceAll("");
        return LOCAL_LINK.matcher(prose).results().map(link -> link.group(1)).toList();
    }

    private static boolean hasTarget(Path page, String link) throws IOException {
        String[] fileAndAnchor = link.split("#", 2);
        Path file = fileAndAnchor[0].isEmpty() ? page : page.resolveSibling(fileAndAnchor[0]);
        return Files.exists(file)
                && (fileAndAnchor.length == 1 || anchors(file).contains(fileAndAnchor[1]));
    }

    /** As GitHub makes them of the headings. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(withoutBlocks(page))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    private static String withoutBlocks(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
