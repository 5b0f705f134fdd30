import type { Problem } from '../api';
import { at } from '../format';
import { leaderOf, useStore } from '../store';
import { Notice, ProblemNotice } from './Notice';

/** Shows why a page has no status. That only a leader has it is no failure, so this links to the leader's page. */
export function StatusProblem({ problem }: { problem: Problem | null }) {
  const leader = leaderOf(useStore());
  if (!problem?.type.endsWith(':use-the-leader') || !leader || leader.self) return <ProblemNotice problem={problem} />;
  const href = at(leader.addresses[0], leader.uiPort) + location.pathname.slice(1) + location.search;
  return (
    <Notice kind="info">
      Only control-plane nodes have this status. <a href={href}>Open this page on {leader.name}</a>.
    </Notice>
  );
}
