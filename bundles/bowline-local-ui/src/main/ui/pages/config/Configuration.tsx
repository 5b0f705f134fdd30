import { useEffect, useState } from 'preact/hooks';
import type { Scope, Setting } from '../../config';
import { many } from '../../format';
import { ProblemNotice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { Views, type View } from '../../parts/Views';
import { replace, useQuery } from '../../router';
import { useSubject } from '../../topic';
import { useStore } from '../../store';
import { missingRole } from './actions';
import { Journal } from './Journal';
import { SettingDialog } from './SettingDialog';
import { SettingRow } from './SettingRow';

type ViewName = 'settings' | 'journal';

const VIEWS: View<ViewName>[] = [
  ['settings', 'Settings', 'sliders'],
  ['journal', 'Journal', 'activity'],
];

/** The Configuration page: shared and host-local settings, and the journal of changes. */
export function Configuration() {
  const { config } = useStore();
  const [view, setView] = useState<ViewName>('settings');
  const failed = useSubject('config', config !== null);
  return (
    <>
      <PageHead title="Configuration" lead={config && summary(config)} />
      {!config && <ProblemNotice problem={failed} />}
      {config && (
        <section class="card flush" aria-label="Configuration">
          <Views views={VIEWS} view={view} onView={setView} />
          {view === 'settings' ? <Settings all={config} /> : <Journal config={config} />}
        </section>
      )}
    </>
  );
}

const SCOPES: [Scope, string][] = [
  ['site', 'Whole site'],
  ['host', 'Only this host'],
];

/** `?setting=PID` scrolls to a setting, and opens its form if the user can change it. */
function Settings({ all }: { all: Setting[] }) {
  const state = useStore();
  const [selected, select] = useState<Setting | null>(null);
  const requested = useQuery('setting');
  const linked = all.find((setting) => setting.pid === requested);
  useEffect(() => {
    if (!linked) return;
    document.getElementById(linked.pid)?.scrollIntoView({ block: 'center' });
    if (!missingRole(state) && !linked.cannotChange) select(linked);
    replace('/config');
  }, [linked?.pid]);
  return (
    <>
      {SCOPES.map(([scope, title]) => (
        <div key={scope}>
          <h2 class="settings-scope">{title}</h2>
          <ul class="settings" aria-label={title}>
            {all
              .filter((setting) => setting.scope === scope)
              .map((setting) => (
                <SettingRow key={setting.pid} setting={setting} onChange={() => select(setting)} />
              ))}
          </ul>
        </div>
      ))}
      {selected && <SettingDialog setting={selected} onClose={() => select(null)} />}
    </>
  );
}

function summary(all: Setting[]): string {
  const set = all.filter((setting) => setting.revision > 0);
  const failing = set.filter((setting) => setting.hosts.some((host) => host.state === 'failed'));
  if (failing.length > 0) return `Settings that failed on some hosts: ${failing.map((one) => one.name).join(', ')}.`;
  if (set.length === 0) return 'All settings have their default values.';
  return `${many(set.length, 'setting')} changed from the defaults.`;
}
