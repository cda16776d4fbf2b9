// Keeps the files of the page in the browser, for when its server cannot be reached. The build writes VERSION, FILES
// and MODEL_RUNTIME above this text.
//
// The page itself comes from the server whenever that answers. So a new version, or another page that is now served at
// this address, appears with the next start. Files in assets/ have a hash of their content in the name and can never be
// out of date.

const ours = `replicascope ${registration.scope} `;
const cacheName = ours + VERSION;

/** Number of earlier versions whose files are kept, for tabs that still run them. */
const FORMER = 2;

/**
 * Milliseconds of real time after which the kept page is used if the server has not answered; undefined, without a
 * limit, for a server on this computer, which answers or is not running.
 */
const NETWORK_TIMEOUT_MS = /^(localhost|127\..*|\[::1\])$/.test(location.hostname) ? undefined : 5_000;

const addressOf = (file) => new URL(file, registration.scope).href;
const addresses = FILES.map(addressOf);

/** host/texts/modelCache.ts creates this cache when the model is first used. From then on, updates bring their runtime. */
async function updateModelRuntime() {
  const name = `replicascope-model ${registration.scope}`;
  if (!(await caches.has(name))) return;
  const cache = await caches.open(name);
  for (const address of MODEL_RUNTIME.map(addressOf)) {
    if ((await cache.match(address, { ignoreVary: true })) === undefined) await cache.add(address);
  }
}

async function keep() {
  const cache = await caches.open(cacheName);
  // The files are fetched one after the other, so that the page that is open comes first.
  for (const address of addresses) {
    await cache.add(new Request(address, isNamedByHash(address) ? {} : { cache: "no-cache" }));
  }
  // The page works without the model, so a full disk must not hold back the update.
  await updateModelRuntime().catch(() => undefined);
  for (const client of await clients.matchAll({ includeUncontrolled: true })) {
    if (client.url.startsWith(registration.scope)) client.postMessage(addresses);
  }
  // Taking over at once does no harm to open tabs: they still find their own scripts in the caches of earlier versions.
  await skipWaiting();
}

async function takeOver() {
  const former = (await caches.keys()).filter((name) => name.startsWith(ours) && name !== cacheName);
  await Promise.all(former.slice(0, -FORMER).map((name) => caches.delete(name)));
  await clients.claim();
}

function isNamedByHash(address) {
  return address.startsWith(addressOf("assets/"));
}

async function kept(address) {
  const cache = await caches.open(cacheName);
  return cache.match(address, { ignoreVary: true });
}

async function newest(request, address) {
  // GitHub Pages lets browsers reuse a page for ten minutes, although a deployment has removed that page's assets.
  const answer = fetch(request, { cache: "no-cache" });
  const waits = [answer.catch(() => undefined)];
  if (NETWORK_TIMEOUT_MS !== undefined) waits.push(new Promise((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS)));
  return (await Promise.race(waits)) ?? (await kept(address)) ?? answer;
}

async function once(request) {
  // The file may come from the cache of any version. The address is compared without its query, since a script that is
  // requested again has a number there.
  return (await caches.match(request, { ignoreSearch: true, ignoreVary: true })) ?? fetch(request);
}

addEventListener("install", (event) => event.waitUntil(keep()));
addEventListener("activate", (event) => event.waitUntil(takeOver()));
addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET") return;
  const { origin, pathname } = new URL(request.url);
  const address = origin + pathname.replace(/\/index\.html$/, "/");
  if (isNamedByHash(address)) event.respondWith(once(request));
  else if (addresses.includes(address)) event.respondWith(newest(request, address));
});
