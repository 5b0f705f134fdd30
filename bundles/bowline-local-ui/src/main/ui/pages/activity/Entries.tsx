import { useState } from 'preact/hooks';
import type { AuditLine, Operation, OperationStep, Outcome } from '../../api';
import { clock, sentence } from '../../format';
import { Chip, ProgressChip, type Tone } from '../../parts/Chip';
import { Disclose } from '../../parts/Disclose';
import { Fact } from '../../parts/Fact';
import { Icon, type IconName } from '../../parts/Icon';
import { Steps, type StepRow } from '../../parts/Steps';
import { auditTitle } from '../../registry';
import { actorName, nameOf, self, useStore } from '../../store';
import { lastOf } from './audit';
import { CancelOperation } from './CancelOperation';

const STYLES: Record<Outcome, [Tone, IconName, string]> = {
  done: ['good', 'check', 'Done'],
  refused: ['warn', 'warn', 'Refused'],
  failed: ['bad', 'cross', 'Failed'],
};

/** One entry of a host's audit log. */
export function AuditEntry({ line }: { line: AuditLine }) {
  const state = useStore();
  const [open, setOpen] = useState(false);
  const { event } = line;
  const [tone, icon, word] = STYLES[event.outcome];
  const subject = state.hosts.find((host) => host.id === event.subject)?.name ?? event.subject;
  return (
    <li>
      <time>{clock(Date.parse(line.time))}</time>
      <span class={`mark ${tone}`}>
        <Icon name={icon} />
      </span>
      <div class="told">
        <p class="what">
          <strong>{auditTitle(event.action)}</strong> <span>{event.detail}</span>
          {event.outcome !== 'done' && <Chip tone={tone} text={cause(word, event.cause)} />}
        </p>
        <p class="hint">
          by {actorName(state, event.actor.name)} ({event.actor.via}) on{' '}
          {nameOf(state, line.host)} · <code>{event.action}</code>
        </p>
        {open && (
          <dl class="facts">
            <Fact name="Outcome">{cause(word, event.cause)}</Fact>
            <Fact name="Subject">{subject || 'the host itself'}</Fact>
            <Fact name="Entry">
              {line.number} on {nameOf(state, line.host)}
            </Fact>
            <Fact name="Hash">
              <code>{line.hash}</code>
            </Fact>
          </dl>
        )}
      </div>
      <Disclose
        open={open}
        onToggle={setOpen}
        label={`Details of entry ${line.number} on ${nameOf(state, line.host)}`}
      >
        Details
      </Disclose>
    </li>
  );
}

const cause = (word: string, code: string) => (code ? `${word}: ${code}` : word);

const KINDS: Record<string, IconName> = { link: 'link', update: 'updates', cluster: 'cluster' };

interface OperationProps {
  operation: Operation;
  /** Reloads the operations. */
  refresh: () => Promise<unknown>;
}

/** A long-running operation and its steps, as seen from this host. */
export function OperationEntry({ operation, refresh }: OperationProps) {
  const state = useStore();
  const [open, setOpen] = useState(operation.status === 'in-progress');
  const { kind, title, status, since, reason, steps } = operation;
  return (
    <li class="operation">
      <time>{clock(Date.parse(lastOf(operation)))}</time>
      <span class={`mark ${status === 'failed' ? 'bad' : 'busy'}`}>
        <Icon name={KINDS[kind] ?? 'activity'} />
      </span>
      <div class="told">
        <p class="what">
          <strong>{title}</strong> <ProgressChip status={status} />
        </p>
        <p class="hint">
          started at {clock(Date.parse(since))} · reported by {self(state)?.name ?? 'this host'}
        </p>
        {reason && (
          <p class="cell-why">
            {sentence(reason.detail)}
            <span class="fix"> {reason.fix}</span>
          </p>
        )}
        {open && <Steps label={`Steps of ${title}`} lined rows={steps.map(stepRow)} />}
      </div>
      {operation.cancelling && <CancelOperation operation={operation} after={refresh} />}
      <Disclose open={open} onToggle={setOpen} label={`Steps of ${title}`}>
        Steps
      </Disclose>
    </li>
  );
}

const stepRow = ({ title, status, at, message }: OperationStep): StepRow => ({
  title,
  status,
  detail: status === 'pending' ? message : `${clock(Date.parse(at))} ${message}`,
});
