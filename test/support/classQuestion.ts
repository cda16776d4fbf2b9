import type { AskedQuestion } from "../../src/data/class/classMessages.ts";

/** An open question with three answers, or one that differs from it by `changes`. */
export function classQuestion(changes: Partial<AskedQuestion> = {}): AskedQuestion {
  const answers = ["an error", "fewer products", "five products"].map((say, at) => ({ digit: at + 1, say, curve: "" }));
  return { id: "q1", vote: 1, isOpen: true, words: "What comes back?", more: "", answers, outcome: null, ...changes };
}
