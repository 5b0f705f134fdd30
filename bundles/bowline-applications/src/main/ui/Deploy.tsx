import { Button, Choice, Dialog, Field, go, Loading, ProblemNotice, useGet, useMemo, useState } from 'bowline';
import type { ApplicationStatus as Application, DeployRequest, PackageRow as Package, ValuesForm } from 'rest';
import { isInstalled, pagePath, qualifiedName, restPath, ROW, type Context } from './context';
import { Form, Generate, type FormState } from './Form';
import { PlanDialog } from './Plan';
import { inputsOf, isChanged, parse, toYaml, valuesOf, type Edits } from './schema';

const SIDE_BY_SIDE = { gridTemplateColumns: 'repeat(auto-fit, minmax(min(200px, 100%), 1fr))', alignItems: 'start' };

/** Installs a package, or upgrades `application` if it is installed. */
export function DeployDialog({
  page,
  source,
  application,
}: {
  page: Context;
  source: Package;
  application?: Application;
}) {
  const upgraded = application && isInstalled(application) ? application : null;
  const uploads = [source, ...page.packages].filter((one) => one.name === source.name);
  // A later upload must not take the place of a package with the same version.
  const isAmbiguous = ({ id, version }: Package) => uploads.some((one) => one.version === version && one.id !== id);
  const [packageId, setPackageId] = useState(isAmbiguous(source) ? '' : source.id);
  const [name, setName] = useState(application?.name ?? source.name);
  const [namespace, setNamespace] = useState(application?.namespace ?? '');
  const [timeout, setTimeoutText] = useState('300');
  const [edits, setEdits] = useState<Edits>({});
  const [generate, setGenerate] = useState<string[]>([]);
  const [editor, setEditor] = useState(false);
  const [typedYaml, setTypedYaml] = useState<string | null>(null);
  const [reviewing, setReviewing] = useState(false);
  const query = application ? `?application=${encodeURIComponent(application.id)}` : '';
  const [form, failed] = useGet<ValuesForm>(`/application-packages/${packageId || source.id}/form${query}`);
  const inputs = useMemo(() => (form ? inputsOf(form) : []), [form]);
  const changed = inputs.filter((one) => isChanged(one, edits));
  const invalid = changed.find((one) => parse(one, edits[one.pointer]).error);
  const asYaml = editor || typedYaml !== null || inputs.length === 0;
  const yaml = () =>
    typedYaml ??
    (changed.length > 0 ? toYaml(valuesOf(inputs, edits, JSON.parse(form?.values || '{}'))) : (form?.valuesYaml ?? ''));
  const verb = upgraded ? 'Upgrade' : 'Install';
  const title = `${verb} ${upgraded?.id ?? source.name}`;

  if (reviewing) {
    const body: DeployRequest = {
      source: packageId,
      name: upgraded ? null : name.trim() || null,
      namespace: upgraded ? null : namespace.trim() || null,
      values: asYaml ? yaml() : JSON.stringify(valuesOf(inputs, edits)),
      replaceValues: asYaml,
      generate: generate.filter((pointer) => form?.secrets.includes(pointer) && !edits[pointer]),
      timeoutSeconds: Number(timeout),
    };
    return (
      <PlanDialog
        {...{ page, title, verb, body }}
        path={upgraded ? `${restPath(upgraded)}/upgrade` : '/applications'}
        onBack={() => setReviewing(false)}
        onStarted={(started) => go(pagePath(upgraded?.id ?? qualifiedName(started)))}
      />
    );
  }

  const formError = invalid && typedYaml === null ? `Correct the value of ${invalid.path.join('.')}.` : null;
  const timeoutError = /^[1-9]\d{0,5}$/.test(timeout.trim()) ? null : 'Enter the timeout as a whole number of seconds.';
  const unselected = packageId ? null : `Several packages have the version ${source.version}. Select one.`;
  const actions = (
    <>
      <Button onClick={page.close}>Cancel</Button>
      <Button
        kind="primary"
        reason={unselected ?? (form ? (formError ?? timeoutError) : 'The form has not been loaded.')}
        onClick={() => setReviewing(true)}
      >
        Review
      </Button>
    </>
  );
  const versions = uploads.map((one) => {
    const digest = isAmbiguous(one) ? `; ${one.id.replace('sha256:', '').slice(0, 12)}` : '';
    return [one.id, `${one.version} (${one.signature.text}; uploaded by ${one.addedBy}${digest})`];
  });
  const state = !unselected && form && { form, edits, setEdits, generate, setGenerate };
  const toggleEditor = () => {
    setEditor(!asYaml);
    setTypedYaml(null);
  };
  return (
    <Dialog wide title={title} onClose={page.close} actions={actions}>
      <div class="fields" style={SIDE_BY_SIDE}>
        {!upgraded && <Field label="Application name" value={name} onInput={setName} />}
        {!upgraded && <Field label="Namespace" value={namespace} onInput={setNamespace} hint="Defaults to the name." />}
        <Choice
          label="Package version"
          value={packageId}
          options={Object.fromEntries(unselected ? [['', 'Select a package'], ...versions] : versions)}
          onPick={setPackageId}
          hint={unselected ?? (upgraded && `Version ${upgraded.version} is installed.`)}
        />
        <Field
          label="Timeout in seconds"
          value={timeout}
          onInput={setTimeoutText}
          hint="How long to wait for ready pods."
        />
      </div>
      <div style={{ ...ROW, justifyContent: 'space-between', paddingTop: '12px', borderTop: '1px solid var(--line)' }}>
        <h3 style={{ margin: 0, fontSize: '15px' }}>Values</h3>
        {state && inputs.length > 0 && (
          <Button reason={asYaml ? null : formError} onClick={toggleEditor}>
            {typedYaml !== null ? 'Discard the YAML edits and use the form' : asYaml ? 'Use the form' : 'Edit as YAML'}
          </Button>
        )}
      </div>
      <ProblemNotice problem={failed} />
      {!form && !failed && <Loading text="Reading the chart" />}
      {state &&
        (asYaml ? (
          <Editor yaml={yaml()} onInput={setTypedYaml} state={state} />
        ) : (
          <Form inputs={inputs} state={state} />
        ))}
    </Dialog>
  );
}

function Editor({ yaml, onInput, state }: { yaml: string; onInput: (yaml: string) => void; state: FormState }) {
  const hint = 'These values override the chart’s defaults. A secret that is shown as ******** or left out is kept.';
  const secrets = state.form.secrets.filter((pointer) => !state.edits[pointer]);
  return (
    <>
      <Field label="Values in YAML" rows={12} value={yaml} onInput={onInput} hint={hint} />
      {secrets.length > 0 && (
        <details open={state.generate.length > 0 || undefined}>
          <summary>Generate secrets</summary>
          {secrets.map((pointer) => (
            <Generate key={pointer} pointer={pointer} state={state} />
          ))}
        </details>
      )}
      <details>
        <summary>The chart’s values.yaml</summary>
        <pre class="output">{state.form.defaultsYaml || 'The chart has no default values.'}</pre>
      </details>
    </>
  );
}
