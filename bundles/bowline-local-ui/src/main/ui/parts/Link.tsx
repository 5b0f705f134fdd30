import type { AnchorHTMLAttributes } from 'preact';
import { follow } from '../router';

type Props = Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'onClick'> & { href: string; onClick?: () => void };

/** A link to another page of the Local UI, which opens without a reload. */
export function Link(props: Props) {
  const click = (event: MouseEvent) => {
    props.onClick?.();
    follow(event, props.href);
  };
  return <a {...props} onClick={click} />;
}
