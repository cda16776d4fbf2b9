/** The part of the import's preview that decides how typed texts are embedded. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import type { LoadedTable } from "../../../../data/datasets/loadedDatasets.ts";
import { type ColumnSample, listColumnSamples, type Recognition } from "../../../../data/texts/recognition.ts";
import { EMBEDDERS, hasWords, MODEL_DIMENSION } from "../../../../data/texts/textEmbedder.ts";
import type { TextFile } from "../../../../data/texts/textFile.ts";
import { describeUnreadableTexts } from "../../../../data/texts/unreadableTexts.ts";
import { formatCount } from "../../../store/format.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { SwitchField } from "../../shared/controls/SwitchField.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { describeSample } from "./readingRemedies.ts";
import type { FileImport } from "./useFileImport.ts";

/** The model embeds this many short texts in about a minute. */
const SUGGESTED_SAMPLE_ROWS = 2_000;

const MODEL = EMBEDDERS.minilm.label;
const MODEL_NOTE = `${MODEL} is made for English. Its first use downloads 39 MB from this site, and it takes about 300 MB of your browser’s memory.`;

const EMBEDDER_CHOICES = [
  { value: "lexical", label: "Words" },
  { value: "minilm", label: "Meaning" },
] as const;

/** Says how to get the model if this site does not have it. */
function ModelNote({
  isRequired,
  failure,
}: {
  readonly isRequired: boolean;
  readonly failure?: string | undefined;
}): ReactNode {
  const { embeddingService } = useServices();
  const [problem, setProblem] = useState<string>();
  useEffect(() => {
    const check = async (): Promise<void> => setProblem(await embeddingService.findModelProblem().catch(errorMessage));
    void check();
    // The user may come back from downloading the model in a terminal.
    window.addEventListener("focus", check);
    return () => window.removeEventListener("focus", check);
  }, [embeddingService]);
  if (failure !== undefined) return null;
  return problem ?? (isRequired ? MODEL_NOTE : "Choose Meaning to use an embedding model.");
}

interface FieldsProps {
  readonly fileImport: FileImport;
  /** The error of the last attempt, which the preview shows. */
  readonly failure: string | undefined;
}

function SampleOffer({ file, fileImport }: { readonly file: TextFile; readonly fileImport: FileImport }): ReactNode {
  const { parseOptions, rereadFile } = fileImport;
  const rowCount = file.ids.length;
  const stride = Math.ceil(rowCount / SUGGESTED_SAMPLE_ROWS);
  const smaller = [{ first: SUGGESTED_SAMPLE_ROWS }, ...(parseOptions.sample ? [] : [{ every: stride }])];
  const samples = stride > 1 ? smaller : parseOptions.sample ? [undefined] : [];
  if (samples.length === 0) return null;
  return (
    <div className="flex wrap">
      {stride > 1 ? (
        <p className="note full-width">The model may need minutes for {formatCount(rowCount)} texts.</p>
      ) : null}
      {(fileImport.hasFile ? samples : []).map((sample) => (
        <Button key={describeSample(sample)} onClick={() => rereadFile({ ...parseOptions, sample })}>
          {describeSample(sample)}
        </Button>
      ))}
    </div>
  );
}

export function TextEmbedderFields({
  file,
  fileImport,
  failure,
}: FieldsProps & { readonly file: TextFile }): ReactNode {
  const { usesModel, setUsesModel } = fileImport;
  const unreadable = useMemo(() => describeUnreadableTexts(file.texts), [file]);
  return (
    <div className="stack">
      <div className="row wrap gap-3">
        <span aria-hidden="true">Search by</span>
        <SegmentedControl
          label="Search by"
          value={usesModel ? "minilm" : "lexical"}
          choices={EMBEDDER_CHOICES}
          onChoose={(name) => setUsesModel(name === "minilm")}
        />
      </div>
      <p className="note wrap-anywhere" aria-live="polite">
        {usesModel ? "" : "The lexical embedder needs no download, but it matches words, not meaning. "}
        {unreadable && usesModel ? <b className="text-main">Words suits this file better. </b> : null}
        {unreadable && `${unreadable} `}
        {unreadable && !usesModel ? null : <ModelNote isRequired={usesModel} failure={failure} />}
      </p>
      <SampleOffer file={file} fileImport={fileImport} />
    </div>
  );
}

function describeRecognition({ isRecognized, cosine }: Recognition): string {
  const similarity = `(similarity ${cosine.toFixed(3)})`;
  return isRecognized
    ? `${MODEL} gives the same vectors for the checked texts ${similarity}.`
    : `${MODEL} gives other vectors for the checked texts ${similarity}. Yours come from another model or from other texts.`;
}

interface QueryEmbedderProps extends FieldsProps {
  readonly table: LoadedTable;
  readonly otherColumns: readonly ColumnSample[] | undefined;
  readonly recognition: Recognition | undefined;
}

export function QueryEmbedderFields({
  table,
  otherColumns = [],
  recognition,
  fileImport,
  failure,
}: QueryEmbedderProps): ReactNode {
  const { dimension, queryEmbedder } = table.data;
  if (queryEmbedder !== undefined)
    return (
      <p className="note">
        These vectors were made by {EMBEDDERS[queryEmbedder].label}, which also embeds typed queries.{" "}
        {queryEmbedder === "minilm" ? <ModelNote isRequired /> : null}
      </p>
    );
  if (dimension !== MODEL_DIMENSION)
    return (
      <p className="note">
        You can search by item but not by text, because the model that made these vectors is not available.
      </p>
    );
  const hasTexts = table.texts.some(hasWords) || otherColumns.some(({ rows }) => rows.length > 0);
  const canCheck = recognition === undefined && hasTexts;
  return (
    <div className="stack">
      <p id="recognition">
        {recognition === undefined
          ? `You can search by item, and also by text if ${MODEL} made these vectors.`
          : describeRecognition(recognition)}
      </p>
      {canCheck ? (
        <Button className="self-start" onClick={() => fileImport.recognize(listColumnSamples(table, otherColumns))}>
          Check with the model
        </Button>
      ) : (
        <SwitchField
          label={`Embed typed queries with ${MODEL}`}
          isOn={fileImport.usesModel}
          onChange={fileImport.setUsesModel}
        />
      )}
      <p className="note wrap-anywhere">
        <ModelNote isRequired failure={failure} />
      </p>
    </div>
  );
}
