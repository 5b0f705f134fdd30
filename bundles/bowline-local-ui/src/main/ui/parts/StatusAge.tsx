import { Fact } from './Fact';

interface Props {
  /** The age of the agent's cache when it responded; null if it has no cache. */
  seconds: number | null;
  /** Whether the response itself is out of date, so that its age is no longer true. */
  stale: boolean;
}

/** Shows the age of a cached status in a `<dl class="facts">`. */
export function StatusAge({ seconds, stale }: Props) {
  return <Fact name="Status age">{stale || seconds === null ? 'Unknown' : `${seconds} s`}</Fact>;
}
