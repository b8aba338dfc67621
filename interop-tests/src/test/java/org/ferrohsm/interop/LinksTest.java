// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.interop.fixture.Links;
import org.ferrohsm.interop.fixture.Product;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinksTest {
    @Test
    void no_link_to_a_page_is_broken_in_pages_messages_units_or_comments() throws IOException {
        assertEquals("", String.join("\n", new Links(Product.PROJECT).broken()));
    }

    @Test
    void the_index_lists_every_page() throws IOException {
        Path docs = Product.PROJECT.resolve("docs");
        String index = Files.readString(docs.resolve("README.md"));
        List<String> pages = new Links(Product.PROJECT)
                .pages().stream()
                        .filter(page -> page.startsWith(docs) && !page.startsWith(docs.resolve("adr")))
                        .map(page -> docs.relativize(page).toString())
                        .filter(page -> !page.equals("README.md"))
                        .toList();
        assertTrue(pages.contains("start/install.md"), pages.toString());
        assertEquals(
                List.of(),
                pages.stream().filter(page -> !index.contains("](" + page)).toList());
    }

    @Test
    void a_missing_file_anchor_or_section_is_found(@TempDir Path project) throws IOException {
        Path docs = Files.createDirectory(project.resolve("docs"));
        Files.writeString(docs.resolve("a.md"), """
                # The `first` page
                ## Limits
                ## Limits
                ```sh
                # comment
                ```
                [1](#the-first-page) [2](a.md#limits-1) [3](https://example.org/b.md) [4](../docs)
                [5](b.md) [6](#comment) <img src="c.png">
                """);
        // Put together here, or the first test would find these too.
        String folder = "docs" + "/";
        Files.writeString(
                project.resolve("a.service"),
                "@a.md, \"Limits\"; @a.md#limits; @b.md; @a.md#rules; @a.md, \"Rules\"".replace("@", folder));
        assertEquals(
                List.of(
                        "a.service: @b.md",
                        "a.service: @a.md#rules",
                        "a.service: @a.md, \"Rules",
                        "@a.md: b.md",
                        "@a.md: #comment",
                        "@a.md: c.png"),
                new Links(project)
                        .broken().stream()
                                .map(link -> link.replace(folder, "@"))
                                .toList());
    }
}
