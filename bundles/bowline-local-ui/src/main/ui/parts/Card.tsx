import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';

interface Props {
  title: string;
  hint?: ComponentChildren;
  /** Buttons beside the title. */
  actions?: ComponentChildren;
  class?: string;
  children?: ComponentChildren;
}

/** A section of a page. Tables span its whole width; text, notices and fields are indented. */
export function Card({ title, hint, actions, class: style = '', children }: Props) {
  const id = useId();
  return (
    <section class={`card flush titled ${style}`} aria-labelledby={id}>
      <div class="card-head">
        <div>
          <h2 id={id}>{title}</h2>
          {hint && <p class="hint">{hint}</p>}
        </div>
        <div class="head-actions">{actions}</div>
      </div>
      {children}
    </section>
  );
}
