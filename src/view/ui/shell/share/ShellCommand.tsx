import { Fragment, type ReactElement } from "react";

/** A command that wraps between its words, but never after the hyphen of an option. */
export function ShellCommand({ children }: { readonly children: string }): ReactElement {
  return (
    <code className="mono">
      {[...children.matchAll(/(\S+)(\s*)/g)].map(({ 1: word, 2: space, index }) => (
        <Fragment key={index}>
          <span className="nowrap">{word}</span>
          {space}
        </Fragment>
      ))}
    </code>
  );
}
