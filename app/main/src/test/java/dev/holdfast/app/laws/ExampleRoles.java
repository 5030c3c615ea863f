package dev.holdfast.app.laws;

import dev.holdfast.kube.Permission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The permissions of a user who has all roles of a file in {@code manifests/examples/roles}. */
record ExampleRoles(List<Permission> permissions) {
    /** The one ClusterRole that is bound in a database's namespace, and not in the cluster. */
    private static final String OF_MEMBERS = "holdfast-replace-members";

    ExampleRoles(String file, String database) throws IOException {
        this(read(Path.of("../../manifests/examples/roles", file), database));
    }

    private static List<Permission> read(Path file, String database) throws IOException {
        List<Permission> all = new ArrayList<>();
        for (JsonNode role : Recorded.parse(Files.readString(file))) {
            String namespace =
                    role.at("/metadata/name").asString().equals(OF_MEMBERS)
                            ? database
                            : role.at("/metadata/namespace").asString("");
            role.path("rules").forEach(rule -> all.addAll(of(rule, namespace)));
        }
        return all;
    }

    private static List<Permission> of(JsonNode rule, String namespace) {
        List<Permission> all = new ArrayList<>();
        List<String> names = rule.has("resourceNames") ? texts(rule, "resourceNames") : List.of("");
        for (String group : texts(rule, "apiGroups")) {
            for (String resource : texts(rule, "resources")) {
                for (String verb : texts(rule, "verbs")) {
                    names.forEach(name ->
                            all.add(new Permission(verb, group, resource, namespace, name)));
                }
            }
        }
        return all;
    }

    private static List<String> texts(JsonNode rule, String field) {
        return rule.path(field).valueStream().map(JsonNode::asString).toList();
    }

    boolean grant(Permission wanted) {
        return List.of(wanted, wanted.in(""), wanted.named(""), wanted.in("").named("")).stream()
                .anyMatch(permissions::contains);
    }
}
