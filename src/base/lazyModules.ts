/**
 * Modules that are loaded on demand, or preloaded when the thread is idle. A preloaded module stays available if the
 * network fails or the server gets a newer version.
 */

/** A script that is loaded once. After a failed request, the next call of `load` asks the server again. */
interface LazyModule<Module> {
  readonly loaded: Module | undefined;
  readonly load: () => Promise<Module>;
}

const registeredModules = new Set<LazyModule<unknown>>();

/** Registers a lazy module without loading it. `importModule` performs the import. */
export function lazyModule<Module>(importModule: () => Promise<Module>): LazyModule<Module> {
  let loadedModule: Module | undefined;
  let loadPromise: Promise<Module> | undefined;
  const script: LazyModule<Module> = {
    get loaded() {
      return loadedModule;
    },
    load: () => {
      loadPromise ??= importModule()
        .then((module) => {
          loadedModule = module;
          return module;
        })
        .finally(() => {
          if (loadedModule === undefined) loadPromise = undefined;
        });
      return loadPromise;
    },
  };
  registeredModules.add(script);
  return script;
}

/**
 * Loads every lazy module that is still missing. Returns false if one failed; that module is requested again when it is
 * needed.
 */
export async function preloadLazyModules(): Promise<boolean> {
  // Iterating over a set includes the elements that are added meanwhile.
  for (const script of registeredModules) await script.load().catch(() => undefined);
  return [...registeredModules].every(({ loaded }) => loaded !== undefined);
}
