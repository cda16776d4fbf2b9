/** The story on a first visit. The page shows it before it has loaded the code for all other stories. */
export const OPENING_STORY = {
  sentence: "Three replicas hold the same vectors.",
  reason: "Each is a full copy of a database. They run in this page. You can break them.",
  question: "What is lost if one dies?",
  label: "Kill the leader",
  /** The keyboard shortcut of the button. */
  key: "k",
} as const;
