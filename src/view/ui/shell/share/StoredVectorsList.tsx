import { useEffect, useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import type { VectorTableMetadata } from "../../../storage/vectorStorage.ts";
import { formatCount } from "../../../store/format.ts";
import { dropStoredVectors, listStoredVectors } from "../../files/importVectors/storedVectors.ts";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { Section } from "../../shared/controls/Section.tsx";

interface VectorsItemProps {
  readonly vectors: VectorTableMetadata;
  readonly onDelete: () => void;
}

function VectorsItem({ vectors, onDelete }: VectorsItemProps) {
  const { file, rows, dimension, savedAt } = vectors;
  const dateText = new Date(savedAt).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
  return (
    <li className="row wrap justify-between border-below pad-y-2">
      <div className="grow-wide min-w-0">
        <p className="strong wrap-anywhere">{file}</p>
        <p className="note">
          {plural(rows, "row")}, {formatCount(dimension)} dimensions, saved {dateText}
        </p>
      </div>
      <DeleteButton itemName={`the vectors from ${file}`} onDelete={onDelete} />
    </li>
  );
}

/** Lists the imported vector files saved in this browser, with buttons to delete them. */
export function StoredVectorsList() {
  const [tables, setTables] = useState<readonly VectorTableMetadata[]>([]);
  const refresh = () => void listStoredVectors().then(setTables);
  useEffect(refresh, []);
  if (tables.length === 0) return null;
  return (
    <Section title="Imported vectors">
      <p className="note">
        These are stored in this browser. If you delete them, runs that use them will ask for the file again.
      </p>
      <ul className="border-above" aria-label="Imported vectors">
        {tables.map((vectors) => (
          <VectorsItem
            key={vectors.digest}
            vectors={vectors}
            onDelete={() => void dropStoredVectors(vectors.digest).then(refresh)}
          />
        ))}
      </ul>
    </Section>
  );
}
