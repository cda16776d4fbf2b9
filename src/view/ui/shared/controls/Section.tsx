import { type ReactNode, useId } from "react";

/** A part of a panel or dialog, with a heading. */
export function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const id = useId();
  return (
    <section className="divided stack one-column" aria-labelledby={id}>
      <h3 className="medium bold" id={id}>
        {title}
      </h3>
      {children}
    </section>
  );
}
