import type { ComponentChildren } from 'preact';
import type { Provider } from '../../cluster';
import { shortDigest } from '../../format';
import { because } from '../../parts/Button';
import { Field } from '../../parts/Field';
import { useStore, type State } from '../../store';
import { notYoursToRun } from './actions';

interface Choice {
  providers: Provider[];
  provider: Provider | null;
  onProvider: (provider: Provider) => void;
}

interface Props extends Choice {
  name: string;
  onName: (name: string) => void;
}

/** The cluster's name, and what its roles run. */
export function ProviderChoice({ name, onName, ...choice }: Props) {
  return (
    <>
      <Field
        label="Name"
        value={name}
        onInput={onName}
        autofocus
        hint="Lower-case letters, digits and dashes."
      />
      <Providers legend="What its roles run" {...choice}>
        <p class="hint">
          To run containers, upload their images and a Kubernetes manifest on the page Content. Other
          programs come as a provider: an uncompressed tar whose first member is provider.yaml.
        </p>
      </Providers>
    </>
  );
}

/** What can be run, to choose one; what cannot says why. */
export function Providers(props: Choice & { legend: string; children?: ComponentChildren }) {
  const { legend, providers, provider, onProvider, children } = props;
  const state = useStore();
  return (
    <fieldset class="providers">
      <legend>{legend}</legend>
      {providers.map((one) => {
        const why = notYoursToRun(state, one) ?? (one.unfit && because(one.unfit));
        return (
          <label key={one.driver + one.content} class={why ? 'unfit' : undefined}>
            <input
              type="radio"
              name="provider"
              checked={provider?.driver === one.driver && provider.content === one.content}
              disabled={Boolean(why)}
              onChange={() => onProvider(one)}
            />
            <span>
              <strong>{one.title}</strong>
              {one.content && <small class="digest">{fileOf(state, one.content)}</small>}
              {why && <span class="cell-why">{why}</span>}
            </span>
          </label>
        );
      })}
      {children}
    </fieldset>
  );
}

/** Two versions may have the same title. */
function fileOf(state: State, digest: string): string {
  const name = state.content.find((item) => item.digest === digest)?.name ?? '';
  return `${name} ${shortDigest(digest)}`.trim();
}
