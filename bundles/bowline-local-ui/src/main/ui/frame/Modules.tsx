import { useLayoutEffect, useState } from 'preact/hooks';
import type { UiModuleView } from 'rest';
import { ModuleError, register, unregister } from '../registry';
import { uiModules, useStore } from '../store';

/** Loads the UI of each installed module, and shows an error for any module that fails to load. */
export function Modules() {
  return (
    <>
      {uiModules(useStore())?.map(({ name, script, style }) =>
        script ? <Module key={script} name={name} script={script} style={style} /> : null,
      )}
    </>
  );
}

/** Loads one module. The script URL changes with every update, which causes this component to be replaced. */
function Module({ name, script, style }: Pick<UiModuleView, 'name' | 'style'> & { script: string }) {
  const [error, setError] = useState<unknown>(null);
  useLayoutEffect(() => {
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
