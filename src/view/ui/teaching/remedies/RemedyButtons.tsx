/** A toggle for each remedy. They look alike, so that none gives away the answer. */

import { Square, SquareCheck } from "lucide-react";
import { changeConfig } from "../../../controllers/config/changeConfig.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useLatestChoice } from "../../shared/hooks/useLatestChoice.ts";
import { OVERLOAD_REMEDIES } from "./remedies.ts";

interface RemedyProps {
  readonly remedy: (typeof OVERLOAD_REMEDIES)[number];
  readonly isCompact: boolean;
}

function RemedyButton({ remedy: { label, term, isOn, createCommand }, isCompact }: RemedyProps) {
  const services = useServices();
  const isApplied = useViewState(({ config }) => config !== undefined && isOn(config));
  const [isShownOn, choose] = useLatestChoice(isApplied, (on) =>
    changeConfig(services, (latest) => (isOn(latest) === on ? undefined : createCommand(latest, on))),
  );
  const Icon = isShownOn ? SquareCheck : Square;
  return (
    <Button
      className={isCompact ? "grow nowrap" : "overload-cure"}
      aria-pressed={isShownOn}
      onClick={() => choose(!isShownOn)}
    >
      {isCompact && !isShownOn ? null : <Icon className="flex-none" size="1em" aria-hidden="true" />}
      {isCompact ? term : label}
    </Button>
  );
}

export function RemedyButtons({ isCompact = false }: { readonly isCompact?: boolean }) {
  return (
    <div className={isCompact ? "row wrap" : "stack"}>
      {OVERLOAD_REMEDIES.map((remedy) => (
        <RemedyButton key={remedy.term} remedy={remedy} isCompact={isCompact} />
      ))}
    </div>
  );
}
