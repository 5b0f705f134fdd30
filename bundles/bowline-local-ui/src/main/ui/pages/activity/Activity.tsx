import { useState } from 'preact/hooks';
import { Button } from '../../parts/Button';
import { Icon } from '../../parts/Icon';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { nameOf, useStore } from '../../store';
import { ALL, exported, useLog } from './audit';
import { Filters } from './Filters';
import { Logs } from './Logs';
import { AuditEntries, Operations } from './Timeline';

/** Shows the operations with their progress, and below them who requested what. */
export function Activity() {
  const state = useStore();
  const [filter, setFilter] = useState(ALL);
  const [log, newest, older] = useLog(filter);
  const forbidden = log.failed?.status === 403;
  const missing = Object.keys(log.missing).filter((id) => !filter.host || filter.host === id);
  const lines = log.lines
    .filter((line) => !filter.host || line.host === filter.host)
    .sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
  return (
    <>
      <PageHead
        title="Activity"
        lead="Actions on all hosts of the site. Timestamps come from each host’s own clock."
      >
        <Button icon="sync" busy={log.busy} onClick={newest}>
          Refresh
        </Button>
        {!forbidden && (
          <a class="button" href={exported(filter)} download="audit.jsonl">
            <Icon name="download" />
            Export
          </a>
        )}
      </PageHead>
      <Operations operations={log.operations} refresh={newest} />
      {forbidden && (
        <Notice kind="info">
          <strong>Your role cannot view the audit log</strong>
          <p>{log.failed?.detail || 'Only this host’s operations are listed.'}</p>
          <p class="fix">{log.failed?.fix}</p>
        </Notice>
      )}
      {!forbidden && <ProblemNotice problem={log.failed} />}
      {missing.length > 0 && (
        <Notice kind="warn">
          <strong>This list is incomplete</strong>
          {missing.map((id) => (
            <p>
              Entries from <b>{nameOf(state, id)}</b> are missing: {log.missing[id]}
            </p>
          ))}
        </Notice>
      )}
      {!forbidden && (
        <section class="card flush" aria-labelledby="audit-title">
          <h2 id="audit-title" class="timeline-title">
            Audit log
          </h2>
          <Filters filter={filter} onFilter={setFilter} lines={log.lines} />
          <AuditEntries lines={lines} more={log.before !== null} loading={log.busy} />
          {log.before && (
            <div class="more">
              <Button busy={log.busy} onClick={older}>
                Show older
              </Button>
            </div>
          )}
        </section>
      )}
      {!forbidden && <Logs missing={log.missing} />}
    </>
  );
}
