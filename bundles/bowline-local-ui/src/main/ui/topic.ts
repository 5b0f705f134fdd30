import { useEffect, useState } from 'preact/hooks';
import type { Problem } from './api';
import { problem } from './http';
import { refresh, type Subject } from './live';

const AGAIN_MS = 3000;

/** Reads a topic that no event has brought yet; returns why it cannot be read. */
export function useSubject(subject: Subject, there: boolean): Problem | null {
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    if (there) return;
    const ask = () => refresh([subject]).then(() => fail(null), (error) => fail(problem(error)));
    void ask();
    const timer = setInterval(() => void ask(), AGAIN_MS);
    return () => clearInterval(timer);
  }, [subject, there]);
  return failed;
}
