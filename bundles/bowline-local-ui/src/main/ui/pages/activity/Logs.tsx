import { useState } from 'preact/hooks';
import type { AuditVerdict, HostRow } from '../../api';
import { sentence } from '../../format';
import { useAction } from '../../hooks';
import { get } from '../../http';
import { Button } from '../../parts/Button';
import { Chip } from '../../parts/Chip';
import { useStore } from '../../store';

/** Lets the user verify the integrity of each host's audit log. */
export function Logs({ missing }: { missing: Record<string, string> }) {
  const { hosts } = useStore();
  return (
    <section class="card logs" aria-labelledby="logs-title">
      <h2 id="logs-title">Integrity of the audit logs</h2>
      <p class="hint">
        Each entry contains the hash of the previous one, and hosts exchange their latest hashes.
        Click “Verify” to check a host’s log for removed or modified entries.
      </p>
      <ul>
        {hosts.map((host) => (
          <HostLog key={host.id} host={host} missing={missing[host.id]} />
        ))}
      </ul>
    </section>
  );
}

function HostLog({ host, missing }: { host: HostRow; missing?: string }) {
  const [verdict, setVerdict] = useState<AuditVerdict | null>(null);
  const [busy, failed, verify] = useAction(() => {
    setVerdict(null);
    return get<AuditVerdict>(`/audit/verify?host=${host.id}`).then(setVerdict);
  });
  return (
    <li>
      <div>
        <strong>{host.name}</strong> {host.self && <span class="tag">this host</span>}
      </div>
      <div class="verdict" aria-live="polite">
        {verdict && <Verdict verdict={verdict} />}
        {failed && (
          <span class="cell">
            <Chip tone="bad" icon="off" text="Not verified" />
            <span class="cell-why">
              {failed.title}. {sentence(failed.detail ?? '')} <span class="fix">{failed.fix}</span>
            </span>
          </span>
        )}
        {!verdict && !failed && missing && <span class="cell-why">{missing}</span>}
      </div>
      <Button icon="shield" busy={busy} label={`Verify the log of ${host.name}`} onClick={verify}>
        Verify
      </Button>
    </li>
  );
}

function Verdict({ verdict }: { verdict: AuditVerdict }) {
  const { first, last, head, faults } = verdict;
  if (faults.length > 0) {
    return (
      <span class="cell">
        <Chip
          tone="bad"
          icon="alert"
          text={faults.length === 1 ? '1 problem' : `${faults.length} problems`}
        />
        {faults.map((fault) => (
          <span class="cell-why">{fault}</span>
        ))}
      </span>
    );
  }
  return (
    <span class="cell">
      <Chip tone="good" icon="check" text="Intact" />
      <span class="cell-why">
        {last === 0 ? (
          'The log is empty.'
        ) : (
          <>
            Entries {first} to {last}, latest hash <code title={head}>{head.slice(0, 12)}</code>
          </>
        )}
      </span>
    </span>
  );
}
