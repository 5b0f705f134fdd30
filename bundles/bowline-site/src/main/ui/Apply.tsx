import {
  Button,
  Choice,
  Dialog,
  Field,
  Loading,
  PlanConfirm,
  ProblemNotice,
  useAgent,
  useGet,
  useState,
  type Items,
} from 'bowline';
import type { SitePlannerField as Variable } from 'rest';

export const APPLY = '/site/apply';

interface Props {
  /** The id of the package. */
  source: string;
  title: string;
  after: () => unknown;
  onClose: () => void;
}

/** Asks for the variables, if the package has any, and then shows the plan. */
export function ApplyDialog({ source, title, after, onClose }: Props) {
  const [form, failed] = useGet<Items<Variable>>(`/site/packages/${source}/variables`);
  // Only what the user changes is sent, so that a later package can change a default.
  const [entered, setEntered] = useState<Record<string, string>>({});
  const [editing, setEditing] = useState<boolean | null>(null);
  const variables = form?.items ?? [];
  const lacking = variables.find((one) => one.required && !entered[one.name]);

  if (form && !(editing ?? variables.some((one) => one.required))) {
    return (
      <PlanConfirm
        title={`Apply ${title}?`}
        method="POST"
        path={APPLY}
        body={{ source, variables: entered }}
        after={after}
        onClose={onClose}
      >
        {variables.length > 0 && (
          <p>
            <Button onClick={() => setEditing(true)}>Change the variables</Button>
          </p>
        )}
      </PlanConfirm>
    );
  }
  const enter = ({ name, type }: Variable, value: string) => {
    const { [name]: _, ...others } = entered;
    setEntered(type === 'secret' && !value ? others : { ...others, [name]: value });
  };
  const actions = (
    <>
      <Button onClick={onClose}>Cancel</Button>
      <Button
        kind="primary"
        reason={form ? (lacking ? `Enter a value for “${labelOf(lacking)}”.` : null) : 'The package is being read.'}
        onClick={() => setEditing(false)}
      >
        Review the plan
      </Button>
    </>
  );
  return (
    <Dialog title={`Apply ${title}`} onClose={onClose} actions={actions}>
      <ProblemNotice problem={failed} />
      {!form && !failed && <Loading text="Reading the package" />}
      {form && <p>These values belong to this site, which remembers them for later packages.</p>}
      {variables.map((one) => (
        <Input key={one.name} variable={one} value={entered[one.name] ?? one.value} onInput={(value) => enter(one, value)} />
      ))}
    </Dialog>
  );
}

const labelOf = ({ name, description }: Variable) => description || name;

function Input({ variable, value, onInput }: { variable: Variable; value: string; onInput: (value: string) => void }) {
  const { hosts } = useAgent();
  const { type, required } = variable;
  const label = labelOf(variable);
  if (type === 'host' || type === 'boolean') {
    const choices = type === 'host' ? hosts.map((host) => [host.name, host.name]) : [['true', 'Yes'], ['false', 'No']];
    const unlisted = choices.some(([key]) => key === value) ? [] : [[value, value || 'Choose one']];
    return <Choice label={label} value={value} options={Object.fromEntries([...unlisted, ...choices])} onPick={onInput} />;
  }
  if (type === 'secret') {
    const hint = required ? undefined : 'Leave it empty to keep the current value.';
    return <Field label={label} type="password" autocomplete="new-password" hint={hint} value={value} onInput={onInput} />;
  }
  return <Field label={label} value={value} onInput={onInput} />;
}
