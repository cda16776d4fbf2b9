/** The worker of a phone. It answers each wish of the page with one sight. */
import { LinkFollower } from "./linkFollower.ts";
import { type RunWish, type Sight, sightOf } from "./sight.ts";

const follower = new LinkFollower();

addEventListener("message", async ({ data }: MessageEvent<RunWish>) => {
  try {
    postMessage(await sightOf(follower, data));
  } catch (error) {
    console.error(error);
    postMessage({ checked: { check: "cannot", hash: null }, screen: undefined } satisfies Sight);
  }
});
