/** The write form's fields for a product, a colour or an imported row. */
import type { ItemPayload } from "../../../../../model/protocol/item.ts";
import { Field } from "../../../shared/controls/Field.tsx";
import { InputField } from "../../../shared/controls/InputField.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import type { FieldProblems, WriteFields } from "./writeForm.ts";

interface ItemFieldsProps {
  readonly kind: ItemPayload["kind"];
  readonly fields: WriteFields;
  readonly problems: FieldProblems;
  readonly categories: readonly string[];
  /** True for a row that keeps its vector if the field stays empty. */
  readonly keepsVector?: boolean;
  /** True for a row whose vector is computed from its text. */
  readonly embedsText?: boolean;
  readonly onChange: (change: Partial<WriteFields>) => void;
}

function ColourFields({ fields, problems, onChange }: ItemFieldsProps) {
  return (
    <Field label="Colour" problem={problems.hex}>
      {(control) => (
        <span className="flex">
          <input
            className="box flex-none tap-target"
            type="color"
            aria-label="Pick a colour"
            value={/^#[0-9a-f]{6}$/i.test(fields.hex) ? fields.hex : "#000000"}
            onChange={({ target }) => onChange({ hex: target.value })}
          />
          <input
            {...control}
            className="field-input"
            autoComplete="off"
            spellCheck={false}
            placeholder="#ff6347 or tomato"
            value={fields.hex}
            onChange={({ target }) => onChange({ hex: target.value })}
          />
        </span>
      )}
    </Field>
  );
}

function ProductFields({ fields, problems, categories, onChange }: ItemFieldsProps) {
  return (
    <>
      <InputField
        label="Description"
        problem={problems.description}
        rows={2}
        placeholder="Optional: what a customer would search for"
        value={fields.description}
        onText={(description) => onChange({ description })}
      />
      <div className="flex">
        <SelectField
          label="Category"
          value={fields.category}
          problem={problems.category}
          choices={categories}
          onChoose={(category) => onChange({ category })}
        />
        <InputField
          label="Price (€)"
          problem={problems.price}
          inputMode="decimal"
          value={fields.price}
          onText={(price) => onChange({ price })}
        />
      </div>
    </>
  );
}

function RowFields({ fields, problems, keepsVector, embedsText, onChange }: ItemFieldsProps) {
  const text = (
    <InputField
      label="Text"
      problem={problems.description ?? (embedsText ? problems.name : undefined)}
      rows={embedsText ? 5 : 3}
      value={fields.description}
      onText={(description) => onChange({ description })}
    />
  );
  if (embedsText) return text;
  return (
    <>
      {text}
      <InputField
        label={keepsVector ? "Vector (leave empty to keep)" : "Vector"}
        problem={problems.vector ?? problems.name}
        rows={2}
        spellCheck={false}
        placeholder="0.12, -0.03, 0.5 …"
        value={fields.vector}
        onText={(vector) => onChange({ vector })}
      />
      <p className="note">The embedding model is not available, so changing the text does not change the vector.</p>
    </>
  );
}

export function ItemFields(props: ItemFieldsProps) {
  const { kind, fields, problems, onChange } = props;
  if (kind === "row") return <RowFields {...props} />;
  return (
    <>
      <InputField label="Name" problem={problems.name} value={fields.name} onText={(name) => onChange({ name })} />
      {kind === "colour" ? <ColourFields {...props} /> : <ProductFields {...props} />}
    </>
  );
}
