/** Finds the questions among the lines of a document, and divides it into sections. */
import { countWords } from "./embeddingDetection.ts";

export interface DocumentLine {
  readonly text: string;
  readonly startsParagraph: boolean;
  /** From 1 for the title to {@link LOWEST_HEADING_LEVEL}. Undefined for other lines. */
  readonly headingLevel?: number | undefined;
  /** The words in bold or italics with which the line begins. */
  readonly emphasizedStart?: string;
  /** True if the line only links to another part of its page. */
  readonly isPageLink?: boolean;
}

/** The level of a line in bold, and of a question that is not marked as a heading. A `<summary>` is one above it. */
export const LOWEST_HEADING_LEVEL = 8;

/** A question or a heading, and the lines below it. */
export interface Section {
  readonly lines: string[];
  readonly level: number;
  readonly isQuestion: boolean;
}

/** A line with its neighbours. */
interface LineContext {
  readonly line: DocumentLine;
  readonly next: DocumentLine | undefined;
  readonly afterNext: DocumentLine | undefined;
}

/** One way in which documents mark their questions. */
interface QuestionRule {
  readonly marks: (line: DocumentLine, next: DocumentLine | undefined) => boolean;
  /** Tells an answered question from a line of a list that happens to look like one. */
  readonly isAnswered: (context: LineContext) => boolean;
  /** The weaker the evidence of a single question is, the more of them it takes. */
  readonly minCount: number;
  /** True if the mark is so clear that three questions suffice, however long the rest of the document is. */
  readonly isExplicit: boolean;
}

const MIN_ANSWERED_SHARE = 0.8;
/** With more lines than this for each question, a file is a list in which a few lines look like questions. */
const MAX_LINES_PER_QUESTION = 15;
/** In a list, statements are about as long as questions. */
const LONG_ANSWER_FACTOR = 1.5;
const MIN_WRAPPED_CHARACTERS = 50;

const LABEL_END = String.raw`[ -]?\d*(?: ?[:：、．]|[.)）](?:\s|$))`;
/** Matches "Q: ", "Q1. ", "3. Question: " and "问：". */
const QUESTION_LABEL = new RegExp(
  `^(?:\\d+[.)] ?)?(?:[qｑ]|f(?=:)|ques|question|frage|pregunta|[问問][题題]?|質問|(?:คำ)?ถาม|질문)${LABEL_END}`,
  "i",
);
const ANSWER_LABEL = new RegExp(
  `^(?:[aａr]|ans|answer|antwort|respuesta|réponse|回?答案?|(?:คำ)?ตอบ|답변)${LABEL_END}`,
  "i",
);
const LIST_NUMBER = /^\(?\d+(?:[.)]\s|[、．）])/;

function endsInQuestionMark(text = ""): boolean {
  return /[?？؟]["'”)）!]?$/.test(text);
}

function isQuestion({ text }: DocumentLine): boolean {
  return endsInQuestionMark(text) || QUESTION_LABEL.test(text);
}

function hasQuestionLabel({ text }: DocumentLine): boolean {
  // "Q1 revenue rose" and "Q - Quebec" are no questions.
  return QUESTION_LABEL.test(text) || (/^q(?:\d+| [-–]) /i.test(text) && endsInQuestionMark(text));
}

function hasAnswerLabel(line: DocumentLine | undefined): boolean {
  return ANSWER_LABEL.test(line?.text ?? "");
}

function isNumbered(line: DocumentLine | undefined): boolean {
  return LIST_NUMBER.test(line?.text ?? "");
}

function precedesStatement({ next }: LineContext): boolean {
  return next !== undefined && !isQuestion(next);
}

/** The first rule that fits a document decides, so that the questions inside its answers do not split them. */
const QUESTION_RULES = {
  /** "Q: When do you open?" above "A: At nine." */
  labelledPairs: {
    marks: hasQuestionLabel,
    isAnswered: ({ next, afterNext }) => hasAnswerLabel(next) || hasAnswerLabel(afterNext),
    minCount: 1,
    isExplicit: true,
  },
  /** "## When do you open?" */
  headings: {
    marks: (line) => line.headingLevel !== undefined && isQuestion(line),
    isAnswered: ({ next }) => next !== undefined,
    minCount: 2,
    isExplicit: true,
  },
  /** "Q1. When do you open?" above "At nine." */
  labelledQuestions: {
    marks: hasQuestionLabel,
    isAnswered: ({ next }) => next !== undefined && !hasQuestionLabel(next),
    minCount: 3,
    isExplicit: true,
  },
  /** "**When do you open?** At nine." */
  emphasizedQuestions: {
    marks: ({ emphasizedStart }) => endsInQuestionMark(emphasizedStart),
    isAnswered: (context) => precedesStatement(context) || context.line.text !== context.line.emphasizedStart,
    minCount: 2,
    isExplicit: true,
  },
  /** "1. When do you open?" and "2. I lost my card.", each after an empty line and above lines without numbers. */
  numberedParagraphs: {
    marks: (line, next) => isNumbered(line) && (isQuestion(line) || (line.startsParagraph && !isNumbered(next))),
    isAnswered: ({ next }) => next !== undefined && !isNumbered(next),
    minCount: 3,
    isExplicit: false,
  },
  /** "When do you open?" after an empty line, and directly above "At nine." */
  paragraphOpeners: {
    marks: (line) => line.startsParagraph && isQuestion(line),
    isAnswered: (context) => precedesStatement(context) && !context.next?.startsParagraph,
    minCount: 2,
    isExplicit: false,
  },
  /** "When do you open?" above "At nine." and then the next question, or above a much longer line or a paragraph. */
  questionsAndStatements: {
    marks: isQuestion,
    isAnswered: (context) => {
      const { line, next, afterNext } = context;
      const isLong = (next?.text.length ?? 0) > LONG_ANSWER_FACTOR * line.text.length;
      const isParagraph = next?.startsParagraph === true && afterNext?.startsParagraph === false;
      return precedesStatement(context) && (isLong || isParagraph || afterNext === undefined || isQuestion(afterNext));
    },
    minCount: 3,
    isExplicit: false,
  },
} satisfies Record<string, QuestionRule>;

function fitsDocument(
  { marks, isAnswered, minCount, isExplicit }: QuestionRule,
  lines: readonly DocumentLine[],
): boolean {
  const questions = lines.flatMap((line, index) =>
    marks(line, lines[index + 1]) ? { line, next: lines[index + 1], afterNext: lines[index + 2] } : [],
  );
  const count = questions.filter(isAnswered).length;
  if (count < Math.max(minCount, questions.length * MIN_ANSWERED_SHARE)) return false;
  if (isExplicit && count >= 3) return true;
  // Answers rarely ask as many questions as the document answers.
  return lines.length <= count * MAX_LINES_PER_QUESTION && lines.filter(isQuestion).length <= 2 * count;
}

export function findQuestionRule(lines: readonly DocumentLine[]): QuestionRule | undefined {
  return Object.values<QuestionRule>(QUESTION_RULES).find((rule) => fitsDocument(rule, lines));
}

/** True if a heading is a part of the section above it. `isLast` says that it has no text of its own. */
function continuesSection(heading: DocumentLine, section: Section, isLast: boolean): boolean {
  const level = heading.headingLevel ?? 0;
  const isBold = level === LOWEST_HEADING_LEVEL;
  // "### On Windows" below "## How do I install it?", or "**Room 4**" below "## Algebra", but not below the title.
  const isSubheading = section.level > 1 && level > section.level && (section.isQuestion || isBold);
  // "**Yes**", "## A: At nine.", or an answer that a row of dashes below it has made a heading.
  const opensAnswer = section.isQuestion && section.lines.length === 1 && (isBold || isLast || hasAnswerLabel(heading));
  return isSubheading || opensAnswer || (isBold && isLast);
}

/** "the hall." directly below "You can park behind". A question in lower case needs a full line above it. */
function continuesSentence(line: DocumentLine, textAbove = ""): boolean {
  const isOpen = /[\p{L},]$/u.test(textAbove) && countWords(textAbove) > 2;
  const mayBeNewQuestion = isQuestion(line) && textAbove.length < MIN_WRAPPED_CHARACTERS;
  return isOpen && !line.startsParagraph && /^\p{Ll}(?![:.)])/u.test(line.text) && !mayBeNewQuestion;
}

export function joinWrappedLines(lines: readonly DocumentLine[]): readonly DocumentLine[] {
  const joinedLines: DocumentLine[] = [];
  for (const [index, line] of lines.entries()) {
    const above = continuesSentence(line, lines[index - 1]?.text) ? joinedLines.pop() : undefined;
    joinedLines.push(above ? { ...above, text: `${above.text} ${line.text}` } : line);
  }
  return joinedLines;
}

/** Each question and each heading begins a section, except for the subheadings of an answer. */
export function splitSections(lines: readonly DocumentLine[], rule: QuestionRule | undefined): readonly Section[] {
  const sections: Section[] = [];
  for (const [index, line] of lines.entries()) {
    const current = sections.at(-1);
    const { text, headingLevel: level = LOWEST_HEADING_LEVEL } = line;
    const next = lines[index + 1];
    const isMarked = rule?.marks(line, next) ?? false;
    const isLast = next === undefined || next.headingLevel !== undefined || !!rule?.marks(next, lines[index + 2]);
    if (
      current === undefined ||
      isMarked ||
      (line.headingLevel !== undefined && !continuesSection(line, current, isLast))
    )
      sections.push({ lines: [text], level, isQuestion: isMarked });
    else current.lines.push(text);
  }
  return sections;
}
