package io.runink.api.scenario;

import io.runink.api.error.Location;
import java.util.List;
import java.util.stream.Stream;

/**
 * A parsed scenario.
 *
 * @param feature the text after {@code Feature:}; may be empty
 * @param name the text after {@code Scenario:}
 * @param tags the tags before and inside the scenario in source order, which is data-flow order
 * @param sentences the business text
 * @param place the location of {@code Scenario:}
 */
public record Scenario(
        String feature, String name, List<Tag> tags, List<Sentence> sentences, Location place) {

    public Scenario {
        tags = List.copyOf(tags);
        sentences = List.copyOf(sentences);
    }

    /** Returns whether all sources have a {@code ref}, and no tag needs a contract file. */
    public boolean infersContracts() {
        return tags("source").findAny().isPresent()
                && tags("source").allMatch(it -> it.argument("ref").isPresent())
                && tags.stream().noneMatch(it -> it.argument("contract").isPresent());
    }

    /** Returns the tags with a name, in order. */
    public Stream<Tag> tags(String tagName) {
        return tags.stream().filter(tag -> tag.name().equals(tagName));
    }
}
