import { customerStory } from "../../words/customer.ts";
import { storyScene } from "../../words/scene.ts";
import type { Story } from "../../words/shape.ts";
import { useEqualView } from "../appContext.ts";
import { useCustomer } from "./useCustomer.ts";

/**
 * The story about the answer in the open window of a shop; undefined while no window is open, or before the first
 * answer. It stays one object until its texts change.
 */
export function useCustomerStory(): Story | undefined {
  const watching = useCustomer();
  return useEqualView((state) => {
    const { config } = state;
    if (watching === undefined || config === undefined) return undefined;
    return customerStory(storyScene(state, config), watching);
  });
}
