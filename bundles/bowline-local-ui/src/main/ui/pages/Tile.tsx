import type { ComponentChildren } from 'preact';

/** A tile on the Overview page, with one figure and its caption. */
export function Tile({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section class="card tile" aria-label={title}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}
