package dev.holdfast.dryrun.preset;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.Decoded;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.policy.document.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How the pods of one database operator are recognised, and which policy is usual for them. It is
 * data: a YAML file that an administrator can add ({@link Presets}).
 *
 * @param name of the preset, unique; the policies' names begin with it
 * @param database what people call it
 * @param each labels of the pods; each combination of their values is a database of its own
 * @param selector what the pods have besides, as in a policy
 * @param resource where the operator keeps the database's settings
 * @param roles the first of each name whose condition holds is taken
 */
public record Preset(
        String name,
        String database,
        @Schema.Required List<String> each,
        @Schema.Free Map<String, Object> selector,
        Optional<Resource> resource,
        @Schema.Required List<PresetRole> roles) {
    /** Of a policy, in characters. */
    private static final int LONGEST_NAME = 63;

    /** In a text: the value of a label of the pods. */
    private static final Pattern LABEL = Pattern.compile("<([^<> ]+)>");

    /** In place of a number: how many members a replica group has, or the majority of them. */
    private static final Pattern MEMBERS =
            Pattern.compile("<(majority of )?members(?: up to ([0-9]+))?>");

    /** In place of a number: the factor of the role less another number, at least 1. */
    private static final Pattern LESS = Pattern.compile("<factor - ([0-9]{1,4})>");

    public Preset {
        each = List.copyOf(each);
        roles = List.copyOf(roles);
        List<String> names = roles.stream().map(PresetRole::name).toList();
        for (PresetRole role : roles) {
            List<String> earlier = names.subList(0, names.indexOf(role.name()));
            if (!role.sizeOf().map(earlier::contains).orElse(true)) {
                throw new IllegalArgumentException("sizeOf needs the name of an earlier role");
            }
        }
        if (resource.isEmpty() && roles.stream().anyMatch(role -> !role.read().isEmpty())) {
            throw new IllegalArgumentException("read needs a resource");
        }
    }

    /**
     * The custom resource of a database, in the namespace of its pods.
     *
     * @param name its name, with values of labels as in the selector
     * @param key the path to another field that holds this name, where the resource has a name of
     *     its own
     */
    public record Resource(
            String group, String kind, String plural, String name, Optional<String> key) {}

    /**
     * A role, with what is assumed about it.
     *
     * @param assumed for people: what nothing tells, and what to change where it is wrong
     * @param when the sizes that it is for; absent: any
     * @param sizeOf an earlier role whose members are counted in place of its own
     * @param role the role as in a policy, with placeholders
     * @param read what the resource may say about it
     */
    public record PresetRole(
            @Schema.Default("\"\"") String assumed,
            Optional<Sizes> when,
            Optional<String> sizeOf,
            @Schema.Required @Schema.Free Map<String, Object> role,
            List<Reading> read) {
        public PresetRole {
            read = List.copyOf(read);
            if (assumed.isEmpty() && read.isEmpty()) {
                throw new IllegalArgumentException("needs assumed or read");
            }
        }

        String name() {
            return String.valueOf(role.getOrDefault("name", "members"));
        }
    }

    /**
     * Sizes of a replica group.
     *
     * @param members how many members it has; empty: any number
     * @param volumes how many volumes each member has; empty: any number
     */
    public record Sizes(List<Integer> members, List<Integer> volumes) {
        public Sizes {
            members = List.copyOf(members);
            volumes = List.copyOf(volumes);
        }

        boolean include(int ofMembers, int ofVolumes) {
            return (members.isEmpty() || members.contains(ofMembers))
                    && (volumes.isEmpty() || volumes.contains(ofVolumes));
        }
    }

    /** The values of {@link #each} in a pod's labels; empty when it is not of this database. */
    Optional<Map<String, String>> values(Map<String, String> labels) {
        if (selector.get("matchLabels") instanceof Map<?, ?> fixed) {
            for (Map.Entry<?, ?> label : fixed.entrySet()) {
                String wanted = String.valueOf(label.getValue());
                if (!wanted.contains("<") && !wanted.equals(labels.get(label.getKey()))) {
                    return Optional.empty();
                }
            }
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String key : each) {
            @Nullable String value = labels.get(key);
            if (value == null || value.isEmpty()) {
                return Optional.empty();
            }
            values.put(key, value);
        }
        return Optional.of(values);
    }

    /** A name that Kubernetes takes: the preset's and the values'. */
    String policyName(Map<String, String> values) {
        String name = this.name + "-" + String.join("-", values.values());
        String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return plain.length() <= LONGEST_NAME
                ? plain.replaceAll("-+$", "")
                : "%s-%08x".formatted(plain.substring(0, LONGEST_NAME - 9), plain.hashCode());
    }

    /**
     * A policy that has the roles' members, but says nothing true about their data: it serves to
     * count them.
     */
    DataPlacementPolicy probe(String namespace, Map<String, String> values) {
        Map<String, Map<String, Object>> probes = new LinkedHashMap<>();
        for (PresetRole role : roles) {
            Map<String, Object> probe = new LinkedHashMap<>();
            probe.put("name", role.name());
            if (role.role().containsKey("selector")) {
                probe.put("selector", role.role().get("selector"));
            }
            Map<Object, Object> replication = new LinkedHashMap<>();
            if (role.role().get("replication") instanceof Map<?, ?> given) {
                replication.putAll(given);
                replication.keySet().retainAll(List.of("by", "labels", "pattern"));
            }
            replication.put("factor", 1);
            probe.put("replication", replication);
            probes.putIfAbsent(role.name(), probe);
        }
        return decoded(document(namespace, values, List.copyOf(probes.values())));
    }

    /** A role for a replica group of this size, without placeholders but those of labels. */
    static Map<String, Object> sized(Map<String, Object> role, int members) {
        Map<String, Object> sized = replaced(role, text -> counted(text, members));
        return sized.get("replication") instanceof Map<?, ?> replication
                        && replication.get("factor") instanceof Integer factor
                ? replaced(sized, text -> lessThanFactor(text, factor))
                : sized;
    }

    private static Object counted(String text, int members) {
        Matcher matcher = MEMBERS.matcher(text);
        if (!matcher.matches()) {
            return text;
        }
        @Nullable String most = matcher.group(2);
        int count = most == null ? members : Math.min(members, Integer.parseInt(most));
        return matcher.group(1) == null ? count : count / 2 + 1;
    }

    private static Object lessThanFactor(String text, int factor) {
        Matcher matcher = LESS.matcher(text);
        return matcher.matches() ? Math.max(1, factor - Integer.parseInt(matcher.group(1))) : text;
    }

    /** The same tree with others in place of its texts. */
    static Map<String, Object> replaced(Map<?, ?> tree, Function<String, Object> texts) {
        Map<String, Object> replaced = new LinkedHashMap<>();
        tree.forEach((key, each) -> replaced.put(String.valueOf(key), replaced(each, texts)));
        return replaced;
    }

    private static Object replaced(Object value, Function<String, Object> texts) {
        return switch (value) {
            case Map<?, ?> map -> replaced(map, texts);
            case List<?> list -> list.stream().map(each -> replaced(each, texts)).toList();
            case String text -> texts.apply(text);
            default -> value;
        };
    }

    /** The policy as a tree. */
    Map<String, Object> document(
            String namespace, Map<String, String> values, List<Map<String, Object>> roles) {
        Map<Object, Object> labels = new LinkedHashMap<>(values);
        Map<String, Object> pods = new LinkedHashMap<>(selector);
        if (selector.get("matchLabels") instanceof Map<?, ?> more) {
            labels.putAll(more);
        }
        pods.put("matchLabels", labels);
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("name", policyName(values));
        metadata.put("namespace", namespace);
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("selector", replaced(pods, text -> filled(text, values)));
        spec.put("roles", replaced(roles, text -> filled(text, values)));
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("apiVersion", DataPlacementPolicy.GROUP + "/" + DataPlacementPolicy.VERSION);
        document.put("kind", DataPlacementPolicy.KIND);
        document.put("metadata", metadata);
        document.put("spec", spec);
        return document;
    }

    /** A text with values of labels in place of their placeholders. */
    static String filled(String text, Map<String, String> labels) {
        return LABEL.matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                labels.getOrDefault(found.group(1), found.group())));
    }

    /** Reads a policy that was made from a preset. */
    DataPlacementPolicy decoded(Map<String, Object> document) {
        return switch (PolicyDecoder.decode(document)) {
            case Decoded.Ok(DataPlacementPolicy policy) -> policy;
            case Decoded.Refused refused ->
                    throw new InvalidPresetException(
                            "preset "
                                    + name
                                    + " makes no policy: "
                                    + refused.problems().stream()
                                            .map(Problem::toString)
                                            .collect(Collectors.joining("; ")));
        };
    }

    /** Whether a policy may have this role. */
    boolean accepts(Map<String, Object> role, int members) {
        return PolicyDecoder.decode(document("default", example(), List.of(sized(role, members))))
                instanceof Decoded.Ok;
    }

    /** Finds mistakes before there is a cluster to use it on. */
    Preset checked() {
        checked(roles.stream().map(PresetRole::role).toList());
        for (PresetRole role : roles) {
            role.read().stream()
                    .flatMap(reading -> reading.from().stream())
                    .map(source -> RoleReader.merged(role.role(), source.with("1").role()))
                    .forEach(changed -> checked(List.of(changed)));
        }
        probe("default", example());
        return this;
    }

    private void checked(List<Map<String, Object>> some) {
        decoded(document("default", example(), some.stream().map(role -> sized(role, 3)).toList()));
    }

    private Map<String, String> example() {
        Map<String, String> values = new LinkedHashMap<>();
        each.forEach(key -> values.put(key, "x"));
        return values;
    }
}
