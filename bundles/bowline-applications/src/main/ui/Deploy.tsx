import {
  Button,
  Choice,
  Dialog,
  Field,
  go,
  Link,
  Loading,
  Notice,
  ProblemNotice,
  sentence,
  useGet,
  useMemo,
  useState,
  type ComponentChildren,
} from 'bowline';
import type { ApplicationStatus as Application, PackageRow as Package, ValuesForm, VersionChoices } from 'rest';
import { isInstalled, pagePath, qualifiedName, restPath, ROW, type Context, type Props } from './context';
import { Form, Generate, type FormState } from './Form';
import { PlanDialog } from './Plan';
import { inputsOf, isChanged, parse, toYaml, valuesOf, type Edits } from './schema';

interface DeployProps {
  page: Context;
  /** The package that the user has chosen. An upgrade can do without one. */
  source?: Package;
  application?: Application;
}

/** Installs a package, or upgrades `application` if it is installed. */
export function DeployDialog({ page, source, application }: DeployProps) {
  if (application && isInstalled(application)) return <UpgradeDialog {...{ page, application, source }} />;
  return source ? <InstallDialog {...{ page, application, source }} /> : null;
}

const SIGNATURES = { unsigned: 'not signed', untrusted: 'untrusted signer', invalid: 'invalid signature' };

const sharesVersion = (one: Package, all: Package[]) =>
  all.some((other) => other.version === one.version && other.id !== one.id);

function describe(one: Package, all: Package[]) {
  const signature = one.signature.status === 'trusted' ? one.signature.text : SIGNATURES[one.signature.status];
  const upload = `; uploaded by ${one.addedBy}; ${one.id.replace('sha256:', '').slice(0, 12)}`;
  return `${one.version} (${signature}${sharesVersion(one, all) ? upload : ''})`;
}

function VersionChoice(props: { all: Package[]; value: string; onPick: (id: string) => void; hint: string | null }) {
  const { all, ...choice } = props;
  const options = Object.fromEntries(all.map((one) => [one.id, describe(one, all)]));
  const prompt = choice.value ? {} : { '': 'Select a version' };
  return <Choice label="Version" {...choice} options={Object.assign(prompt, options)} />;
}

function InstallDialog({ page, source, application }: DeployProps & { source: Package }) {
  const others = page.packages.filter((one) => one.name === source.name && one.id !== source.id);
  const uploads = [source, ...others];
  // A later upload must not take the place of a package with the same version.
  const [packageId, setPackageId] = useState(sharesVersion(source, uploads) ? '' : source.id);
  const [name, setName] = useState(application?.name ?? source.name.toLowerCase());
  const [namespace, setNamespace] = useState(application?.namespace ?? '');
  const unselected = packageId ? null : `Several packages have the version ${source.version}. Select one.`;
  return (
    <ValuesDialog
      {...{ page, application, packageId }}
      title={`Install ${source.name}`}
      verb="Install"
      path="/applications"
      target={{ source: packageId, name: name.trim() || null, namespace: namespace.trim() || null }}
      advanced={<Field label="Namespace" value={namespace} onInput={setNamespace} hint="Defaults to the name." />}
    >
      <div class="app-columns">
        <Field label="Application name" value={name} onInput={setName} />
        <VersionChoice all={uploads} value={packageId} onPick={setPackageId} hint={unselected} />
      </div>
    </ValuesDialog>
  );
}

/** Preselects only a package without a caution. Any other one must be chosen in this dialog. */
function UpgradeDialog({ page, application, source }: Props & { source?: Package }) {
  const [versions, failed] = useGet<VersionChoices>(`${restPath(application)}/versions`);
  const [picked, setPicked] = useState<string | null>(null);
  const choices = versions?.choices ?? [];
  const cautionOf = (id?: string | null) => choices.find((one) => one.source.id === id)?.caution;
  const offered = source?.id ?? versions?.recommended ?? choices[0]?.source.id;
  const packageId = picked ?? (offered && cautionOf(offered) === '' ? offered : '');
  const caution = cautionOf(packageId || offered);
  const upToDate = !packageId && offered === versions?.installed;
  return (
    <ValuesDialog
      {...{ page, application, packageId }}
      title={`Upgrade ${application.id}`}
      verb="Upgrade"
      path={`${restPath(application)}/upgrade`}
      target={{ source: packageId }}
    >
      <ProblemNotice problem={failed} />
      {!versions && !failed && <Loading text="Reading the versions" />}
      {versions && (
        <VersionChoice
          all={choices.map((one) => one.source)}
          value={packageId}
          onPick={setPicked}
          hint={upToDate ? null : `Version ${application.version} is installed.`}
        />
      )}
      {caution && (
        <Notice kind={packageId ? 'warn' : 'info'}>
          {sentence(caution)}{' '}
          {upToDate && (
            <>
              <Link href="/content">Upload a newer package</Link>, or use Configure to change only the values.
            </>
          )}
        </Notice>
      )}
    </ValuesDialog>
  );
}

export function ConfigureDialog({ page, application }: Props) {
  const [versions, failed] = useGet<VersionChoices>(`${restPath(application)}/versions`);
  return (
    <ValuesDialog
      {...{ page, application }}
      packageId={versions?.installed ?? ''}
      title={`Configure ${application.id}`}
      verb="Apply"
      path={`${restPath(application)}/configure`}
      target={{}}
    >
      <ProblemNotice problem={failed} />
      {!versions && !failed && <Loading text="Reading the versions" />}
      {versions?.installed && <p>The version stays {application.version}.</p>}
      {versions && !versions.installed && (
        <Notice kind="warn">
          No package can be identified as {application.chart} {application.version}. Upload that package, or upgrade to
          another version.
        </Notice>
      )}
    </ValuesDialog>
  );
}

interface ValuesProps {
  page: Context;
  application?: Application;
  /** The package whose form is shown; empty while there is none. */
  packageId: string;
  title: string;
  verb: string;
  path: string;
  /** The fields of the request other than the values and the timeout. */
  target: object;
  /** Fields that few users need. */
  advanced?: ComponentChildren;
  children: ComponentChildren;
}

/** Edits the values of a package, and then shows the plan. The edits survive a change of the package. */
function ValuesDialog(props: ValuesProps) {
  const { page, packageId, title, verb, children } = props;
  if (packageId) return <PackageValues {...props} />;
  const actions = (
    <>
      <Button onClick={page.close}>Cancel</Button>
      <Button kind="primary" reason="No version is selected." onClick={page.close}>
        {verb}
      </Button>
    </>
  );
  return (
    <Dialog wide title={title} onClose={page.close} actions={actions}>
      {children}
    </Dialog>
  );
}

function PackageValues(props: ValuesProps) {
  const { page, application, packageId, title, verb, path } = props;
  const [edits, setEdits] = useState<Edits>({});
  const [generate, setGenerate] = useState<string[]>([]);
  const [timeout, setTimeoutText] = useState('300');
  const [editor, setEditor] = useState(false);
  const [typedYaml, setTypedYaml] = useState<string | null>(null);
  const [reviewing, setReviewing] = useState(false);
  const query = application ? `?application=${encodeURIComponent(application.id)}` : '';
  const [form, failed] = useGet<ValuesForm>(`/application-packages/${packageId}/form${query}`);
  const inputs = useMemo(() => (form ? inputsOf(form) : []), [form]);
  const changed = inputs.filter((one) => isChanged(one, edits));
  const invalid = changed.find((one) => parse(one, edits[one.pointer]).error);
  const asYaml = editor || typedYaml !== null || inputs.length === 0;
  const yaml = () =>
    typedYaml ??
    (changed.length > 0 ? toYaml(valuesOf(inputs, edits, JSON.parse(form?.values || '{}'))) : (form?.valuesYaml ?? ''));

  if (reviewing) {
    const body = {
      ...props.target,
      values: asYaml ? yaml() : JSON.stringify(valuesOf(inputs, edits)),
      replaceValues: asYaml,
      generate: generate.filter((pointer) => form?.secrets.includes(pointer) && !edits[pointer]),
      timeoutSeconds: Number(timeout),
    };
    const upgraded = application && isInstalled(application) ? application : null;
    return (
      <PlanDialog
        {...{ page, title, path, body }}
        verb={application?.health === 'stopped' ? 'Confirm and start' : 'Confirm'}
        onBack={() => setReviewing(false)}
        onStarted={(started) => go(pagePath(upgraded?.id ?? qualifiedName(started)))}
      />
    );
  }

  const formError = invalid && typedYaml === null ? `Correct the value of ${invalid.path.join('.')}.` : null;
  const timeoutError = /^[1-9]\d{0,5}$/.test(timeout.trim()) ? null : 'Enter the timeout as a whole number of seconds.';
  const actions = (
    <>
      <Button onClick={page.close}>Cancel</Button>
      <Button
        kind="primary"
        reason={form ? (formError ?? timeoutError) : 'The form has not been loaded.'}
        onClick={() => setReviewing(true)}
      >
        {verb}
      </Button>
    </>
  );
  const state = form && { form, edits, setEdits, generate, setGenerate };
  const toggleEditor = () => {
    setEditor(!asYaml);
    setTypedYaml(null);
  };
  return (
    <Dialog wide title={title} onClose={page.close} actions={actions}>
      {props.children}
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
      <details class="app-details">
        <summary>Advanced</summary>
        <div class="app-columns">
          {props.advanced}
          <Field
            label="Timeout in seconds"
            value={timeout}
            onInput={setTimeoutText}
            hint="How long to wait for ready pods."
          />
        </div>
      </details>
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
