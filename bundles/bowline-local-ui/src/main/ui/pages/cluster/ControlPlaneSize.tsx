import type { NodeRequest } from '../../cluster';
import { many } from '../../format';

const leading = (nodes: NodeRequest[]) =>
  nodes.filter((node) => node.role === 'control-plane').length;

/** Returns an error message if the number of control-plane nodes is even, or null if it is odd. */
export function sizeProblem(nodes: NodeRequest[]): string | null {
  const count = leading(nodes);
  if (count % 2 === 1) return null;
  const choice = count === 0 ? '1' : `${count - 1} or ${count + 1}`;
  return `The number of control-plane nodes must be odd: choose ${choice}.`;
}

/** Shows how many failures the selected number of control-plane nodes can tolerate. */
export function ControlPlaneSize({ nodes }: { nodes: NodeRequest[] }) {
  const count = leading(nodes);
  const wrong = sizeProblem(nodes);
  const spare = (count - 1) / 2;
  return (
    <p class={wrong ? 'hint bad' : 'hint'} role="status">
      {many(count, 'control-plane node')}.{' '}
      {wrong ??
        (spare === 0
          ? 'The cluster cannot tolerate the loss of this node.'
          : `The cluster can tolerate the loss of ${spare} of them.`)}
    </p>
  );
}
