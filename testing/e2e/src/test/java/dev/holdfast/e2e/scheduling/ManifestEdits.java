package dev.holdfast.e2e.scheduling;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes random edits of a manifest. The fields come from the manifest and from the stored object,
 * with all its defaults, so they are not limited to those that a plan knows.
 */
record ManifestEdits(RandomGenerator random) {
    private static final Pattern SUPPORTED =
            Pattern.compile("supported values: (\"\\w+\"(, \"\\w+\")*)");

    /**
     * Returns an edit that the API server accepts, or refuses only because the field is immutable.
     *
     * @param check returns the API server's error for a manifest, or an empty text
     */
    ObjectNode of(ObjectNode manifest, JsonNode stored, Function<JsonNode, String> check) {
        List<JsonPointer> fields =
                Stream.of(manifest, stored)
                        .flatMap(
                                object -> fields(object.path("spec"), JsonPointer.compile("/spec")))
                        .distinct()
                        .toList();
        while (true) {
            JsonPointer field = fields.get(random.nextInt(fields.size()));
            JsonNode old =
                    manifest.at(field).isMissingNode() ? stored.at(field) : manifest.at(field);
            ObjectNode edited =
                    with(
                            manifest,
                            stored,
                            field,
                            random.nextInt(8) == 0 ? Optional.empty() : changed(old));
            String error = check.apply(edited);
            Matcher supported = SUPPORTED.matcher(error);
            if (supported.find()) {
                String[] values = supported.group(1).replace("\"", "").split(", ", -1);
                edited =
                        with(
                                manifest,
                                stored,
                                field,
                                Optional.of(
                                        JsonNodeFactory.instance.stringNode(
                                                values[random.nextInt(values.length)])));
                error = check.apply(edited);
            }
            if (error.isEmpty()
                    || (error.contains("field is immutable") && !error.contains("* "))) {
                return edited;
            }
        }
    }

    private static Stream<JsonPointer> fields(JsonNode node, JsonPointer at) {
        Stream<JsonPointer> inner =
                node.isArray()
                        ? IntStream.range(0, node.size())
                                .boxed()
                                .flatMap(i -> fields(node.get(i), at.appendIndex(i)))
                        : node.propertyStream()
                                .flatMap(field ->
                                        fields(
                                                field.getValue(),
                                                at.appendProperty(field.getKey())));
        return node.isContainer() && !node.isEmpty() && at.head().length() == 0
                ? inner
                : Stream.concat(Stream.of(at), inner);
    }

    /** Returns another value of the same type; empty to remove the field. */
    private Optional<JsonNode> changed(JsonNode old) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (old.isBoolean()) {
            return Optional.of(nodes.booleanNode(!old.asBoolean()));
        }
        if (old.isNumber()) {
            return Optional.of(
                    nodes.numberNode(old.asInt() + List.of(-1, 1, 2).get(random.nextInt(3))));
        }
        if (old.isString()) {
            Matcher amount = Pattern.compile("([0-9]+)(Gi|%)?").matcher(old.asString());
            return Optional.of(
                    nodes.stringNode(
                            amount.matches()
                                    ? Integer.parseInt(amount.group(1)) * random.nextInt(1, 9) / 2
                                            + Objects.toString(amount.group(2), "")
                                    : old.asString() + "2"));
        }
        if (old instanceof ArrayNode items
                && items.path(0) instanceof ObjectNode first
                && first.has("name")) {
            return Optional.of(items.deepCopy().add(first.deepCopy().put("name", "second")));
        }
        return old instanceof ObjectNode fields && fields.valueStream().allMatch(JsonNode::isString)
                ? Optional.of(fields.deepCopy().put("second", "yes"))
                : Optional.empty();
    }

    /**
     * Sets or removes a field. The objects on the way to it come from the stored one if need be.
     */
    private static ObjectNode with(
            ObjectNode manifest, JsonNode stored, JsonPointer field, Optional<JsonNode> value) {
        ObjectNode edited = manifest.deepCopy();
        if (edited.at(field.head()).isMissingNode()) {
            edited =
                    with(
                            manifest,
                            stored,
                            field.head(),
                            Optional.of(stored.at(field.head()).deepCopy()));
        }
        JsonPointer last = field.last();
        switch (edited.at(field.head())) {
            case ObjectNode parent ->
                    value.ifPresentOrElse(
                            it -> parent.set(last.getMatchingProperty(), it),
                            () -> parent.remove(last.getMatchingProperty()));
            case ArrayNode parent -> {
                parent.remove(last.getMatchingIndex());
                value.ifPresent(it -> parent.insert(last.getMatchingIndex(), it));
            }
            default -> {}
        }
        return edited;
    }
}
