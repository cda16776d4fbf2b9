import "./numbers.css";

/** The note over a picture that does not show the chosen values yet. The headline says the same to screen readers. */
export default function ComputingNote() {
  return (
    <div className="drag-computing rows centre" aria-hidden="true">
      <p className="box large strong pad-y-2 pad-x-4">This run is being computed.</p>
    </div>
  );
}
