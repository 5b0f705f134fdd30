import { useMemo } from 'preact/hooks';
import { useNow } from '../store';
import { Fact } from './Fact';

interface Props {
  /** A response with the age of the agent's cache, which is null if it has no cache. */
  status: { ageSeconds: number | null };
  /** Whether the response itself is out of date, so that its age is no longer true. */
  stale: boolean;
}

/** Shows the age of a cached status in a `<dl class="facts">`. It keeps counting until the next response. */
export function StatusAge({ status, stale }: Props) {
  const received = useMemo(() => Date.now(), [status]);
  const elapsed = Math.max(0, Math.floor((useNow() - received) / 1000));
  const { ageSeconds } = status;
  return <Fact name="Status age">{stale || ageSeconds === null ? 'Unknown' : `${ageSeconds + elapsed} s`}</Fact>;
}
