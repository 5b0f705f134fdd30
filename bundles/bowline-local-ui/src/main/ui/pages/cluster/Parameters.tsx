import { useState } from 'preact/hooks';
import type { Cluster, ClusterParameter } from '../../cluster';
import { Card } from '../../parts/Card';
import { DialogButton } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { Field } from '../../parts/Field';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { useStore } from '../../store';
import { after, missingRoleToRun, ROOT } from './actions';

/** Parameter values by name. */
export type Values = Record<string, string>;

interface FieldsProps {
  parameters: ClusterParameter[];
  values: Values;
  onValues: (values: Values) => void;
}

/** Returns a value for each parameter: the given one, or else the default. */
export function withDefaults(parameters: ClusterParameter[], given: Values): Values {
  const values: Values = {};
  for (const { name, defaultValue } of parameters) values[name] = given[name] ?? defaultValue;
  return values;
}

/** A field for each parameter. The advanced ones are collapsed unless one of them is in use. */
export function ParameterFields({ parameters, values, onValues }: FieldsProps) {
  const advanced = parameters.filter((one) => one.advanced);
  const [inUse] = useState(() => advanced.some((one) => values[one.name] !== one.defaultValue));
  return (
    <>
      <Fields parameters={parameters.filter((one) => !one.advanced)} values={values} onValues={onValues} />
      {advanced.length > 0 && (
        <details open={inUse}>
          <summary>Advanced settings, for admins</summary>
          <div class="fields folded">
            <Fields parameters={advanced} values={values} onValues={onValues} />
          </div>
        </details>
      )}
    </>
  );
}

/** A text field or a checkbox for each parameter. */
function Fields({ parameters, values, onValues }: FieldsProps) {
  const set = (name: string, value: string) => onValues({ ...values, [name]: value });
  return (
    <>
      {parameters.map(({ name, label, hint, flag }) =>
        flag ? (
          <div class="field" key={name}>
            <label class="option">
              <input
                type="checkbox"
                checked={values[name] === 'true'}
                onChange={(event) => set(name, String(event.currentTarget.checked))}
              />
              <strong>{label}</strong>
            </label>
            <p class="hint">{hint}</p>
          </div>
        ) : (
          <Field key={name} label={label} hint={hint} value={values[name]} onInput={(text) => set(name, text)} />
        ),
      )}
    </>
  );
}

/** Shows the cluster's parameters, with a button to change them. */
export function Settings() {
  const state = useStore();
  const clusters = state.cluster;
  const cluster = clusters?.cluster;
  if (!cluster || cluster.parameterDefinitions.length === 0) return null;
  const parameters = cluster.parameterDefinitions;
  const listed = parameters.filter((one) => !one.advanced || cluster.parameters[one.name]);
  const change = parameters.some((one) => one.changeable) && (
    <DialogButton
      reason={missingRoleToRun(state, cluster) ?? clusters.cannotChange}
      dialog={(close) => <Configure cluster={cluster} onClose={close} />}
    >
      Change settings
    </DialogButton>
  );
  return (
    <Card title="Settings" actions={change}>
      <dl class="facts">
        {listed.map((one) => (
          <Fact name={one.label}>{shown(one, cluster.parameters[one.name])}</Fact>
        ))}
      </dl>
    </Card>
  );
}

function shown(parameter: ClusterParameter, value: string | undefined): string {
  if (!value) return 'None';
  if (!parameter.flag) return value;
  return value === 'true' ? 'Yes' : 'No';
}

function Configure({ cluster, onClose }: { cluster: Cluster; onClose: () => void }) {
  const changeable = cluster.parameterDefinitions.filter((one) => one.changeable);
  const [before] = useState(() => withDefaults(changeable, cluster.parameters));
  const [values, setValues] = useState(before);
  const parameters: Values = {}; // only the edited values, so that concurrent changes to others are kept
  for (const name of Object.keys(values)) {
    if (values[name].trim() !== before[name]) parameters[name] = values[name];
  }
  return (
    <PlanConfirm
      title={`Change the settings of ${cluster.name}?`}
      method="PATCH"
      path={ROOT}
      body={{ parameters }}
      open={Object.keys(parameters).length === 0 ? 'Change at least one setting.' : null}
      typed
      after={after}
      onClose={onClose}
    >
      <ParameterFields parameters={changeable} values={values} onValues={setValues} />
    </PlanConfirm>
  );
}
