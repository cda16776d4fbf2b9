import type { ActionFile, ActionOf } from "./actionSchema.ts";

function whomOf({ replica, machine, shard }: Pick<ActionOf<"crash">, "replica" | "machine" | "shard">) {
  return { replica, machine, shard };
}

/** The action that undoes this one, such as "heal" for "partition"; undefined for an action that cannot be undone. */
export function inverseOf(action: ActionFile): ActionFile | undefined {
  switch (action.do) {
    case "crash":
      return { do: "restart", ...whomOf(action) };
    case "pause":
      return { do: "resume", ...whomOf(action) };
    case "slow":
      return { do: "slow", ...whomOf(action), factor: 1 };
    case "refuseWrites":
      return { do: "acceptWrites", ...whomOf(action) };
    case "clock":
    case "disk":
    case "distance":
      return { do: action.do, ...whomOf(action) };
    case "cut":
      return { do: "restore", from: action.from, to: action.to };
    case "isolate":
    case "partition":
      return { do: "heal" };
    case "setSearchIndex":
      return action.kind === "none" ? undefined : { do: "setSearchIndex", kind: "none", leftOut: action.leftOut };
    case "setRule":
      return { do: "setRule", rule: action.rule, on: !action.on, leftOut: action.leftOut };
    default:
      return undefined;
  }
}
