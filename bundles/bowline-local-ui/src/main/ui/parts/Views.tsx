import { Icon, type IconName } from './Icon';

export type View<T extends string> = readonly [name: T, text: string, icon: IconName];

interface Props<T extends string> {
  views: readonly View<T>[];
  view: T;
  onView: (view: T) => void;
}

/** A group of buttons that switches between the views of a card. */
export function Views<T extends string>({ views, view, onView }: Props<T>) {
  return (
    <div class="views" role="group" aria-label="View">
      {views.map(([name, text, icon]) => (
        <button type="button" aria-pressed={view === name} onClick={() => onView(name)}>
          <Icon name={icon} />
          {text}
        </button>
      ))}
    </div>
  );
}
