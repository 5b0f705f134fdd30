import type { ComponentChildren } from 'preact';
import type { ContentPage } from '../../api';
import type { Provider } from '../../cluster';
import { shortDigest } from '../../format';
import { useGet } from '../../hooks';
import { because } from '../../parts/Button';
import { useStore } from '../../store';
import { missingRoleToRun } from './actions';

interface Choice {
  providers: Provider[];
  provider: Provider | null;
  onProvider: (provider: Provider) => void;
}

/** Returns the provider to preselect, or null if another upload has its name and version. */
export function unlessAmbiguous(suggested: Provider | null, providers: Provider[]): Provider | null {
  return providers.filter((one) => one.title === suggested?.title).length > 1 ? null : suggested;
}

/** Lets the user select a provider. Unusable providers are listed with the reason. */
export function Providers(props: Choice & { legend: string; children?: ComponentChildren }) {
  const { legend, providers, provider, onProvider, children } = props;
  const state = useStore();
  return (
    <fieldset class="providers">
      <legend>{legend}</legend>
      {providers.map((one) => {
        const reason = missingRoleToRun(state, one) ?? (one.unfit && because(one.unfit));
        return (
          <label key={one.driver + one.content} class={reason ? 'unfit' : undefined}>
            <input
              type="radio"
              name="provider"
              checked={provider?.driver === one.driver && provider.content === one.content}
              disabled={Boolean(reason)}
              onChange={() => onProvider(one)}
            />
            <span>
              <strong>{one.title}</strong>
              {one.content && <ProviderFile digest={one.content} />}
              {reason && <span class="cell-why">{reason}</span>}
            </span>
          </label>
        );
      })}
      {children}
    </fieldset>
  );
}

/** Identifies the provider's file, because two versions may have the same title. */
function ProviderFile({ digest }: { digest: string }) {
  const [found] = useGet<ContentPage>(`/content?search=${digest}`);
  const item = found && found.items[0];
  return (
    <small class="digest">
      {item?.name} {shortDigest(digest)}
      {item && `, uploaded by ${item.addedBy}`}
    </small>
  );
}
