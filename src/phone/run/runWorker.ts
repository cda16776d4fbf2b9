/** The worker of a phone. It answers each wish of the page with one sight. */
import { LinkFollower } from "./linkFollower.ts";
import { type PlayedTurn, playTurn } from "./playedTurn.ts";
import { type RunWish, type Sight, sightOf } from "./sight.ts";

const follower = new LinkFollower();
let played: PlayedTurn | undefined;

addEventListener("message", async ({ data }: MessageEvent<RunWish>) => {
  try {
    played = data.turn && playTurn(data.turn, played);
    postMessage({ ...(await sightOf(follower, data)), played } satisfies Sight);
  } catch (error) {
    console.error(error);
    postMessage({ checked: { check: "cannot", hash: null }, screen: undefined } satisfies Sight);
  }
});
