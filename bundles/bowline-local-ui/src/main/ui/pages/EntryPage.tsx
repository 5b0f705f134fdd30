import type { ComponentChildren } from 'preact';
import { fingerprint } from '../format';
import { Fact } from '../parts/Fact';
import { Logo } from '../parts/Icon';
import { useStore } from '../store';

/** The layout of the pages that are shown before sign-in. Includes the host's name and key fingerprint. */
export function EntryPage({ title, children }: { title: string; children: ComponentChildren }) {
  const { host, banner } = useStore();
  return (
    <main class="entry">
      <div class="entry-brand">
        <Logo /> Bowline
      </div>
      {banner && <p class="entry-banner">{banner}</p>}
      <div class="entry-card">
        <h1>{title}</h1>
        {children}
      </div>
      {host && (
        <dl class="entry-host">
          <Fact name="Host">{host.name}</Fact>
          <Fact name="Key fingerprint">
            <code>{fingerprint(host.id)}</code>
          </Fact>
        </dl>
      )}
    </main>
  );
}
