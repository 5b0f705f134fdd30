import { useEffect, useState } from 'preact/hooks';
import type { Problem } from './api';
import { problem } from './http';
import { refresh, type Subject } from './live';

const POLL_MS = 3000;

/** Polls a topic until its first value arrives. Returns the last error, if any. */
export function useSubject(subject: Subject, loaded: boolean): Problem | null {
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    if (loaded) return;
    const load = () => refresh([subject]).then(() => fail(null), (error) => fail(problem(error)));
    void load();
    const timer = setInterval(() => void load(), POLL_MS);
    return () => clearInterval(timer);
  }, [subject, loaded]);
  return failed;
}
