import { useState } from 'preact/hooks';
import type { Setting } from '../../config';
import { many } from '../../format';
import { ProblemNotice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { Views, type View } from '../../parts/Views';
import { useSubject } from '../../topic';
import { useStore } from '../../store';
import { Journal } from './Journal';
import { SettingDialog } from './SettingDialog';
import { SettingRow } from './SettingRow';

type Way = 'settings' | 'journal';

const VIEWS: View<Way>[] = [
  ['settings', 'Settings', 'sliders'],
  ['journal', 'Journal', 'activity'],
];

/** What is set on the whole group and on this host, and who has changed it. */
export function Configuration() {
  const { config } = useStore();
  const [view, setView] = useState<Way>('settings');
  const failed = useSubject('config', config !== null);
  return (
    <>
      <PageHead title="Configuration" lead={config ? summary(config) : 'What is set on this site.'} />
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

function Settings({ all }: { all: Setting[] }) {
  const [asked, ask] = useState<Setting | null>(null);
  return (
    <>
      <ul class="settings" aria-label="Settings">
        {all.map((setting) => (
          <SettingRow key={setting.pid} setting={setting} onChange={() => ask(setting)} />
        ))}
      </ul>
      {asked && <SettingDialog setting={asked} onClose={() => ask(null)} />}
    </>
  );
}

function summary(all: Setting[]): string {
  const set = all.filter((setting) => setting.revision > 0);
  const amiss = set.filter((setting) => setting.hosts.some((host) => host.state === 'failed'));
  if (amiss.length > 0) return `${amiss.map((one) => one.name).join(', ')}: not applied everywhere.`;
  if (set.length === 0) return 'Nothing was changed yet: defaults count.';
  return `${many(set.length, 'setting')} changed from the defaults.`;
}
