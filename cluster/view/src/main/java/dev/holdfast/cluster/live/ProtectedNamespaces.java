package dev.holdfast.cluster.live;

import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.WellKnown;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * In a protected namespace, Holdfast generates a policy for each database that it recognises. This
 * record says which namespaces are protected by the configuration. A namespace's label {@link
 * WellKnown#PROTECT} overrides it.
 *
 * @param all how namespaces without the label are protected; empty: not at all
 * @param except the namespaces that only the label protects
 */
public record ProtectedNamespaces(Optional<Enforcement> all, Set<String> except) {
    /** Only the label protects. */
    public static final ProtectedNamespaces BY_LABEL =
            new ProtectedNamespaces(Optional.empty(), Set.of());

    public ProtectedNamespaces {
        except = Set.copyOf(except);
    }

    /** Applies {@code all} to every namespace except those of Kubernetes and Holdfast's own. */
    public static ProtectedNamespaces of(Optional<Enforcement> all, String own) {
        return new ProtectedNamespaces(
                all, Set.copyOf(List.of("kube-system", "kube-public", "kube-node-lease", own)));
    }

    /** How a namespace with this value of the label is protected. */
    public Optional<Enforcement> in(String namespace, Optional<String> label) {
        return label.isPresent()
                ? named(label.get())
                : all.filter(_ -> !except.contains(namespace));
    }

    /** Whether the label may have this value. Any other protects nothing. */
    public static boolean isKnown(String value) {
        return value.equalsIgnoreCase(WellKnown.OFF) || named(value).isPresent();
    }

    private static Optional<Enforcement> named(String value) {
        return Arrays.stream(Enforcement.values())
                .filter(each -> each.name().equalsIgnoreCase(value))
                .findFirst();
    }
}
