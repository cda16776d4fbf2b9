/** Finds the questions among the lines of a document, and divides it into sections. */

export interface DocumentLine {
  readonly text: string;
  readonly startsParagraph: boolean;
  /** From 1 for the title to {@link LOWEST_HEADING_LEVEL}. Undefined for other lines. */
  readonly headingLevel?: number | undefined;
  readonly boldStart?: string | undefined;
  /** True if the line only links to another part of its page. */
  readonly isPageLink?: boolean;
}

/** The level of a `<summary>`, and of a question that is not marked as a heading. */
export const LOWEST_HEADING_LEVEL = 7;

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
  readonly marks: (line: DocumentLine) => boolean;
  /** Tells an answered question from a line of a list that happens to look like one. */
  readonly isAnswered: (context: LineContext) => boolean;
  /** The weaker the evidence of a single question is, the more of them it takes. */
  readonly minCount: number;
}

const MIN_ANSWERED_SHARE = 0.8;

const LABEL_END = String.raw`(?: ?-?\d+\b|\d*(?: ?[:：、．]|[.)）](?:\s|$)| [-–] ))`;
/** Matches "Q: ", "Q1 ", "3. Question: " and "问：". */
const QUESTION_LABEL = new RegExp(
  `^(?:\\d+[.)] ?)?(?:[qｑ]|ques|question|frage|pregunta|[问問][题題]?|質問|(?:คำ)?ถาม|질문)${LABEL_END}`,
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
  return QUESTION_LABEL.test(text);
}

function hasAnswerLabel(line: DocumentLine | undefined): boolean {
  return ANSWER_LABEL.test(line?.text ?? "");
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
  },
  /** "## When do you open?" */
  headings: {
    marks: (line) => line.headingLevel !== undefined && isQuestion(line),
    isAnswered: ({ next }) => next !== undefined,
    minCount: 2,
  },
  /** "Q1. When do you open?" above "At nine." */
  labelledQuestions: {
    marks: hasQuestionLabel,
    isAnswered: ({ next }) => next !== undefined && !hasQuestionLabel(next),
    minCount: 3,
  },
  /** "**When do you open?** At nine." */
  boldQuestions: {
    marks: ({ boldStart }) => endsInQuestionMark(boldStart),
    isAnswered: (context) => precedesStatement(context) || context.line.text !== context.line.boldStart,
    minCount: 2,
  },
  /** "1. When do you open?" and "2. I lost my card.", each after an empty line and above lines without numbers. */
  numberedParagraphs: {
    marks: (line) => LIST_NUMBER.test(line.text) && line.startsParagraph,
    isAnswered: ({ next }) => next !== undefined && !LIST_NUMBER.test(next.text),
    minCount: 3,
  },
  /** "1. When do you open?" above "At nine.", but not above "2. We open at nine." */
  numberedQuestions: {
    marks: (line) => LIST_NUMBER.test(line.text) && isQuestion(line),
    isAnswered: ({ next }) => next !== undefined && !LIST_NUMBER.test(next.text),
    minCount: 3,
  },
  /** "When do you open?" after an empty line, and directly above "At nine." */
  paragraphOpeners: {
    marks: (line) => line.startsParagraph && isQuestion(line),
    isAnswered: (context) => precedesStatement(context) && !context.next?.startsParagraph,
    minCount: 2,
  },
  /** "When do you open?", "At nine.", "Where can I park?", "Behind the hall.", and so on in strict turns. */
  alternatingLines: {
    marks: isQuestion,
    isAnswered: (context) => precedesStatement(context) && (!context.afterNext || isQuestion(context.afterNext)),
    minCount: 3,
  },
} satisfies Record<string, QuestionRule>;

function fitsDocument({ marks, isAnswered, minCount }: QuestionRule, lines: readonly DocumentLine[]): boolean {
  const questions = lines.flatMap((line, index) =>
    marks(line) ? { line, next: lines[index + 1], afterNext: lines[index + 2] } : [],
  );
  return questions.filter(isAnswered).length >= Math.max(minCount, questions.length * MIN_ANSWERED_SHARE);
}

/** "### On Windows" below "## How do I install it?", or "## A: At nine." A title such as "# Need help?" has no answer. */
function belongsToAnswer(heading: DocumentLine, { isQuestion: isOpen, level, lines }: Section): boolean {
  const isSubheading = level > 1 && (heading.headingLevel ?? 0) > level;
  return isOpen && (isSubheading || (lines.length === 1 && hasAnswerLabel(heading)));
}

/** "the hall." directly below "Park behind", in a file whose lines are wrapped. */
function continuesSentence({ text, startsParagraph }: DocumentLine, { lines }: Section): boolean {
  return !startsParagraph && /^\p{Ll}/u.test(text) && /[\p{L},]$/u.test(lines.at(-1)?.slice(-1) ?? "");
}

/** Each question and each heading begins a section, except for the subheadings of an answer. */
export function splitSections(lines: readonly DocumentLine[]): readonly Section[] {
  const rule = Object.values<QuestionRule>(QUESTION_RULES).find((candidate) => fitsDocument(candidate, lines));
  const sections: Section[] = [];
  for (const line of lines) {
    const current = sections.at(-1);
    const { text, headingLevel: level = LOWEST_HEADING_LEVEL } = line;
    const isMarked = rule?.marks(line) ?? false;
    if (current === undefined || isMarked || (line.headingLevel !== undefined && !belongsToAnswer(line, current)))
      sections.push({ lines: [text], level, isQuestion: isMarked });
    else current.lines.push(continuesSentence(line, current) ? `${current.lines.pop()} ${text}` : text);
  }
  return sections;
}
