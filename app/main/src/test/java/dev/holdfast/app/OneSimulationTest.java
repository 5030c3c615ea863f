package dev.holdfast.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.fit.EmptiestNodes;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.placement.Placement;
import dev.holdfast.whatif.PodPlaces;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of a pod that stops is decided in one place, and so is whether it may stop. */
@Tag("slow")
final class OneSimulationTest {
    private static final String SIMULATION = "dev.holdfast.whatif";

    /** The packages that ask where a pod goes. */
    private static final String[] CALLERS = {
        "dev.holdfast.dryrun.drain",
        "dev.holdfast.dryrun.waves",
        "dev.holdfast.dryrun.plan",
        "dev.holdfast.dryrun.advice",
        "dev.holdfast.move..",
        "dev.holdfast.autoscaling",
        "dev.holdfast.controller.move",
        "dev.holdfast.controller.autoscaler"
    };

    @Test
    void onlyTheSimulationChoosesANodeOrVictims() {
        noClasses()
                .that()
                .resideOutsideOfPackage(SIMULATION)
                .should()
                .callMethodWhere(
                        to(NodeFit.class, "victims")
                                .or(to(PodPlaces.class, "likely"))
                                .or(to(EmptiestNodes.class, "place")))
                .check(ModuleDirectionsTest.OURS);
    }

    @Test
    void noCallerPlaysTheExtenderItself() {
        noClasses()
                .that()
                .resideInAnyPackage(CALLERS)
                .should()
                .callMethodWhere(
                        to(Placement.class, "decide").or(to(Placement.class, "beforeWait")))
                .check(ModuleDirectionsTest.OURS);
    }

    private static DescribedPredicate<JavaAccess<?>> to(Class<?> owner, String method) {
        assertThat(owner.getMethods()).extracting(Method::getName).contains(method);
        return DescribedPredicate.describe(
                owner.getSimpleName() + "." + method,
                access ->
                        access.getTargetOwner().isEquivalentTo(owner)
                                && access.getName().equals(method));
    }

    @Test
    void evictionHasOneEntryForPodsAndOneForCopies() {
        assertThat(Eviction.class.getDeclaredMethods())
                .filteredOn(method -> Modifier.isPublic(method.getModifiers()))
                .extracting(Method::getName)
                .containsOnly("of", "withoutCopiesOn");
    }

    @Test
    void onlyRecreationSaysWhetherAPodIsRecreated() throws IOException {
        Pattern ownRule = Pattern.compile("pod\\s*\\.owner\\(\\)\\s*\\.is(Present|Empty)\\(\\)");
        List<Path> sources = new ArrayList<>();
        for (String folder :
                List.of(
                        "dry-run/questions/src/main/java/dev/holdfast/dryrun",
                        "policy-model/engine/src/main/java/dev/holdfast/move",
                        "policy-model/engine/src/main/java/dev/holdfast/whatif",
                        "policy-model/engine/src/main/java/dev/holdfast/autoscaling")) {
            try (Stream<Path> files = Files.walk(Path.of("../..", folder))) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            }
        }
        for (Path source : sources) {
            assertThat(ownRule.matcher(Files.readString(source)).find())
                    .as("%s asks for an owner, and not Recreation", source)
                    .isFalse();
        }
    }
}
