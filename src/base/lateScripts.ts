/**
 * Scripts that a thread loads when they are needed, or ahead in idle time. A script loaded ahead is there even when the
 * network is down, or when a newer version of the page has replaced it on the server.
 */

/** A script that is loaded once. After a failed request, the next call of `load` asks the server again. */
interface LateScript<Module> {
  readonly loaded: Module | undefined;
  readonly load: () => Promise<Module>;
}

const known = new Set<LateScript<unknown>>();

/** Registers a script that `bring` imports, without loading it yet. */
export function lateScript<Module>(bring: () => Promise<Module>): LateScript<Module> {
  let loaded: Module | undefined;
  let loading: Promise<Module> | undefined;
  const script: LateScript<Module> = {
    get loaded() {
      return loaded;
    },
    load: () => {
      loading ??= bring()
        .then((module) => {
          loaded = module;
          return module;
        })
        .finally(() => {
          if (loaded === undefined) loading = undefined;
        });
      return loading;
    },
  };
  known.add(script);
  return script;
}

/** Loads all late scripts that this thread still lacks. Returns false if one failed: it is requested again when needed. */
export async function loadLateScripts(): Promise<boolean> {
  // Iterating over a set includes the elements that are added meanwhile.
  for (const script of known) await script.load().catch(() => undefined);
  return [...known].every(({ loaded }) => loaded !== undefined);
}
