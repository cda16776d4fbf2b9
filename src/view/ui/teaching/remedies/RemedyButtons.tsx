/** A toggle for each remedy. They look alike, so that none gives away the answer. */
import { Square, SquareCheck } from "lucide-react";
import { changeConfig } from "../../../controllers/dispatchCommand.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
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
        const toggle = async () => {
          await changeConfig(services, (latest) => createCommand(latest, !isOn(latest)));
          if (!isPuzzleOpen(services.store.getState())) await services.session.play();
        };
        return (
          <Button
            key={term}
            className={isCompact ? "grow nowrap" : "overload-cure"}
            aria-pressed={isOn(config)}
            onClick={() => void notifyOnError(services, toggle)}
          >
            {isCompact && !isOn(config) ? null : <Icon className="flex-none" size="1em" aria-hidden="true" />}
            {isCompact ? term : label}
          </Button>
        );
      })}
    </div>
  );
}
