import type { Address } from "../../../../base/ids.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { DraggableNumber } from "./DraggableNumber.tsx";

/** Shows the what-if values that belong beside one replica or client in a diagram. */
export function MemberWhatIfValues({ member }: { readonly member: Address }) {
  const parameters = useViewState(({ whatIf }) => whatIf?.question.numbers);
  return parameters?.map(({ name, look }, index) =>
    look === member ? <DraggableNumber key={name} index={index} isCopy /> : null,
  );
}
