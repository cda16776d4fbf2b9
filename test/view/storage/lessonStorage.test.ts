// Saving, listing and deleting lessons in localStorage, including when it is full.
import { expect, it } from "vitest";
import {
  deleteStoredLesson,
  type LessonStorage,
  loadStoredLessons,
  storeLesson,
} from "../../../src/view/storage/lessonStorage.ts";

function storage(room = 10): LessonStorage {
  const kept = new Map([["replicascope-course", "{}"]]);
  return {
    getItem: (key) => kept.get(key) ?? null,
    setItem: (key, text) => {
      if (!kept.has(key) && kept.size >= room) throw new DOMException("no room", "QuotaExceededError");
      kept.set(key, text);
    },
    removeItem: (key) => void kept.delete(key),
    key: (at) => [...kept.keys()][at] ?? null,
    get length() {
      return kept.size;
    },
  };
}

it("saves, overwrites and deletes lessons without touching other items", () => {
  const shelf = storage();
  expect(storeLesson({ id: "b", text: "two" }, shelf)).toBeUndefined();
  expect(storeLesson({ id: "a", text: "one" }, shelf)).toBeUndefined();
  expect(storeLesson({ id: "a", text: "one, changed" }, shelf)).toBeUndefined();
  expect(loadStoredLessons(shelf)).toEqual([
    { id: "a", text: "one, changed" },
    { id: "b", text: "two" },
  ]);
  deleteStoredLesson("a", shelf);
  expect(loadStoredLessons(shelf)).toEqual([{ id: "b", text: "two" }]);
  expect(shelf.getItem("replicascope-course")).toBe("{}");
});

it("tells the user what to do when storage is full", () => {
  const shelf = storage(2);
  expect(storeLesson({ id: "a", text: "one" }, shelf)).toBeUndefined();
  expect(storeLesson({ id: "b", text: "two" }, shelf)).toBe(
    "This browser has no space left for lessons. Download its file, or it will be lost when you close this page or edit another lesson. Then delete others under Lessons.",
  );
  expect(loadStoredLessons(shelf)).toEqual([{ id: "a", text: "one" }]);
});
