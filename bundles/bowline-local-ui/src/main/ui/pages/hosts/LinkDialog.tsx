import { useEffect, useState } from 'preact/hooks';
import { askAgain } from '../../again';
import type { LinkOperation, LinkPreview, Problem } from '../../api';
import { call, post, problem } from '../../http';
import { refresh, silent } from '../../live';
import { ActionDialog } from '../../parts/Dialog';
import { ProblemNotice, Loading } from '../../parts/Notice';
import { useNow, useStore } from '../../store';
import { LinkProgress } from './LinkProgress';
import { Preview } from './Preview';

const TITLE = 'Link this device to another';
const FIND = 'Find the leader at its new address';
const PAUSE_MS = 250; // a paste is one event, typing is many

type Looked = { preview: LinkPreview; ends: number } | { failed: Problem } | 'looking' | null;

/**
 * Paste, see what would happen, confirm, and watch it happen. On a follower a token of the leader
 * that it has lost says where that one is.
 */
export function LinkDialog({ onClose }: { onClose: () => void }) {
  const [token, setToken] = useState('');
  const [started, setStarted] = useState<LinkOperation | null>(null);
  const [failed, setFailed] = useState<Problem | null>(null);
  const [busy, setBusy] = useState(false);
  const { link } = useStore();
  const [title] = useState(link?.follower ? FIND : TITLE); // it may be a follower in the end
  const looked = usePreview(token);
  useNow(); // a token expires while it is looked at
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
      reason={whyNot(token, looked)}
      busy={busy}
      onAction={confirm}
      onClose={onClose}
    >
      <TokenField token={token} wrong={isRefused(looked)} onInput={paste} />
      {looked === 'looking' && <Loading text="Asking the leader" />}
      {looked && looked !== 'looking' && 'preview' in looked && (
        <Preview preview={looked.preview} ends={looked.ends} />
      )}
      {looked && looked !== 'looking' && 'failed' in looked && (
        <ProblemNotice problem={looked.failed} />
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
        Copy it from the leader’s Linked Edge Hosts page. It works once.
      </p>
    </div>
  );
}

/**
 * Has the agent read the token and ask its leader, and again while nobody answers, or while the
 * leader does not reach this host back. A refusal is final: the leader counts tokens that it does
 * not know.
 */
function usePreview(token: string): Looked {
  const [looked, setLooked] = useState<Looked>(null);
  useEffect(() => {
    setLooked(null);
    if (token.trim() === '') return;
    const body = { token };
    let end = () => {};
    const timer = setTimeout(() => {
      setLooked('looking');
      end = askAgain(
        async (more) => {
          const preview = await call<LinkPreview>('POST', '/link/preview', body, more);
          return { preview, ends: performance.now() + preview.leftSeconds * 1000 };
        },
        (found) => {
          setLooked(found);
          return 'failed' in found ? silent(found.failed) : isUnreached(found.preview);
        },
      );
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      end();
    };
  }, [token]);
  return looked;
}

const isRefused = (looked: Looked) =>
  looked !== null && looked !== 'looking' && 'failed' in looked;

/** It has a few seconds for that, and a busy host may need more. */
const isUnreached = ({ checks }: LinkPreview) =>
  checks.some((check) => check.failed?.code === 'follower-unreachable');

function whyNot(token: string, looked: Looked): string | null {
  if (token.trim() === '') return 'Paste a token first.';
  if (looked === null || looked === 'looking') return 'The token is being checked.';
  if ('failed' in looked) return `${looked.failed.title}.`;
  if (looked.ends <= performance.now()) return 'The token has expired. Ask the leader for a new one.';
  const missing = looked.preview.checks.find((check) => check.failed);
  return missing?.failed ? `${missing.failed.title}. ${missing.failed.fix}` : null;
}
