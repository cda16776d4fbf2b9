/** The tag beside the stage while random faults strike. */
import { giveCommand } from "../../page/giveCommand.ts";
import { gameDayFaultWords } from "../../store/commandWords.ts";
import { duration } from "../../store/format.ts";
import { useServices, useView } from "../appContext.ts";

/** The tag of a game day, which ends it when it is pressed; empty without one. */
export function GameDayTag() {
  const services = useServices();
  const gameDay = useView((state) => state.gameDay);
  if (gameDay === undefined) return null;
  const { plan, struck } = gameDay;
  const what = `${struck} so far: ${gameDayFaultWords(plan.fault)} every ${duration(plan.every)}`;
  return (
    <button
      type="button"
      className="game-day box row gap-3 small ink unbroken pad-x-2"
      aria-label={`Stop game day, ${what}`}
      title={what}
      onClick={() => void giveCommand(services, { kind: "setGameDay", plan: undefined })}
    >
      <span className="stage-tag-verb">stop</span> <strong>Game day</strong>
    </button>
  );
}
