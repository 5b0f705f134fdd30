import { useEffect, useState } from 'preact/hooks';
import { pollWhile } from '../../polling';
import type { LinkOperation, LinkPreview, Problem } from '../../api';
import { call, post, problem } from '../../http';
import { refresh, isUnavailable } from '../../live';
import { ActionDialog } from '../../parts/Dialog';
import { ProblemNotice, Loading } from '../../parts/Notice';
import { useNow, useStore } from '../../store';
import { LinkProgress } from './LinkProgress';
import { Preview } from './Preview';

const TITLE = 'Link this device to another';
const FIND = 'Find the leader at its new address';
const PAUSE_MS = 250; // debounce typing

type PreviewState = { preview: LinkPreview; ends: number } | { failed: Problem } | 'looking' | null;

/**
 * The linking dialog: paste a token, review the preview, confirm, and follow the progress. On a follower that has lost
 * its leader, the token supplies the leader's new address.
 */
export function LinkDialog({ onClose }: { onClose: () => void }) {
  const [token, setToken] = useState('');
  const [started, setStarted] = useState<LinkOperation | null>(null);
  const [failed, setFailed] = useState<Problem | null>(null);
  const [busy, setBusy] = useState(false);
  const { link } = useStore();
  const [title] = useState(link?.follower ? FIND : TITLE); // keep this title after the host links
  const result = usePreview(token);
  useNow(); // re-render every second, because the token may expire
  const paste = (text: string) => {
    setFailed(null);
    setToken(text);
  };
  if (started) return <LinkProgress title={title} started={started} onClose={onClose} />;
  const confirm = async () => {
    setBusy(true);
    setFailed(null);
    try {
      const operation = await post<LinkOperation>('/link', { token });
      setToken('');
      setStarted(operation);
      void refresh(['link']).catch(() => {});
    } catch (error) {
      setFailed(problem(error));
      setBusy(false);
    }
  };
  return (
    <ActionDialog
      wide
      title={title}
      verb="Confirm"
      reason={whyNot(token, result)}
      busy={busy}
      onAction={confirm}
      onClose={onClose}
    >
      <TokenField token={token} wrong={isRefused(result)} onInput={paste} />
      {result === 'looking' && <Loading text="Contacting the leader" />}
      {result && result !== 'looking' && 'preview' in result && (
        <Preview preview={result.preview} ends={result.ends} />
      )}
      {result && result !== 'looking' && 'failed' in result && (
        <ProblemNotice problem={result.failed} />
      )}
      <ProblemNotice problem={failed} />
    </ActionDialog>
  );
}

interface FieldProps {
  token: string;
  wrong: boolean;
  onInput: (token: string) => void;
}

function TokenField({ token, wrong, onInput }: FieldProps) {
  return (
    <div class="field">
      <label for="token-input">Token</label>
      <textarea
        id="token-input"
        rows={4}
        value={token}
        autofocus
        spellcheck={false}
        autocomplete="off"
        aria-invalid={wrong || undefined}
        aria-describedby="token-hint"
        onInput={(event) => onInput(event.currentTarget.value)}
      />
      <p id="token-hint" class="hint">
        Copy the token from the leader’s Linked Edge Hosts page. Tokens are single-use.
      </p>
    </div>
  );
}

/**
 * Asks the agent to check the token with the leader that generated it. Keeps retrying while the hosts cannot reach each
 * other. A refusal is not retried, because the leader counts every attempt with an unknown token.
 */
function usePreview(token: string): PreviewState {
  const [result, setResult] = useState<PreviewState>(null);
  useEffect(() => {
    setResult(null);
    if (token.trim() === '') return;
    const body = { token };
    let end = () => {};
    const timer = setTimeout(() => {
      setResult('looking');
      end = pollWhile(
        async (more) => {
          const preview = await call<LinkPreview>('POST', '/link/preview', body, more);
          return { preview, ends: performance.now() + preview.leftSeconds * 1000 };
        },
        (found) => {
          setResult(found);
          return 'failed' in found ? isUnavailable(found.failed) : isUnreachable(found.preview);
        },
      );
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      end();
    };
  }, [token]);
  return result;
}

const isRefused = (result: PreviewState) =>
  result !== null && result !== 'looking' && 'failed' in result;

/**
 * Whether the leader failed to connect back to this host. The leader waits only a few seconds, which may be too short
 * for a busy host.
 */
const isUnreachable = ({ checks }: LinkPreview) =>
  checks.some((check) => check.failed?.code === 'follower-unreachable');

function whyNot(token: string, result: PreviewState): string | null {
  if (token.trim() === '') return 'Paste a token first.';
  if (result === null || result === 'looking') return 'The token is being checked.';
  if ('failed' in result) return `${result.failed.title}.`;
  if (result.ends <= performance.now()) return 'The token has expired. Copy a new one from the leader.';
  const missing = result.preview.checks.find((check) => check.failed);
  return missing?.failed ? `${missing.failed.title}. ${missing.failed.fix}` : null;
}
