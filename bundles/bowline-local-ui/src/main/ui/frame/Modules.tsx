import { useEffect, useState } from 'preact/hooks';
import type { UiModuleView } from 'rest';
import { ModuleError, register, unregister } from '../registry';
import { uiModules, useStore } from '../store';

/** Keeps the UI of the installed modules loaded, and shows an error for each that cannot be loaded. */
export function Modules() {
  return (
    <>
      {uiModules(useStore())?.map(({ name, script, style }) =>
        script ? <Module key={script} name={name} script={script} style={style} /> : null,
      )}
    </>
  );
}

/** Loads one module. Its script URL changes with every update, which replaces this component. */
function Module({ name, script, style }: Pick<UiModuleView, 'name' | 'style'> & { script: string }) {
  const [error, setError] = useState<unknown>(null);
  useEffect(() => {
    let installed = true;
    import(script)
      .then((loaded) => installed && register(script, name, loaded.default))
      .catch((failure) => {
        if (installed) register(script, name, {}); // mark the module as no longer loading
        setError(failure);
      });
    return () => {
      installed = false;
      unregister(script);
    };
  }, []);
  return (
    <>
      {style && <link rel="stylesheet" href={style} onError={() => setError(`${style} could not be loaded.`)} />}
      {error !== null && <ModuleError module={name} error={error} />}
    </>
  );
}
