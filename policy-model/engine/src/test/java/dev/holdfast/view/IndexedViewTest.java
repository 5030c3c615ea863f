package dev.holdfast.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An index of labels changes no answer, whatever came and went before and after it was made. */
class IndexedViewTest {
    private static final String NAMESPACE = "ns";
    private static final int PODS = 200;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void selectsWhatEachSelectorMatches(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        ClusterView view = ClusterView.EMPTY.apply(policy(random));
        for (int i = 0; i < PODS; i++) {
            view = view.apply(pod("p" + i, random));
        }
        view = view.indexed();
        for (int step = 0; step < 150; step++) {
            String name = "p" + random.nextInt(PODS + 20);
            view =
                    view.apply(
                            switch (random.nextInt(6)) {
                                case 0, 1 -> policy(random);
                                case 2 ->
                                        new Change.PolicyGone(
                                                NAMESPACE, "policy" + random.nextInt(5));
                                case 3 -> new Change.PodGone(NAMESPACE, name);
                                default -> pod(name, random);
                            });
            check(view, name);
        }
    }

    private static void check(ClusterView view, String changed) {
        for (PolicyMembers policy : view.policies(NAMESPACE)) {
            LabelSelector selector = policy.policy().spec().selector();
            List<PodState> selected =
                    view.pods(NAMESPACE).stream().filter(policy::selects).toList();
            assertThat(view.pods(NAMESPACE, selector)).isEqualTo(selected);
            assertThat(policy.roles().getFirst().all().values()).isEqualTo(selected);
        }
        PodState pod = view.pod(NAMESPACE, changed);
        if (pod != null) {
            assertThat(view.policiesOf(pod))
                    .isEqualTo(
                            view.policies(NAMESPACE).stream()
                                    .filter(it -> it.selects(pod))
                                    .toList());
            PodState job = pod.with(it -> it.claims = List.of(new PodState.Mount("data", "data")));
            assertThat(view.candidatePolicies(job))
                    .containsAll(
                            view.policies(NAMESPACE).stream()
                                    .filter(it -> it.isInitializedBy(job))
                                    .toList());
        }
    }

    private static Change pod(String name, SplittableRandom random) {
        return new Change.PodPut(
                PodState.pending(NAMESPACE, name).with(pod -> pod.labels = labels(random)));
    }

    private static Map<String, String> labels(SplittableRandom random) {
        Map<String, String> labels = new HashMap<>();
        for (String key : List.of("app", "tier")) {
            if (random.nextInt(3) > 0) {
                labels.put(key, "v" + random.nextInt(3));
            }
        }
        return labels;
    }

    private static Change.PolicyPut policy(SplittableRandom random) {
        Map<String, Object> selector =
                Map.of(
                        "matchLabels", labels(random),
                        "matchExpressions",
                                List.of(
                                        Map.of(
                                                "key",
                                                "app",
                                                "operator",
                                                "NotIn",
                                                "values",
                                                List.of("other"))));
        Map<String, Object> role =
                Map.of(
                        "name",
                        "all",
                        "replication",
                        Map.of("by", "All", "factor", 3),
                        "initializers",
                        Map.of("matchLabels", Map.of("tier", "v" + random.nextInt(3))));
        DecodedPolicy decoded =
                PolicyDecoder.decode(
                        Map.of(
                                "apiVersion",
                                DataPlacementPolicy.GROUP + "/" + DataPlacementPolicy.VERSION,
                                "kind",
                                DataPlacementPolicy.KIND,
                                "metadata",
                                Map.of(
                                        "namespace",
                                        NAMESPACE,
                                        "name",
                                        "policy" + random.nextInt(5)),
                                "spec",
                                Map.of("selector", selector, "roles", List.of(role))));
        assertThat(decoded).isInstanceOf(DecodedPolicy.Ok.class);
        return new Change.PolicyPut(((DecodedPolicy.Ok) decoded).policy());
    }

    @ParameterizedTest(name = "{0} policies")
    @ValueSource(ints = {3, 40})
    void policiesThatComeTogetherHaveTheSameMembers(int count) {
        SplittableRandom random = new SplittableRandom(count);
        ClusterView view = ClusterView.EMPTY;
        for (int i = 0; i < PODS; i++) {
            view = view.apply(pod("p" + i, random));
        }
        List<DataPlacementPolicy> policies =
                Stream.generate(() -> policy(random).policy()).limit(count).toList();

        ClusterView with = view.withPolicies(policies);

        assertThat(with.policies(NAMESPACE))
                .extracting(PolicyMembers::policy)
                .contains(policies.getLast());
        check(with, "p0");
    }
}
