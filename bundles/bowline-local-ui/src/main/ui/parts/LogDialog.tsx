import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LogPage } from 'rest';
import { pollWhile } from '../polling';
import type { Problem } from '../api';
import { call } from '../http';
import { Button } from './Button';
import { Copy } from './Copy';
import { Dialog } from './Dialog';
import { ProblemNotice } from './Notice';

interface Props {
  /** The name of the host or node, for the title. */
  name: string;
  /** The REST path that returns the log, one page at a time. It may have a query string. */
  path: string;
  onClose: () => void;
}

const MAX_LINES = 1000; // lines
const PAUSE_MS = 1000;

/** Loads the last lines of a log, then polls for new ones once a second. */
function useLog(path: string): [string[] | null, Problem | null] {
  const [lines, setLines] = useState<string[] | null>(null);
  const [failed, setFailed] = useState<Problem | null>(null);
  useEffect(() => {
    let cursor = '';
    const start = `${path}${path.includes('?') ? '&' : '?'}`;
    const next = () => `${start}lines=${MAX_LINES}&after=${encodeURIComponent(cursor)}`;
    const take = (page: LogPage | { failed: Problem }) => {
      setFailed('failed' in page ? page.failed : null);
      if ('lines' in page) {
        cursor = page.cursor;
        setLines((before) => (before ?? []).concat(page.lines).slice(-MAX_LINES));
      }
      return true;
    };
    return pollWhile((more, signal) => call<LogPage>('GET', next(), undefined, more, signal), take, PAUSE_MS);
  }, [path]);
  return [lines, failed];
}

/** Follows a log. Scrolls to the end automatically unless the user has scrolled up. */
export function LogDialog({ name, path, onClose }: Props) {
  const [lines, failed] = useLog(path);
  const box = useRef<HTMLPreElement>(null);
  const atEnd = useRef(true);
  const text = lines?.join('\n') ?? '';
  useLayoutEffect(() => {
    if (box.current && atEnd.current) box.current.scrollTop = box.current.scrollHeight;
  }, [text]);
  const scrolled = () => {
    const log = box.current;
    if (log) atEnd.current = log.scrollHeight - log.scrollTop - log.clientHeight < 24;
  };
  return (
    <Dialog
      wide
      title={`Logs for ${name}`}
      onClose={onClose}
      actions={
        <>
          <Copy text={text} label="Copy the logs" />
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      <ProblemNotice problem={failed} />
      <pre class="output log" ref={box} tabIndex={0} role="log" aria-label="Logs" onScroll={scrolled}>
        {lines?.length === 0 ? 'The log is empty.' : text}
      </pre>
      <p class="hint">Showing the last {MAX_LINES} lines. New lines appear automatically.</p>
    </Dialog>
  );
}
