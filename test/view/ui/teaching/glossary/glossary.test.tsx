// Tests that a course's terms can be found in the glossary, the command palette and the catalog.
import { screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { findNamedTerms, GLOSSARY_ROWS } from "../../../../../src/view/ui/teaching/glossary/searchGlossary.ts";
import { SYLLABUS_TERMS } from "../../../../../src/view/ui/teaching/glossary/syllabusTerms.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

describe("the glossary", () => {
  it("defines each term once", () => {
    expect(new Set(GLOSSARY_ROWS.map(({ title }) => title)).size).toBe(GLOSSARY_ROWS.length);
  });

  it.each(SYLLABUS_TERMS)("explains $term in two sentences, and points to a lesson", ({ term, lesson }) => {
    const [row] = findNamedTerms(term);
    expect(row).toMatchObject({ term, lesson: { name: lesson, number: expect.any(Number) } });
    expect(row?.description.match(/\.( |$)/g)).toHaveLength(2);
  });

  it.each([
    ["linearisability", "linearizability"],
    ["causally consistent", "causal consistency"],
    ["Merkle trees", "Merkle tree"],
    ["replicated state machine", "state machine replication"],
    ["version vectors", "vector clock"],
    ["sloppy quorums", "sloppy quorum"],
    ["leases", "lease"],
    ["fencing tokens", "fencing token"],
    ["2PC", "two-phase commit"],
    ["2 phase commit", "two-phase commit"],
    ["multi-paxos", "Paxos"],
    ["CRDTs", "CRDT"],
    ["PACELC theorem", "PACELC"],
    ["split votes", "split vote"],
    ["one-way", "one-way partition"],
    ["lost replies", "lost reply"],
  ])("finds %s under %s", (query, term) => {
    expect(findNamedTerms(query)[0]?.term).toBe(term);
  });

  it.each(["", " ?", "permission"])("finds no term named “%s”", (query) => {
    expect(findNamedTerms(query)).toEqual([]);
  });
});

describe("a search for a topic without a lesson", () => {
  it("leads from the catalog to the nearest lesson", async () => {
    const { user, store } = await renderApp({ shows: "plain" });
    await user.keyboard("l");
    const catalog = within(await screen.findByRole("dialog", { name: "Lessons" }));
    await user.click(catalog.getByLabelText("Search by topic"));
    await user.paste("CRDTsx");
    expect(catalog.getByRole("status")).toHaveTextContent("Try fewer words");
    await user.keyboard("{Backspace}");
    expect(catalog.getByRole("status")).toHaveTextContent("See the glossary below.");
    expect(catalog.getByRole("region", { name: "Glossary" })).toHaveTextContent("not simulated");
    await user.keyboard("{Enter}{Enter}");
    await waitFor(() => expect(store.getState().scenario?.name).toBe("one-shoe-twice"));
  });

  it("names the nearest lesson in the palette, or says what to try", async () => {
    const { user } = await renderApp({ shows: "plain" });
    await user.keyboard("{Control>}k{/Control}");
    await waitFor(() => expect(screen.getByRole("combobox", { name: /^Search actions/ })).toHaveFocus());
    await user.paste("CRDTs");
    expect(screen.getByRole("option", { name: /not simulated.*Nearest lesson: Write conflicts/ })).toBeVisible();
    await user.keyboard("x");
    expect(screen.getByText(/Try fewer words/)).toBeVisible();
  });
});
