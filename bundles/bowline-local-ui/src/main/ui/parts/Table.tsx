import type { ComponentChildren } from 'preact';

interface Props {
  /** The table's name for screen readers. */
  label: string;
  columns: string[];
  /** Whether to add a final column for row actions. */
  actions?: boolean;
  class?: string;
  /** The rows. */
  children: ComponentChildren;
}

/** A responsive table. In a narrow window, each row's cells are stacked and labelled with their `data-label`. */
export function Table({ label, columns, actions, class: style = '', children }: Props) {
  return (
    <div class="scroll" tabIndex={0} role="group" aria-label={label}>
      <table class={`stacked ${style}`} aria-label={label}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th scope="col">{column}</th>
            ))}
            {actions && (
              <th scope="col">
                <span class="unseen">Actions</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
