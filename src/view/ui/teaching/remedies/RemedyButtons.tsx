/** A toggle for each remedy. They look alike, so that none gives away the answer. */
import { Square, SquareCheck } from "lucide-react";
import { changeConfig } from "../../../controllers/config/changeConfig.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { OVERLOAD_REMEDIES } from "./remedies.ts";

export function RemedyButtons({ isCompact = false }: { readonly isCompact?: boolean }) {
  const services = useServices();
  const config = useViewState((state) => state.config);
  if (config === undefined) return null;
  return (
    <div className={isCompact ? "row wrap" : "stack"}>
      {OVERLOAD_REMEDIES.map(({ label, term, isOn, createCommand }) => {
        const Icon = isOn(config) ? SquareCheck : Square;
        return (
          <Button
            key={term}
            className={isCompact ? "grow nowrap" : "overload-cure"}
            aria-pressed={isOn(config)}
            onClick={() => void changeConfig(services, (latest) => createCommand(latest, !isOn(latest)))}
          >
            {isCompact && !isOn(config) ? null : <Icon className="flex-none" size="1em" aria-hidden="true" />}
            {isCompact ? term : label}
          </Button>
        );
      })}
    </div>
  );
}
