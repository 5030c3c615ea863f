package dev.holdfast.app;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.holdfast.kube.Evictions;
import dev.holdfast.operations.drain.EvictionGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Which module and which folder may depend on which. What {@link Module} does not list is denied: a
 * new module, a new package of {@code policy-model} and a new dependency between modules all need a
 * line there.
 */
@Tag("slow")
final class ModuleDirectionsTest {
    static final JavaClasses OURS =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    // Where ./verify --all has them.
                    .withImportOption(location -> !location.contains("/checked-tests/"))
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages("dev.holdfast");

    /** The top folders, from the ground up. A module uses only its own folder and earlier rows. */
    private static final List<List<String>> FOLDERS =
            List.of(
                    List.of("policy-model", "certs", "serving", "yaml"),
                    List.of("scheduler-extender", "admission-webhook", "databases"),
                    List.of("dry-run", "cluster"),
                    List.of("app"),
                    List.of("testing"));

    private static final Module POLICY =
            new Module(
                    "policy-model/policy",
                    List.of(
                            "dev.holdfast.policy",
                            "dev.holdfast.policy.document",
                            "dev.holdfast.report"));
    private static final Module ENGINE =
            new Module(
                    "policy-model/engine",
                    List.of(
                            "dev.holdfast.policy.check",
                            "dev.holdfast.reason",
                            "dev.holdfast.collection",
                            "dev.holdfast.view",
                            "dev.holdfast.view.pod",
                            "dev.holdfast.view.storage",
                            "dev.holdfast.view.database",
                            "dev.holdfast.view.manifest",
                            "dev.holdfast.view.rules",
                            "dev.holdfast.quorum",
                            "dev.holdfast.replica",
                            "dev.holdfast.status",
                            "dev.holdfast.placement",
                            "dev.holdfast.placement.nodes",
                            "dev.holdfast.placement.member",
                            "dev.holdfast.placement.filter",
                            "dev.holdfast.placement.goals",
                            "dev.holdfast.placement.siblings",
                            "dev.holdfast.placement.score",
                            "dev.holdfast.autoscaling",
                            "dev.holdfast.eviction",
                            "dev.holdfast.eviction.volume",
                            "dev.holdfast.eviction.members",
                            "dev.holdfast.eviction.storage",
                            "dev.holdfast.eviction.scaledown",
                            "dev.holdfast.move",
                            "dev.holdfast.move.check",
                            "dev.holdfast.fit",
                            "dev.holdfast.whatif"),
                    POLICY);
    private static final Module SERVING = new Module("serving", List.of("dev.holdfast.serving.."));
    private static final Module CERTS = new Module("certs", List.of("dev.holdfast.certs.."));
    private static final Module YAML = new Module("yaml", List.of("dev.holdfast.yaml"));
    private static final Module KUBE =
            new Module(
                    "cluster/kube",
                    List.of("dev.holdfast.kube..", "dev.holdfast.exit"),
                    YAML,
                    CERTS,
                    ENGINE);
    private static final Module CLUSTER_VIEW =
            new Module(
                    "cluster/view", List.of("dev.holdfast.cluster.."), YAML, CERTS, KUBE, ENGINE);

    private static final Module GUARD =
            new Module("admission-webhook/guard", List.of("dev.holdfast.guard.."), ENGINE);
    private static final Module PRESETS =
            new Module("databases/presets", List.of("dev.holdfast.presets.."), YAML, ENGINE);
    private static final Module DRY_RUN =
            new Module("dry-run/questions", List.of("dev.holdfast.dryrun.."), PRESETS, ENGINE);
    private static final Module CONTROLLER =
            new Module(
                    "cluster/controller",
                    List.of("dev.holdfast.controller.."),
                    CERTS,
                    KUBE,
                    CLUSTER_VIEW,
                    PRESETS,
                    GUARD,
                    ENGINE);
    private static final Module ADMISSION_WEBHOOK =
            new Module(
                    "admission-webhook/webhooks",
                    List.of("dev.holdfast.admission.."),
                    GUARD,
                    SERVING,
                    ENGINE);
    private static final Module SCHEDULER_EXTENDER =
            new Module("scheduler-extender", List.of("dev.holdfast.extender.."), SERVING, ENGINE);
    private static final Module REPORTERS =
            new Module("databases/reporters", List.of("dev.holdfast.reporters.."), CERTS, ENGINE);
    private static final Module OPERATIONS =
            new Module(
                    "app/operations",
                    List.of("dev.holdfast.operations.."),
                    DRY_RUN,
                    PRESETS,
                    REPORTERS,
                    CLUSTER_VIEW,
                    KUBE,
                    ENGINE);
    private static final Module WEB =
            new Module(
                    "dry-run/web",
                    List.of("dev.holdfast.web.."),
                    DRY_RUN,
                    PRESETS,
                    SERVING,
                    ENGINE);
    private static final Module APP =
            new Module(
                    "app/main",
                    List.of("dev.holdfast.app.."),
                    YAML,
                    ENGINE,
                    KUBE,
                    OPERATIONS,
                    CLUSTER_VIEW,
                    GUARD,
                    CONTROLLER,
                    SCHEDULER_EXTENDER,
                    ADMISSION_WEBHOOK,
                    CERTS,
                    PRESETS,
                    DRY_RUN,
                    REPORTERS,
                    SERVING,
                    WEB);
    private static final Module TEST_HARNESS =
            new Module("testing/harness", List.of("dev.holdfast.harness.."));
    private static final Module E2E = new Module("testing/e2e", List.of());
    private static final Module PACKAGING =
            new Module("app/packaging", List.of("dev.holdfast.packaging.."));
    private static final Module BENCHMARKS =
            new Module(
                    "testing/benchmarks",
                    List.of("dev.holdfast.benchmarks.."),
                    ENGINE,
                    KUBE,
                    CLUSTER_VIEW,
                    SCHEDULER_EXTENDER,
                    ADMISSION_WEBHOOK,
                    REPORTERS,
                    SERVING);

    private static final List<Module> MODULES =
            List.of(
                    POLICY,
                    ENGINE,
                    YAML,
                    KUBE,
                    OPERATIONS,
                    CLUSTER_VIEW,
                    CERTS,
                    GUARD,
                    CONTROLLER,
                    SCHEDULER_EXTENDER,
                    ADMISSION_WEBHOOK,
                    PRESETS,
                    DRY_RUN,
                    REPORTERS,
                    SERVING,
                    WEB,
                    APP,
                    TEST_HARNESS,
                    PACKAGING,
                    BENCHMARKS,
                    E2E);

    /**
     * A module may use its own packages and those of the modules that it names. The engine brings
     * the records of policies with it.
     */
    record Module(String directory, List<String> packages, Module... uses) {
        String[] ownPackages() {
            return packages.toArray(String[]::new);
        }

        String[] usablePackages() {
            return Stream.concat(Stream.of(this), Arrays.stream(uses))
                    .flatMap(module ->
                            module.equals(ENGINE) ? Stream.of(ENGINE, POLICY) : Stream.of(module))
                    .flatMap(module -> module.packages.stream())
                    .toArray(String[]::new);
        }

        String folder() {
            return directory.split("/", -1)[0];
        }

        @Override
        public String toString() {
            return directory;
        }
    }

    @Test
    void everyModuleAndEveryPackageIsListed() throws IOException {
        String build = Files.readString(Path.of("../..", "pom.xml"));
        assertThat(
                        Pattern.compile("<module>(.+)</module>")
                                .matcher(build)
                                .results()
                                .map(module -> module.group(1)))
                .isNotEmpty()
                .isSubsetOf(MODULES.stream().map(Module::directory).toList());

        String[] listed =
                MODULES.stream()
                        .flatMap(module -> module.packages().stream())
                        .toArray(String[]::new);
        classes().should().resideInAnyPackage(listed).check(OURS);
    }

    @ParameterizedTest
    @FieldSource("MODULES")
    void moduleUsesOnlyTheModulesThatItNames(Module module) {
        noClasses()
                .that()
                .resideInAnyPackage(module.ownPackages())
                .should()
                .dependOnClassesThat(
                        resideInAPackage("dev.holdfast..")
                                .and(
                                        describe(
                                                "are not in "
                                                        + Arrays.toString(module.usablePackages()),
                                                resideInAnyPackage(module.usablePackages())
                                                        .negate())))
                .allowEmptyShould(true)
                .check(OURS);
    }

    @ParameterizedTest
    @FieldSource("MODULES")
    void moduleUsesOnlyItsOwnFolderAndLowerOnes(Module module) {
        List<String> lower =
                FOLDERS.stream()
                        .takeWhile(row -> !row.contains(module.folder()))
                        .flatMap(List::stream)
                        .toList();

        assertThat(FOLDERS).anyMatch(row -> row.contains(module.folder()));
        assertThat(
                        Arrays.stream(module.uses())
                                .map(Module::folder)
                                .filter(folder -> !folder.equals(module.folder()))
                                .toList())
                .isSubsetOf(lower);
        assertThat(Path.of("../..", module.folder(), "README.md")).exists();
    }

    @Test
    void onlyOnePackageOfTheAppUsesTheReporters() {
        noClasses()
                .that()
                .resideInAPackage("dev.holdfast.app..")
                .and()
                .resideOutsideOfPackage("dev.holdfast.app.report")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.holdfast.reporters..")
                .check(OURS);
    }

    @Test
    void commandsEvictAndDeleteClaimsOnlyThroughTheGate() {
        noClasses()
                .that()
                .haveNameNotMatching(Pattern.quote(EvictionGate.class.getName()) + "(\\$.*)?")
                .should()
                .accessTargetWhere(
                        describe(
                                "is a request that the gate makes",
                                access ->
                                        (access.getName().equals("evict")
                                                        && access.getTargetOwner()
                                                                .isAssignableTo(
                                                                        EvictionGate.Evictor.class))
                                                || (access.getName().equals("deleteClaim")
                                                        && access.getTargetOwner()
                                                                .isAssignableTo(
                                                                        EvictionGate.ClaimDeleter
                                                                                .class))))
                .check(OURS);
        noClasses()
                .that()
                .resideInAnyPackage("dev.holdfast.operations..", "dev.holdfast.app..")
                .and()
                .areNotAssignableTo(EvictionGate.Evictor.class)
                .should()
                .accessTargetWhere(
                        describe(
                                "is the eviction API",
                                access ->
                                        access.getTargetOwner().isEquivalentTo(Evictions.class)
                                                || (access.getName().equals("evict")
                                                        && access.getTargetOwner()
                                                                .getPackageName()
                                                                .startsWith("io.fabric8"))))
                .check(OURS);
    }

    @Test
    void noTwoClassesOfTheProgramHaveTheSameName() {
        assertThat(
                        OURS.stream()
                                .filter(it ->
                                        it.isTopLevelClass()
                                                && !it.getPackageName()
                                                        .matches(
                                                                "dev.holdfast.(harness|benchmarks|packaging).*"))
                                .map(it -> it.getSimpleName())
                                .filter(name -> !name.equals("package-info")))
                .doesNotHaveDuplicates();
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.holdfast.(**)").should().beFreeOfCycles().check(OURS);
    }

    @Test
    void policyModelUsesTheJdkAndRe2Only() {
        classes()
                .that()
                .resideInAnyPackage(ENGINE.usablePackages())
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.holdfast..",
                        "java.lang..",
                        "java.util..",
                        "java.math..",
                        "java.time..",
                        "org.jspecify.annotations..",
                        "com.google.re2j..")
                .check(OURS);
    }

    @Test
    void policyModelReadsNoClockAndStartsNoThread() {
        noClasses()
                .that()
                .resideInAnyPackage(ENGINE.usablePackages())
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(java.util.concurrent.Executor.class)
                .check(OURS);
    }

    @Test
    void onlyTheMainEndsTheProcessAndOnlyCommandsReadTheEnvironment() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(Main.class.getName())
                .and()
                .resideOutsideOfPackages(TEST_HARNESS.ownPackages())
                .should()
                .callMethod(System.class, "exit", int.class)
                .check(OURS);
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "dev.holdfast.app..",
                        "dev.holdfast.kube.config",
                        "dev.holdfast.operations.drain",
                        "dev.holdfast.harness..")
                .should()
                .callMethod(System.class, "getenv", String.class)
                .check(OURS);
    }

    @Test
    void onlyOneModuleUsesTheYamlParser() {
        noClasses()
                .that()
                .resideOutsideOfPackages(YAML.ownPackages())
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.snakeyaml..")
                .check(OURS);
    }

    @Test
    void onlyOneClassUsesTheInternalsOfVertxAndNetty() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("dev.holdfast.serving.VertxInternals")
                .and()
                .doNotHaveFullyQualifiedName("dev.holdfast.reporters.link.TlsEnd")
                .and()
                // Vert.x's public SslContextFactory is stated in Netty's types.
                .haveNameNotMatching("dev\\.holdfast\\.kube\\.config\\.TlsServerName.*")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty..", "io.vertx..internal..", "io.vertx..impl..")
                .check(OURS);
    }

    @Test
    void onlyModulesThatTalkToTheApiServerUseItsClient() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "dev.holdfast.kube..",
                        "dev.holdfast.operations..",
                        "dev.holdfast.cluster..",
                        "dev.holdfast.controller..",
                        "dev.holdfast.app..",
                        "dev.holdfast.harness..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fabric8..")
                .check(OURS);
    }
}
