/** Entry point of the phone's simulation worker. Sends one response for each request from the page. */
import { RunFollower } from "./runFollower.ts";
import { type SimulatedExercise, simulateExercise } from "./simulateExercise.ts";
import { handlePhoneRequest, type PhoneWorkerRequest, type PhoneWorkerResponse } from "./workerProtocol.ts";

const follower = new RunFollower();
let lastExercise: SimulatedExercise | undefined;

addEventListener("message", async ({ data }: MessageEvent<PhoneWorkerRequest>) => {
  try {
    lastExercise = data.turn && simulateExercise(data.turn, lastExercise);
    postMessage({
      ...(await handlePhoneRequest(follower, data)),
      simulation: lastExercise,
    } satisfies PhoneWorkerResponse);
  } catch (error) {
    console.error(error);
    postMessage({ hashCheck: { check: "cannot", hash: null }, screen: undefined } satisfies PhoneWorkerResponse);
  }
});
