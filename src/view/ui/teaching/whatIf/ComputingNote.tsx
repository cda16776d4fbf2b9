import "./whatIf.css";

/** Covers the view while a what-if preview is being computed. Screen readers get the same message from the headline. */
export default function ComputingNote() {
  return (
    <div className="what-if-computing stack place-centre" aria-hidden="true">
      <p className="box large strong pad-y-2 pad-x-4">Simulating…</p>
    </div>
  );
}
