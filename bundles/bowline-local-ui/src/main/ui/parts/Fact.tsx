import type { ComponentChildren } from 'preact';

/** A name and its value in a `<dl class="facts">`. */
export function Fact({ name, children }: { name: ComponentChildren; children: ComponentChildren }) {
  return (
    <>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </>
  );
}
