// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* global location */

/**
 * Sphinx gives the same score to every page that has the word in some heading. This puts the pages for users first, and prefers a
 * page, or else a section, whose title begins with the query.
 *
 * @param {[string, string, string, string, number]} result
 */
Reflect.get(globalThis, "Scorer").score = ([page, title, , , score]) => {
  const query = new URLSearchParams(location.search).get("q")?.trim().toLowerCase() ?? "";
  const forUsers = /^docs\/(?!spec|adr|testing|ARCHITECTURE)/.test(page);
  const [ofPage, ofSection] = title.toLowerCase().split(" > ");
  return score + (forUsers ? 10 : 0) + (ofPage.startsWith(query) ? 2 : ofSection?.startsWith(query) ? 1 : 0);
};
