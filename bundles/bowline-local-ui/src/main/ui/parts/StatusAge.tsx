import { useMemo } from 'preact/hooks';
import { useNow } from '../store';
import { Fact } from './Fact';

/** A healthy status is a few seconds old, which is not worth a line. */
const FRESH_SECONDS = 15;

interface Props {
  /** A response with the age of the agent's cache, which is null if it has no cache. */
  status: { ageSeconds: number | null };
  /** Whether the response itself is out of date, so that its age is no longer true. */
  stale: boolean;
}

/** Shows the age of an old status in a `<dl class="facts">`. It keeps counting until the next response. */
export function StatusAge({ status, stale }: Props) {
  const received = useMemo(() => Date.now(), [status]);
  const elapsed = Math.max(0, Math.floor((useNow() - received) / 1000));
  if (stale || status.ageSeconds === null) return <Fact name="Status age">Unknown</Fact>;
  const age = status.ageSeconds + elapsed;
  return age < FRESH_SECONDS ? null : <Fact name="Status age">{age} s</Fact>;
}
