import { useEffect, useState } from 'preact/hooks';
import type { Problem } from './api';
import { refresh, type Subject } from './live';
import { pollWhile } from './polling';

const POLL_MS = 3000;

/** Polls a topic until its first value arrives. Returns the last error, if any. */
export function useSubject(subject: Subject, loaded: boolean): Problem | null {
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    if (loaded) return;
    return pollWhile(
      (_, signal) => refresh([subject], signal).then(() => ({ failed: null })),
      (result) => {
        fail(result.failed);
        return true;
      },
      POLL_MS,
    );
  }, [subject, loaded]);
  return failed;
}
